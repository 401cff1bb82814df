import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { allows } from '../model/finding-codes.ts';
import type { NodeModel } from '../model/settings/model.ts';
import type { KubeNode } from '../model/snapshot.ts';
import { createPlacement, isEvictedBy, mayRunOn, meets, type Placement, tolerates } from './placement.ts';
import {
  amountOf,
  halfOf,
  idOf,
  isEvictable,
  type Pod,
  surgeAnnotation,
  titleOf,
  type Volume,
  type Workload,
  workloadsIn,
  type WorkloadState,
} from './state.ts';

// Predicts which workloads the drains of a run interrupt. The scheduler may choose other nodes than this prediction. A drain
// then stops instead of interrupting a workload of several replicas.

export type DrainedNode = Pick<NodeModel, 'name' | 'node_name' | 'allow' | 'drain_timeout' | 'node_taints'>;

export interface DrainView extends WorkloadState {
  readonly drained: readonly DrainedNode[];
  readonly nodes: Readonly<Record<string, KubeNode>>;
  readonly volumes: readonly Volume[];
  readonly afterwards: Afterwards;
  /** The setting `drain_surge`. */
  readonly surges: boolean;
  /** Whether hlb has just drained nodes, whose pods may still be starting. */
  readonly hasBegun: boolean;
  /** In seconds since the epoch. */
  readonly now: number;
}

/** What becomes of a node after its drain. `tainted`: it gets its `node_taints`, and keeps the pods that tolerate them. */
export const afterDrain = ['returns', 'cordoned', 'removed', 'tainted'] as const;
export type Afterwards = (typeof afterDrain)[number];

/** Reports whether a drain moves a pod. `node` is the node of the pod, if that is drained. */
export const mustLeave = (pod: Pod, node: DrainedNode | undefined, afterwards: Afterwards): boolean =>
  node !== undefined &&
  isEvictable(pod) &&
  (afterwards !== 'tainted' || node.node_taints.some((taint) => isEvictedBy(pod, taint)));

export const acceptsDowntime = (node: Pick<NodeModel, 'allow'>, { title }: Workload): boolean =>
  allows(node, 'drain/downtime') || allows(node, `drain/downtime:${title}`);

const cordon = { key: 'node.kubernetes.io/unschedulable', value: '', effect: 'NoSchedule' };

/** The requests on each node, by "node resource". */
type Usage = Map<string, number>;

function addUsage(usage: Usage, node: string, { requests }: Pod): void {
  for (const [name, amount] of Object.entries(requests))
    usage.set(`${node} ${name}`, (usage.get(`${node} ${name}`) ?? 0) + amount);
}

export const noRoom = 'no other node has room for its requests';

type VolumesOf = (pod: Pod) => readonly Volume[];

/** Nodes that return are drained in turn, and all others are gone together. */
const turnOf = ({ afterwards }: DrainView, { node }: Pod): string => (afterwards === 'returns' ? node : '');

/** Returns the nodes that may take the evicted pods, with the taints that they will have. */
function remainingNodes({ nodes, drained, afterwards }: DrainView): readonly (readonly [string, KubeNode])[] {
  const taintsOf = new Map(drained.map((one) => [one.node_name, one.node_taints]));
  return Object.entries(nodes).flatMap(([name, node]) => {
    const added = taintsOf.get(name);
    if (added === undefined || afterwards === 'returns') return [[name, node] as const];
    return afterwards === 'tainted' ? [[name, { ...node, taints: [...node.taints, ...added] }] as const] : [];
  });
}

