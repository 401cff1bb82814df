import { z } from 'zod';
import { addTo } from '../../core/lists-by-key.ts';
import type { KubeNode } from '../model/snapshot.ts';
import { type Controller, isReady, type Pod, titleOf } from '../workloads/state.ts';
import { stoppedPods } from './rounds.ts';

export const recordName = 'hlb-shutdown';

/** What was ready when the cluster stopped. The cluster keeps it until a start has brought all of it back. */
export const ShutdownRecord = z.object({
  /** For each Node that was ready: when its last pod became ready, in seconds by the clock of that node. */
  nodes: z.record(z.string(), z.number()),
  /** The number of ready pods by workload, as Kind/namespace/name. */
  ready: z.record(z.string(), z.int()),
});
export type ShutdownRecord = z.output<typeof ShutdownRecord>;

/** A host that has returned. */
export const StartedHost = z.object({
  node_name: z.string(),
  boot_id: z.string(),
  /** The uids of the pods that had a running container when the start began. */
  running: z.array(z.string()),
});
export type StartedHost = z.output<typeof StartedHost>;

type Nodes = Readonly<Record<string, KubeNode>>;

/** A pod that runs to completion is left out, since it does not return. */
function byWorkload(pods: readonly Pod[]): ReadonlyMap<string, readonly Pod[]> {
  const all = new Map<string, Pod[]>();
  for (const pod of pods) {
    const { owner, namespace } = pod;
    if (!pod.isBatch && owner?.kind !== 'Node')
      addTo(all, owner ? `${owner.kind}/${namespace}/${owner.name}` : `Pod/${titleOf(pod)}`, pod);
  }
  return all;
}

/** `earlier` is the record of an interrupted shutdown, after which fewer pods may be ready. */
export function recordOf(nodes: Nodes, pods: readonly Pod[], earlier?: ShutdownRecord): ShutdownRecord {
  const wasReady = Object.keys(nodes).filter((name) => nodes[name]?.ready || earlier?.nodes[name] !== undefined);
  const newest = new Map(wasReady.map((name) => [name, earlier?.nodes[name] ?? 0]));
  const ready = stoppedPods(pods).filter((pod) => isReady(pod) && newest.has(pod.node));
  for (const { node, readySince = 0 } of ready) newest.set(node, Math.max(newest.get(node) ?? 0, readySince));
  const counts = [...byWorkload(ready)].map(([id, own]) => [id, Math.max(own.length, earlier?.ready[id] ?? 0)]);
  return { nodes: Object.fromEntries(newest), ready: { ...earlier?.ready, ...Object.fromEntries(counts) } };
}

/** Lists the Nodes that have not returned. A Node keeps its old "Ready" until kubelet reports again, so the boot id must be new too. */
export function awaitedNodes(record: ShutdownRecord, nodes: Nodes, hosts: readonly StartedHost[]): readonly string[] {
  return hosts.flatMap(({ node_name: name, boot_id: bootId }) => {
    const node = nodes[name];
    if (record.nodes[name] === undefined || node === undefined) return [];
    if (node.boot_id !== bootId) return `the kubelet of ${name} has not reported since its boot`;
    return node.ready ? [] : `the Node ${name} is not ready: ${node.problem?.message ?? ''}`;
  });
}

/**
 * Lists the workloads with fewer ready pods than before. A stopped pod also keeps its old "Ready" for a while, so it counts
 * only if it has become ready since. Pods on nodes that the start skips are not awaited, nor replicas that were removed.
 */
export function awaitedWorkloads(
  record: ShutdownRecord,
  { pods, controllers }: { readonly pods: readonly Pod[]; readonly controllers: readonly Controller[] },
  hosts: readonly StartedHost[],
): readonly string[] {
  const started = new Set(hosts.map(({ node_name: name }) => name));
  const running = new Set(hosts.flatMap((host) => host.running));
  const isSkipped = ({ node }: Pod): boolean => node !== '' && !started.has(node);
  const isBack = ({ node, uid, readySince }: Pod): boolean =>
    readySince !== undefined && (running.has(uid) || readySince > (record.nodes[node] ?? 0));
  const [present, replicas] = [byWorkload(pods), new Map(controllers.map((one) => [one.id, one.replicas]))];
  return Object.entries(record.ready).flatMap(([id, before]) => {
    const all = present.get(id) ?? [];
    const own = all.filter((pod) => !isSkipped(pod));
    const owed = Math.min(before, (replicas.get(id) ?? all.length) - (all.length - own.length));
    const missing = own.filter((pod) => !isBack(pod));
    const back = own.length - missing.length;
    if (back >= owed) return [];
    const [first] = missing;
    const cause = first && `; ${first.name}: ${isReady(first) ? 'its kubelet has not reported it' : first.problem}`;
    return `${id} has ${back} of ${owed} ready pods${cause ?? ''}`;
  });
}
