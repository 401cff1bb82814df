import { z } from 'zod';
import { components } from '../../cluster/kubeadm-config/files.ts';
import { NodeModel } from '../../cluster/model.ts';
import { RuleCluster } from '../../cluster/rules/rule.ts';
import { NodeService } from '../../cluster/rules/survey.ts';
import { isHaproxy } from '../../cluster/topology.ts';
import { defaultPlace, socketOf } from '../../ha/balancer-place.ts';
import { backendName } from '../../ha/config.ts';
import { parseServersState } from '../../ha/servers-state.ts';
import { haproxy } from '../../host/ask.ts';
import type { HaproxyQuery } from '../../host/observation.ts';
import { defineModule, type Seen } from '../../module/define.ts';
import { plan } from '../../module/plan.ts';
import { clusterParam, nodeParam } from '../lib/cluster-params.ts';
import { stoppedQueryOf } from '../lib/control-plane.ts';
import { apiReadyQuery, isKubeletHealthy, kubeletHealthQueries, kubeVipManifest } from '../lib/node-state.ts';

const params = z.strictObject({
  cluster: clusterParam(RuleCluster.pick({ lb_placement: true })),
  node: nodeParam(
    z.object(NodeModel.pick({ is_node: true, is_control_plane: true, runs_balancer: true, api_server: true }).shape),
  ),
});
type Params = z.output<typeof params>;

function serversQuery({ cluster: { lb_placement: placement }, node }: Params): HaproxyQuery | undefined {
  if (!node.runs_balancer || !isHaproxy(placement)) return undefined;
  return haproxy(socketOf({ ...defaultPlace, placement }), ['show servers state']);
}

function drainedIn(p: Params, seen: Seen): string[] | null {
  const query = serversQuery(p);
  if (query === undefined) return [];
  const servers = parseServersState(seen(query).answers[0] ?? '').filter(({ backend }) => backend === backendName);
  return servers.length === 0 ? null : servers.filter(({ admin }) => admin !== 'ready').map(({ server }) => server);
}

const ownComponents = ({ node }: Params) => (node.is_control_plane ? components : []);
const readyQuery = ({ node: { api_server: server } }: Params) =>
  server === null ? undefined : apiReadyQuery(server.address, server.port, 0);

export default defineModule({
  name: 'node_service',
  summary: 'Reports what maintenance may have left out of service on a host, in one round trip',
  examples: ['node_service: {}\nregister: service'],
  params,
  returns: NodeService,
  convergence: () => 'reads',
  observe: (p, seen) => [
    ...(p.node.is_node ? kubeletHealthQueries(seen) : []),
    ...(p.node.is_control_plane ? [kubeVipManifest] : []),
    ...ownComponents(p).map(stoppedQueryOf),
    ...[readyQuery(p), serversQuery(p)].filter((query) => query !== undefined),
  ],
  plan: () => plan([], { why: 'asking changes nothing' }),
  result: (p, seen): NodeService => {
    const ready = readyQuery(p);
    return {
      kubelet_healthy: p.node.is_node && isKubeletHealthy(seen),
      api_ready: ready !== undefined && seen(ready).met,
      stopped: ownComponents(p).filter((component) => seen(stoppedQueryOf(component)).exists),
      kube_vip: p.node.is_control_plane && seen(kubeVipManifest).exists,
      drained: drainedIn(p, seen),
    };
  },
  mayDisrupt: () => ['nothing'],
});