/** Returns the pods that no other node can take, each with the reason. */
function strandedPods(
  view: DrainView,
  evicted: readonly Pod[],
  volumesOf: VolumesOf,
  placement: Placement,
): ReadonlyMap<Pod, string> {
  const gone = new Set(view.afterwards === 'returns' ? [] : view.drained.map((one) => one.node_name));
  const nodes = remainingNodes(view);
  const [used, turns, stranded] = [new Map<string, number>(), new Map<string, Pod[]>(), new Map<Pod, string>()];
  for (const pod of view.pods) addUsage(used, pod.node, pod);
  for (const pod of evicted) addTo(turns, turnOf(view, pod), pod);
  for (const pods of turns.values()) {
    const added: Usage = new Map();
    const replacements = new Map<Pod, string | undefined>(pods.map((pod) => [pod, undefined]));
    const cordoned = new Set([...gone, ...pods.map(({ node }) => node)]);
    // A pod with an affinity follows its partners, so those are placed first.
    for (const pod of pods.toSorted((one, other) => one.affinity.length - other.affinity.length)) {
      const rules = placement.rulesOf(pod, { replacements, cordoned });
      type Test = (entry: readonly [string, KubeNode]) => boolean;
      const matches: Test = ([name, node]) => name !== pod.node && mayRunOn(pod, name, node);
      const mounts: Test = (one) => matches(one) && volumesOf(pod).every(({ nodeTerms }) => meets(nodeTerms, ...one));
      const hasRoom: Test = ([name, { allocatable = {} }]) =>
        Object.entries(pod.requests).every(([resource, amount]) => {
          const key = `${name} ${resource}`;
          return amount + (used.get(key) ?? 0) + (added.get(key) ?? 0) <= amountOf(allocatable[resource] ?? '0');
        });
      const fits: Test = (one) => mounts(one) && hasRoom(one);
      const [target] = nodes.find((one) => rules.every(({ admits }) => admits(one[0])) && fits(one)) ?? [];
      replacements.set(pod, target);
      const [rejected] = (target === undefined ? nodes.find(fits) : undefined) ?? [];
      const broken = rejected === undefined ? undefined : rules.find(({ admits }) => !admits(rejected));
      if (tolerates(pod, cordon)) stranded.set(pod, 'its replacement may start on the cordoned node');
      else if (target !== undefined) addUsage(added, target, pod);
      else if (broken !== undefined) stranded.set(pod, broken.reason);
      else if (nodes.some(mounts)) stranded.set(pod, noRoom);
      else if (nodes.some(matches)) stranded.set(pod, 'its volume is local');
      else stranded.set(pod, 'no other node matches its selectors and tolerations');
    }
  }
  return stranded;
}

/** Returns, by pod, the claims of the volumes that no node can mount after a removal. */
function leavingVolumes(view: DrainView, evicted: readonly Pod[], volumesOf: VolumesOf): Impact['volumes'] {
  if (view.afterwards !== 'removed') return {};
  const nodes = remainingNodes(view);
  return Object.fromEntries(
    evicted.flatMap((pod) => {
      const leaving = volumesOf(pod).filter(({ nodeTerms }) => !nodes.some((node) => meets(nodeTerms, ...node)));
      return leaving.length === 0 ? [] : [[titleOf(pod), leaving.map(({ claim }) => claim)]];
    }),
  );
}

function whyNoSurge({ id, controller, pods }: Workload, volumesOf: VolumesOf): string | undefined {
  if (!id.startsWith('Deployment/') || controller === undefined) return 'it is not a Deployment';
  if (controller.recreates) return 'its strategy is Recreate';
  return pods.flatMap(volumesOf).some(({ isShared }) => !isShared) ? 'only one node can mount its volume' : undefined;
}

export const surgeCommand = ({ title }: Workload): string =>
  `kubectl -n ${title.replace('/', ' annotate deployment ')} ${surgeAnnotation}=true`;

export interface Fate {
  readonly workload: Workload;
  readonly kind: 'moves' | 'unpredictable' | 'surges' | 'reduced' | 'interrupted' | 'unavailable';
  /** Why it is unpredictable, reduced or interrupted, and how many ready pods it keeps. */
  readonly reason?: string;
  readonly keeps?: number;
  readonly maySurge: boolean;
  readonly isAccepted: boolean;
  /** Why its replacement cannot start first. */
  readonly noSurge: string | undefined;
}

export interface Impact {
  readonly fates: readonly Fate[];
  readonly stranded: ReadonlyMap<Pod, string>;
  /** See `Announced`. */
  readonly volumes: Record<string, string[]>;
}

