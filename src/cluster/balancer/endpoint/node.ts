import { z } from 'zod';
import { endpointText, hostOfEndpoint, isLoopback, sameAddress } from '../../../core/address.ts';
import { leftoversFor, nodePlacements } from '../migration.ts';
import { apiServerNames } from '../../kubeadm-config/documents.ts';
import { hlbDirectory } from '../../kubeadm-config/files.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { refusedIntrusions } from '../../model/machine/intrusion.ts';
import { flag, NodeState, text } from '../../model/snapshot.ts';

// The steps that take one host from the endpoint that it uses to that of the inventory.

/** Lists the endpoints of a move, the new one too. It exists from before the first change of a move until after the last. */
export const moveFile = `${hlbDirectory}/moving-endpoints`;

export const MoveCluster = ClusterModel.pick({
  api_port: true,
  endpoint: true,
  kubeadm_config: true,
  lb_placement: true,
  lb_port: true,
  vip_address: true,
  vip_name: true,
});
export const MoveNode = NodeModel.pick({
  allow: true,
  is_control_plane: true,
  is_node: true,
  lb_health_port: true,
  node_address: true,
  runs_balancer: true,
});
export const MoveState = NodeState.pick({
  api_ready: true,
  balancer: true,
  endpoint_answers: true,
  joined: true,
  problem: true,
});

export interface MovingHost {
  readonly cluster: z.output<typeof MoveCluster>;
  readonly node: z.output<typeof MoveNode>;
  readonly state: z.output<typeof MoveState>;
  /** The endpoint in each kubeconfig of /etc/kubernetes, by its name without ".conf". */
  readonly kubeconfigs: ReadonlyMap<string, string>;
  /** The lines of `moveFile`. */
  readonly noted: readonly string[];
  /** The addresses of the host of the new endpoint, as this host resolves it. */
  readonly resolved: readonly string[];
  /** Those of `lb_port` and `lb_health_port` on which a program listens. */
  readonly listening: readonly number[];
  /** Whether hlb has written the configuration of a balancer here. */
  readonly hasOwnBalancer: boolean;
  /** The text of kube-vip's manifest; undefined without one. */
  readonly kubeVip: string | undefined;
  /** Whether any control plane has the manifest of kube-vip. */
  readonly isAnnounced: boolean;
  /** Why the new endpoint does not lead to an API server of this cluster; empty if it does, or if it was not asked. */
  readonly endpointProblem: string;
}

export const NodeMove = z.object({
  former: z.array(z.string()).meta({ description: 'The endpoints that the host leaves; empty if it does not move' }),
  note: z
    .object({ path: z.string(), content: z.string() })
    .meta({ description: 'The `path` and `content` of the file that lasts as long as the move' }),
  kubeconfigs: z.array(z.string()).meta({ description: 'The paths of the kubeconfigs that name another endpoint' }),
  restarts_kubelet: flag(
    'Whether kubelet must restart if its kubeconfig changes now, or has changed in an interrupted run',
  ),
  restarts: z.array(z.string()).meta({ description: 'The same for the static pods of a control plane' }),
  unlisted_names: z.array(z.string()).meta({
    description: 'The names of former endpoints that no setting keeps in the certificate of this control plane',
  }),
  installs_balancer: flag('Whether the host needs a balancer and none runs'),
  opens_port: flag('Whether its running balancer does not listen on the port of the inventory yet'),
  keeps_balancer: flag('Whether its running balancer stays, and may have an old port to close'),
  closes_port: flag('Whether a former endpoint is a port of the balancer that hlb runs on this node'),
  old_balancer: z.enum([...nodePlacements, '']).meta({ description: "hlb's balancer that the move leaves unused" }),
  leftovers: z.array(z.string()).meta({ description: 'The files of that balancer' }),
  old_shared_address: text("The address of hlb's kube-vip if the move leaves it unused; otherwise empty"),
});
export type NodeMove = z.output<typeof NodeMove>;

