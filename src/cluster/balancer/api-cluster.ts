import { perObject } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { isJsonObject, type Json, type JsonObject } from '../../core/value.ts';
import { type BalancerPlace, defaultPlace } from '../model/balancer-place.ts';
import type { Cluster } from './topology.ts';
import { ClusterModel, NodeModel } from '../model/settings/model.ts';
import { clusterGroups, isHaproxy, missingHosts } from '../model/settings/topology.ts';

/** A host of the inventory with the variables that `clusterVariables` names. */
interface Host {
  readonly name: string;
  readonly groups: readonly string[];
  readonly get: (variable: string) => Json | undefined;
}

export const clusterVariables: readonly string[] = ['hlb_cluster', 'hlb_node'];

const ownGroups: readonly string[] = [clusterGroups.controlPlane, clusterGroups.workers, clusterGroups.balancers];
const Balancer = NodeModel.pick({ runs_balancer: true, lb_health_port: true });

const modelOf = perObject((json: JsonObject) => ClusterModel.safeParse(json));

/** Returns the API servers and balancers that guards and `hlb status` ask, or what is wrong with the inventory. */
export const clusterOf = perObject((hosts: readonly Host[]): Result<Cluster, string> => {
  const json = hosts[0]?.get('hlb_cluster') ?? null;
  const model = isJsonObject(json) ? modelOf(json).data : undefined;
  if (model === undefined)
    return err('A setting has a wrong value, such as one from a lookup. "hlb plan" names the setting');
  const [missing] = missingHosts(model);
  if (missing !== undefined) return err(`${missing.message}: ${missing.help}`);
  const { lb_placement: placement, lb_port: port } = model;
  const own = hosts.filter((host) => host.groups.some((group) => ownGroups.includes(group)));
  const balancers = own.flatMap((host): [string, BalancerPlace][] => {
    const { runs_balancer, lb_health_port: healthPort } = Balancer.parse(host.get('hlb_node'));
    return runs_balancer && isHaproxy(placement) ? [[host.name, { ...defaultPlace, placement, port, healthPort }]] : [];
  });
  return ok({
    apiServers: model.api_servers,
    balancers: new Map(balancers),
    vip: placement === 'kube_vip' ? model.vip_address : undefined,
    ...(placement === 'external' && { balancedEndpoint: model.endpoint }),
    ...(placement === 'none' && { hasNoBalancer: true }),
    ...(model.endpoint_fails_over && { failsOver: true }),
    ...(model.external_etcd !== null && { hasExternalEtcd: true }),
    hosts: own.map((host) => host.name),
  });
});
