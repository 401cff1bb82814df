import { addTo } from '../../core/lists-by-key.ts';
import { getOrAdd } from '../../core/memo.ts';
import { type Pod, selects, titleOf } from '../workloads/state.ts';

/** The order in which a shutdown stops pods. A round ends on all nodes before the next one begins. */
export const rounds = ['stateless', 'stateful', 'file_servers', 'system'] as const;
export type Round = (typeof rounds)[number];

/** What serves volumes inside the cluster. */
export interface Storage {
  /** The namespaces with the node plugin of a CSI driver, such as rook-ceph and longhorn-system. */
  readonly namespaces: readonly string[];
  /** The claims, as namespace/name, whose volume comes from a driver in their own namespace. */
  readonly ownClaims: readonly string[];
  /** The Services of NFS, iSCSI and SMB. */
  readonly servers: readonly { readonly namespace: string; readonly selector: Pod['labels'] }[];
}

/** The highest value of a PriorityClass that is not built in. */
const criticalPriority = 1_000_000_000;

export function roundOf(pod: Pod, { namespaces, ownClaims, servers }: Storage): Round {
  const { namespace, claims } = pod;
  const isInSystem = namespace === 'kube-system';
  // A driver's namespace may also have its users, such as a monitor. kube-system has many drivers, and no storage.
  const usesDriver = claims.some((name) => ownClaims.includes(titleOf({ namespace, name })));
  if (namespaces.includes(namespace) && !isInSystem && !usesDriver) return 'system';
  const serves = (server: Storage['servers'][number]): boolean =>
    server.namespace === namespace && selects({ matchLabels: server.selector }, pod.labels);
  const isCritical = pod.priority >= criticalPriority;
  if (servers.some(serves) || (isCritical && claims.length > 0 && !usesDriver)) return 'file_servers';
  if (claims.length > 0) return 'stateful';
  return isCritical || isInSystem || pod.owner?.kind === 'DaemonSet' ? 'system' : 'stateless';
}

/** Leaves out static pods, which keep the API reachable, and pods without a node. */
export const stoppedPods = (pods: readonly Pod[]): readonly Pod[] =>
  pods.filter(({ node, owner }) => node !== '' && owner?.kind !== 'Node');

/** Returns by the name of each Node the uids of its pods for each round, and under `sidecars` those containers as "uid/name". */
export function orderByNode(pods: readonly Pod[], storage: Storage): Record<string, Record<string, string[]>> {
  const byNode = new Map<string, Map<Round | 'sidecars', string[]>>();
  for (const pod of stoppedPods(pods)) {
    const own = getOrAdd(byNode, pod.node, () => new Map<Round | 'sidecars', string[]>());
    addTo(own, roundOf(pod, storage), pod.uid);
    for (const name of pod.sidecarNames) addTo(own, 'sidecars', `${pod.uid}/${name}`);
  }
  return Object.fromEntries([...byNode].map(([node, own]) => [node, Object.fromEntries(own)]));
}
