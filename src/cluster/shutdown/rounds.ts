import { addTo } from '../../core/lists-by-key.ts';
import { getOrAdd } from '../../core/memo.ts';
import { type Pod, selects } from '../workloads/state.ts';

/** The order in which a shutdown stops pods. A round ends on all nodes before the next one begins. */
export const rounds = ['stateless', 'stateful', 'file_servers', 'system'] as const;
export type Round = (typeof rounds)[number];

/** What serves volumes inside the cluster. */
export interface Storage {
  /** The namespaces with the node plugin of a CSI driver, such as rook-ceph and longhorn-system. */
  readonly namespaces: readonly string[];
  /** The Services of NFS, iSCSI and SMB. */
  readonly servers: readonly { readonly namespace: string; readonly selector: Pod['labels'] }[];
}

/** The highest value of a PriorityClass that is not built in. */
const criticalPriority = 1_000_000_000;

export function roundOf(pod: Pod, { namespaces, servers }: Storage): Round {
  const isInSystem = pod.namespace === 'kube-system';
  // Many drivers run in kube-system, where a pod with a claim is their user and not a part of them.
  if (pod.priority >= criticalPriority || (namespaces.includes(pod.namespace) && !isInSystem)) return 'system';
  const serves = ({ namespace, selector }: Storage['servers'][number]): boolean =>
    namespace === pod.namespace && selects({ matchLabels: selector }, pod.labels);
  if (servers.some(serves)) return 'file_servers';
  if (pod.claims.length > 0) return 'stateful';
  return isInSystem || pod.owner?.kind === 'DaemonSet' ? 'system' : 'stateless';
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