/** Returns the address and the port of a URL such as `https://api.example.org/`, or of an endpoint of kubeadm. */
export function endpointOfServer(server: string, usualPort = 443): string {
  const place = server.replace(/^https?:\/\//, '').replace(/\/.*/, '');
  return /:\d+$/.test(place) ? place : `${place}:${usualPort}`;
}

/** Reports whether an endpoint is the API server of this control plane itself. */
export function isOwnApiServer(
  endpoint: string,
  {
    cluster,
    node,
  }: { readonly cluster: { api_port: number }; readonly node: { is_control_plane: boolean; node_address: string } },
): boolean {
  const host = hostOfEndpoint(endpoint);
  const isHere = isLoopback(host) || sameAddress(host, node.node_address);
  return node.is_control_plane && isHere && endpoint.endsWith(`:${cluster.api_port}`);
}

/** Returns the host of an endpoint, unless the settings keep it in the certificate of this control plane. */
export function unlistedName(
  endpoint: string,
  {
    cluster,
    node,
  }: { readonly cluster: Parameters<typeof apiServerNames>[0]; readonly node: { node_address: string } },
): string | undefined {
  const host = hostOfEndpoint(endpoint);
  return [node.node_address, ...apiServerNames(cluster)].some((one) => sameAddress(one, host)) ? undefined : host;
}

const readers: Readonly<Record<string, string>> = {
  kubelet: 'kubelet',
  'controller-manager': 'kube-controller-manager',
  scheduler: 'kube-scheduler',
};

/** The address that a manifest of kube-vip announces, in the form of hlb's template or of `kube-vip manifest pod`. */
const announcedBy = (manifest: string): string =>
  /name: ["']?(?:vip_)?address["']?,?\s+value: ["']?([^\s"'}]+)/.exec(manifest)?.[1] ?? '';

/** Only playbooks/roles/kube_vip/templates/kube-vip.yaml.j2 has this line. */
const isOwnKubeVip = (manifest: string): boolean => manifest.includes('- {name: vip_leasename, value: plndr-cp-lock}');

const balancerRuns = ({ node, listening, hasOwnBalancer }: MovingHost): boolean =>
  hasOwnBalancer && listening.includes(node.lb_health_port);

/** The programs of a control plane keep using their own API server: https://github.com/kubernetes/kubeadm/issues/3243 */
const outdatedKubeconfigs = (host: MovingHost) =>
  [...host.kubeconfigs].filter(
    ([name, used]) => used !== host.cluster.endpoint && !(name in readers && isOwnApiServer(used, host)),
  );

export function nodeMove(host: MovingHost): NodeMove {
  const { cluster, node, state, kubeVip = '' } = host;
  const outdated = outdatedKubeconfigs(host);
  const former = [...new Set([...host.noted, ...outdated.map(([, used]) => used)])].filter(
    (one) => one !== cluster.endpoint,
  );
  const leavesOwnPort =
    host.hasOwnBalancer && former.some((one) => isLoopback(hostOfEndpoint(one)) && !isOwnApiServer(one, host));
  const leavesBalancer = leavesOwnPort && !node.runs_balancer && !host.resolved.some(isLoopback);
  const restarts = [...host.kubeconfigs].flatMap(([name, used]) =>
    isOwnApiServer(used, host) ? [] : (readers[name] ?? []),
  );
  const stays = node.runs_balancer && balancerRuns(host);
  const shared = announcedBy(kubeVip);
  const leavesKubeVip =
    former.length > 0 &&
    cluster.lb_placement !== 'kube_vip' &&
    isOwnKubeVip(kubeVip) &&
    !host.resolved.some((one) => sameAddress(one, shared));
  // An interrupted run may have removed the pod, and left its files.
  const oldBalancer = state.balancer === 'service' ? 'service' : 'static_pod';
  return {
    former,
    note: { path: moveFile, content: `${[...former, cluster.endpoint].toSorted().join('\n')}\n` },
    kubeconfigs: outdated.map(([name]) => `/etc/kubernetes/${name}.conf`),
    restarts_kubelet: restarts.includes('kubelet'),
    restarts: restarts.filter((one) => one !== 'kubelet'),
    unlisted_names: node.is_control_plane ? former.flatMap((one) => unlistedName(one, host) ?? []) : [],
    installs_balancer: node.runs_balancer && !balancerRuns(host) && !isForeignBalancerInUse(host),
    opens_port: stays && !host.listening.includes(cluster.lb_port),
    keeps_balancer: stays && (leavesOwnPort || !node.is_node),
    closes_port: leavesBalancer || (leavesOwnPort && node.runs_balancer),
    old_balancer: leavesBalancer ? oldBalancer : '',
    leftovers: leavesBalancer
      ? ['/etc/tmpfiles.d/haproxy-apiserver-lb.conf', ...leftoversFor.service, ...leftoversFor.static_pod.toReversed()]
      : [],
    old_shared_address: leavesKubeVip ? shared : '',
  };
}

/** A balancer of other playbooks that serves the endpoint of the inventory stays, until migrate-balancers.yml replaces it. */
const isForeignBalancerInUse = (host: MovingHost): boolean =>
  host.state.balancer !== '' && !host.hasOwnBalancer && outdatedKubeconfigs(host).length === 0;

function balancerObstacles(host: MovingHost): readonly string[] {
  const { cluster, node, state } = host;
  if (!node.runs_balancer || isForeignBalancerInUse(host)) return [];
  const wanted = cluster.lb_placement === 'static_pod' ? 'static_pod' : 'service';
  if (state.balancer !== '' && !host.hasOwnBalancer)
    return ['Its balancer has a configuration that hlb has not written. Run "hlb play migrate-balancers.yml" first'];
  if (state.balancer !== '' && state.balancer !== wanted)
    return [
      `Its balancer runs as ${state.balancer}, and the inventory says ${wanted}. Run "hlb play migrate-balancers.yml" first`,
    ];
  return (host.hasOwnBalancer ? [] : host.listening).map(
    (port) =>
      `Port ${port} is in use, and the balancer needs it. Set "${port === cluster.lb_port ? 'lb_port' : 'lb_health_port'}" to a free port`,
  );
}

function kubeVipObstacles({ cluster, node, state, kubeVip, isAnnounced, resolved }: MovingHost): readonly string[] {
  if (cluster.lb_placement !== 'kube_vip' || !node.is_node) return [];
  const { vip_address: address, vip_name: name } = cluster;
  const announced = announcedBy(kubeVip ?? '');
  const isShared = resolved.some((one) => sameAddress(one, address));
  const line = {
    kind: 'file',
    name: '/etc/hosts',
    action: 'replace',
    why: `${name} resolves to ${resolved.join(', ')}, and would resolve to ${address}`,
  } as const;
  const isRepointed = name !== '' && hostOfEndpoint(cluster.endpoint) === name && resolved.length > 0 && !isShared;
  return [
    ...(kubeVip === undefined || announced === name || sameAddress(announced, address)
      ? []
      : [
          `Its kube-vip announces ${announced || 'no address of the API'}, and cannot announce ${address} as well. Move the endpoint to "lb_placement: static_pod" first, and remove that kube-vip`,
        ]),
    ...(!isAnnounced && isShared && state.endpoint_answers
      ? [
          `Another program already answers at ${endpointText(address, cluster.api_port)}. Set "vip_address" to a free address`,
        ]
      : []),
    ...refusedIntrusions(node, isRepointed ? [line] : []).map(({ reason, advice }) => `${reason}: ${advice}`),
  ];
}

/** Lists what forbids the move on this host, before the first change. */
export function moveObstacles(host: MovingHost): readonly string[] {
  const { cluster, node, state, endpointProblem } = host;
  const isNamedByDns =
    node.is_node && host.resolved.length === 0 && hostOfEndpoint(cluster.endpoint) !== cluster.vip_name;
  return [
    ...(state.joined && !host.kubeconfigs.has('kubelet')
      ? ['Expected a server in /etc/kubernetes/kubelet.conf, found none. Repair the file']
      : []),
    ...(node.is_control_plane && !state.api_ready
      ? [`Its API server is not ready (${state.problem}). See "hlb plan"`]
      : []),
    ...(isNamedByDns ? [`It cannot resolve ${hostOfEndpoint(cluster.endpoint)}. Add the name to DNS first`] : []),
    ...(endpointProblem === '' || isNamedByDns
      ? []
      : [
          `Expected an API server of this cluster at ${cluster.endpoint}, found: ${endpointProblem}. Make that balancer pass TCP connections to port ${cluster.api_port} of the control planes`,
        ]),
    ...balancerObstacles(host),
    ...kubeVipObstacles(host),
  ];
}