export function impactOf(view: DrainView): Impact {
  const drained = new Map(view.drained.map((node) => [node.node_name, node]));
  const volumes = new Map(view.volumes.map((one) => [one.claim, one]));
  const volumesOf: VolumesOf = ({ namespace, claims }) =>
    claims.flatMap((name) => volumes.get(titleOf({ namespace, name })) ?? []);
  const evicted = view.pods.filter(
    (pod) => mustLeave(pod, drained.get(pod.node), view.afterwards) && pod.endsAt === undefined,
  );
  const placement = createPlacement(view.pods, view.nodes);
  const stranded = strandedPods(view, evicted, volumesOf, placement);
  const fateOf = (workload: Workload): Fate => {
    const { id, ready, replicas, controller } = workload;
    const isAccepted = view.drained.some((node) => acceptsDowntime(node, workload));
    const noSurge = whyNoSurge(workload, volumesOf);
    const wantsSurge = replicas === 1 && (controller?.surge ?? String(view.surges)) === 'true';
    const maySurge = wantsSurge && noSurge === undefined && !workload.pods.some((pod) => stranded.has(pod));
    const common = { workload, isAccepted, noSurge, maySurge };
    const interrupted = (reason: string): Fate => ({ ...common, kind: 'interrupted', reason, keeps: 0 });
    const expected = Math.min(replicas, Math.max(ready.length, view.progress.owed[id] ?? 0));
    if (expected === 0) return { ...common, kind: 'unavailable' };
    if (isAccepted) return interrupted('drain/downtime is allowed');
    const serving = ready.length > 0 ? ready : workload.pods;
    const byTurn = new Map<string, string[]>();
    for (const pod of serving.filter((one) => stranded.has(one)))
      addTo(byTurn, turnOf(view, pod), stranded.get(pod) ?? '');
    const [lost = []] = [...byTurn.values()].sort((one, other) => other.length - one.length);
    const [keeps, reason] = [serving.length - lost.length, lost[0]];
    if (reason !== undefined) return keeps === 0 ? interrupted(reason) : { ...common, kind: 'reduced', reason, keeps };
    if (expected > 1 || serving.some((pod) => !drained.has(pod.node))) {
      const [why] = workload.pods.flatMap((pod) => (drained.has(pod.node) && placement.whyUnpredictable(pod)) || []);
      return why === undefined ? { ...common, kind: 'moves' } : { ...common, kind: 'unpredictable', reason: why };
    }
    if (replicas > 1) return interrupted('only one of its replicas is ready');
    return maySurge ? { ...common, kind: 'surges' } : interrupted((wantsSurge && noSurge) || 'it has one replica');
  };
  const affected = new Set(evicted.map(idOf));
  return {
    stranded,
    volumes: leavingVolumes(view, evicted, volumesOf),
    fates: [...workloadsIn(view).values()].filter(({ id }) => affected.has(id)).map(fateOf),
  };
}

function effectOf({ kind, keeps, workload }: Fate): string {
  if (kind === 'unpredictable')
    return 'Other replicas will serve, but hlb cannot predict whether a replacement finds a node';
  return keeps === 0 ? 'Will be interrupted' : `Will have ${keeps} of ${workload.replicas} replicas without its nodes`;
}

const servesDns = ({ kind, workload: { pods } }: Fate): boolean =>
  kind !== 'interrupted' && kind !== 'unavailable' && pods.some(({ labels }) => labels['k8s-app'] === 'kube-dns');

/**
 * A query that reuses a recent source port follows its conntrack entry to the old pod, and kube-proxy clears that entry only
 * after the pod has exited: https://github.com/kubernetes/kubernetes/issues/129617
 */
const lostQueries =
  'Will lose a few DNS queries over UDP in the seconds after a pod of CoreDNS exits; resolvers repeat them';

/** Names every interrupted workload, however many there are, since the operator confirms them. */
export function impactLines({ fates, volumes }: Impact): readonly string[] {
  const claims = [...new Set(Object.values(volumes).flat())];
  const byReason = new Map<string, string[]>();
  for (const fate of fates)
    if (fate.reason !== undefined) addTo(byReason, `${effectOf(fate)}, because ${fate.reason}`, fate.workload.title);
  const line = (heading: string, wanted: Fate['kind']): readonly string[] => {
    const titles = fates
      .filter(({ kind }) => kind === wanted)
      .map(({ workload: { title, ready, replicas } }) =>
        ready.length < replicas && wanted === 'moves' ? `${title} (only ${ready.length} of ${replicas} ready)` : title,
      );
    return titles.length === 0 ? [] : [`${heading}: ${someOf(titles)}`];
  };
  const avoidable = fates.find(({ reason, noSurge }) => reason === 'it has one replica' && noSurge === undefined);
  return [
    ...[...byReason].map(([heading, titles]) => `${heading}: ${titles.join(', ')}`),
    ...(claims.length === 0
      ? []
      : [`Will leave the cluster for good, because they are local volumes of a removed node: ${claims.join(', ')}`]),
    ...(avoidable === undefined ? [] : [`To start the replacement first: ${surgeCommand(avoidable.workload)}`]),
    ...line('Will move after its replacement is ready', 'surges'),
    ...line('Will move while other replicas serve', 'moves'),
    ...(fates.some(servesDns) ? [lostQueries] : []),
    ...line('Unavailable already, and not waited for', 'unavailable'),
  ];
}

/** Returns the nodes whose pods cannot move, of the workloads that would lose more than half of them in one batch. */
export const nodesApart = ({ fates, stranded }: Impact): readonly string[] =>
  fates.flatMap(({ kind, workload: { ready } }) => {
    const nodes = ready.filter((pod) => stranded.has(pod)).map(({ node }) => node);
    return kind === 'reduced' && ready.length - nodes.length < halfOf(ready.length) ? nodes : [];
  });
