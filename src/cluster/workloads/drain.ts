import { someOf } from '../../core/some-of.ts';
import { allows } from '../model/finding-codes.ts';
import { type Afterwards, acceptsDowntime, type DrainedNode, mustLeave } from './impact.ts';
import {
  type Announced,
  budgetsOf,
  halfOf,
  idOf,
  isReady,
  isSurging,
  type Pod,
  type Progress,
  titleOf,
  titleOfId,
  type Workload,
  workloadsIn,
  type WorkloadState,
} from './state.ts';

// These rules decide the next step of a drain. `kubectl drain` knows only budgets, and a temporary one would outlast a kill.

export interface BatchView extends WorkloadState {
  readonly nodes: readonly DrainedNode[];
  readonly announced: Announced;
  readonly afterwards: Afterwards;
  /** In seconds since the epoch. */
  readonly now: number;
}

export type Action =
  | { readonly kind: 'evict' | 'delete'; readonly pod: Pod }
  | { readonly kind: 'surge'; readonly pod: Pod; readonly deploymentUid: string };

export interface Step {
  readonly actions: readonly Action[];
  /** One sentence for each pod or workload that is not done. */
  readonly waiting: readonly string[];
  readonly warnings: readonly string[];
  readonly progress: Progress;
}

const isWaived = ({ nodes }: BatchView, workload: Workload): boolean =>
  nodes.some((node) => acceptsDowntime(node, workload));

function whyUnready({ pods, title }: Workload): string {
  const unready = pods.filter((one) => !isReady(one) && one.endsAt === undefined);
  const pod = unready.find((one) => one.isUnschedulable) ?? unready[0];
  if (pod === undefined) return `${title} has no new pod yet`;
  return `${titleOf(pod)} is ${pod.isUnschedulable ? 'Pending' : 'not ready'}: ${pod.problem}`;
}

/** Returns the number of pods that must stay ready: half of them, or fewer only as the plan has announced. */
function leastReady(view: BatchView, workload: Workload, owed: number): number {
  const { id, replicas, pods } = workload;
  if (isWaived(view, workload) || replicas === 0) return 0;
  const isBackend = view.webhooks.some((one) => pods.some((pod) => one.pods.includes(titleOf(pod))));
  if (pods.some(isSurging) || view.announced.surged.includes(id)) return 1;
  if (owed > 1 && !pods.some((pod) => pod.isUnschedulable)) return halfOf(owed);
  const announced = replicas === 1 ? 0 : (view.announced.keeps[id] ?? owed);
  return Math.max(isBackend ? 1 : 0, Math.min(halfOf(owed), announced));
}

function whyTerminating(pod: Pod, now: number): string {
  if (pod.finalizers.length > 0)
    return `${titleOf(pod)} is deleted, and has the finalizers ${pod.finalizers.join(', ')}`;
  return now < (pod.endsAt ?? 0)
    ? `${titleOf(pod)} is terminating, with a grace period of ${pod.graceSeconds} s`
    : `${titleOf(pod)} is terminating, and its kubelet has not confirmed its end`;
}

/** The plan has refused these, unless they were created since. */
function whyKept(pod: Pod, node: DrainedNode, afterwards: Afterwards): string | undefined {
  if (pod.owner === undefined && !allows(node, 'drain/unmanaged-pods'))
    return `${titleOf(pod)} has no controller, so its eviction requires "--allow drain/unmanaged-pods"`;
  if (pod.hasEmptyDir && afterwards !== 'removed' && !allows(node, 'drain/emptydir-data'))
    return `${titleOf(pod)} has an emptyDir, so its eviction requires "--allow drain/emptydir-data"`;
  return undefined;
}

/** Notes how many pods the workloads of `leaving` have had ready, and for how long a workload has had none. */
function noted(view: BatchView, workloads: ReadonlyMap<string, Workload>, leaving: readonly Pod[]): Progress {
  const progress = structuredClone(view.progress);
  const { owed, downSince, downSeconds } = progress;
  const affected = new Set(leaving.map(idOf));
  for (const { id, ready, replicas } of workloads.values()) {
    const count = Math.min(replicas, Math.max(owed[id] ?? 0, affected.has(id) ? ready.length : 0));
    if (count > 0 || id in owed) owed[id] = count;
    const since = downSince[id];
    if (count > 0 && ready.length === 0) downSince[id] = since ?? view.now;
    else if (since !== undefined) {
      const back = Math.min(view.now, ...ready.flatMap((pod) => pod.readySince ?? []));
      // Otherwise the eviction was refused, and the old pod still serves.
      if (back > since - 1) downSeconds[id] = (downSeconds[id] ?? 0) + Math.max(1, Math.round(back - since));
      delete downSince[id];
    }
  }
  return progress;
}

/** Notes what is lost with a pod that ends: the run of a Job, a pod that nothing replaces, or a local volume. */
function noteLosses(progress: Progress, pod: Pod, { volumes }: Announced): void {
  const { owner, namespace } = pod;
  if (owner === undefined) progress.unmanaged = [...new Set([...progress.unmanaged, titleOf(pod)])];
  else if (pod.isBatch) progress.jobs = [...new Set([...progress.jobs, titleOf({ namespace, name: owner.name })])];
  for (const claim of volumes[titleOf(pod)] ?? []) progress.volumes[claim] = idOf(pod) ?? '';
}

/** Ends the wait for a batch, and notes which workloads have their ready pods again, and which do not. */
function concluded(progress: Progress, workloads: ReadonlyMap<string, Workload>): Progress {
  const moved = new Set(progress.moved);
  const unready: Progress['unready'] = {};
  for (const workload of workloads.values()) {
    const { id, ready, replicas } = workload;
    const owed = Math.min(replicas, Math.max(progress.owed[id] ?? 0, progress.unready[id]?.owed ?? 0));
    if (ready.length < owed) {
      unready[id] = { owed, reason: whyUnready(workload) };
      moved.delete(id);
    } else if (owed > 0) moved.add(id);
  }
  return { ...progress, owed: {}, moved: [...moved], unready };
}

/**
 * `original` are the UIDs of the pods at the time of the cordon. A later pod tolerates the cordon, and would return after
 * every eviction.
 */
export function drainStep(view: BatchView, original: ReadonlySet<string>): Step {
  const { now, announced, afterwards } = view;
  const nodes = new Map(view.nodes.map((node) => [node.node_name, node]));
  // A kubelet whose own API server is down confirms nothing. The reset of its host ends the pod.
  const isGone = ({ endsAt = now }: Pod): boolean => afterwards === 'removed' && now > endsAt + 10;
  const leaving = view.pods.filter(
    (pod) => mustLeave(pod, nodes.get(pod.node), afterwards) && original.has(pod.uid) && !isGone(pod),
  );
  const workloads = workloadsIn(view);
  const progress = noted(view, workloads, leaving);
  const [actions, waiting, warnings]: [Action[], string[], string[]] = [[], [], []];
  const taken = new Map<Workload, number>();
  const holderOf = (pod: Pod) => budgetsOf(pod, view.budgets).find(({ allowed }) => allowed === 0);

  /** Returns why a ready pod has to stay, or else counts it as evicted. */
  function protection(pod: Pod, workload: Workload): string | undefined {
    const { id, title, ready, controller } = workload;
    const left = ready.length - (taken.get(workload) ?? 0) - 1;
    if (left >= leastReady(view, workload, progress.owed[id] ?? 0)) {
      taken.set(workload, (taken.get(workload) ?? 0) + 1);
      if (left === 0) progress.downSince[id] = now;
      if (left === 0 && announced.keeps[id] !== 0)
        warnings.push(
          `${title} will be interrupted. The plan did not name it, because it was not ready on these nodes then`,
        );
      return undefined;
    }
    if (announced.surged.includes(id) && controller?.replicas === 1 && !workload.pods.some(isSurging))
      actions.push({ kind: 'surge', pod, deploymentUid: controller.uid });
    return `${titleOf(pod)} keeps serving, because ${whyUnready(workload)}`;
  }

  // A pod that a budget holds comes last, so that it does not use up the evictions of its workload.
  for (const pod of [...leaving.filter((one) => !holderOf(one)), ...leaving.filter(holderOf)]) {
    const [node, workload] = [nodes.get(pod.node), workloads.get(idOf(pod) ?? '')];
    if (node === undefined) continue;
    const stays =
      pod.endsAt === undefined
        ? (whyKept(pod, node, afterwards) ?? (workload && isReady(pod) ? protection(pod, workload) : undefined))
        : whyTerminating(pod, now);
    const [budgets, holder] = [budgetsOf(pod, view.budgets), holderOf(pod)];
    waiting.push(
      stays ??
        (holder
          ? `${titleOf(pod)} is held by the disruption budget ${titleOf(holder)}. To override it, add "--allow drain/disruption-budget:${titleOf(holder)}"`
          : `${titleOf(pod)} is being evicted`),
    );
    const isOverridden =
      budgets.length > 0 && budgets.every((one) => allows(node, `drain/disruption-budget:${titleOf(one)}`));
    // Also against a budget, since some operators move a pod only after a refused eviction.
    if (stays === undefined) actions.push({ kind: isOverridden ? 'delete' : 'evict', pod });
    // A Job that a budget holds may still finish by itself.
    const ends = stays === undefined && (holder === undefined || isOverridden);
    if (ends || pod.endsAt !== undefined) noteLosses(progress, pod, announced);
  }
  for (const one of workloads.values()) {
    const hasReturned = one.ready.length > 0 && one.ready.every((pod) => nodes.has(pod.node) && !original.has(pod.uid));
    if (hasReturned && one.replicas > 1 && announced.keeps[one.id] !== 0 && !isWaived(view, one))
      waiting.push(`${one.title} tolerates the cordon, and all its ready pods are on the drained nodes again`);
  }
  return { actions, waiting, warnings, progress };
}

/** Waits until what was ready is ready again. A pod that only a drained node can take waits for that node instead. */
export function settleStep(view: BatchView): Step {
  const workloads = workloadsIn(view);
  const progress = noted(view, workloads, []);
  const returns = view.afterwards === 'returns';
  const late = [...workloads.values()].filter(
    (one) =>
      one.ready.length < (progress.owed[one.id] ?? 0) &&
      !isWaived(view, one) &&
      (returns || !one.pods.some((pod) => pod.isUnschedulable)),
  );
  const waiting = [...late.map(whyUnready), ...(returns ? view.unmet : [])];
  return {
    actions: [],
    waiting,
    warnings: [],
    progress: waiting.length === 0 ? concluded(progress, workloads) : progress,
  };
}

/** Before a cordon, waits for the conditions, and for the workloads that an earlier run has moved off other nodes. */
export function admitStep(view: BatchView): Step {
  const own = new Set(view.pods.filter((pod) => view.nodes.some((node) => node.node_name === pod.node)).map(idOf));
  const owed = Object.fromEntries(Object.entries(view.progress.owed).filter(([id]) => !own.has(id)));
  const earlier = settleStep({ ...view, afterwards: 'cordoned', progress: { ...view.progress, owed } });
  return { ...earlier, waiting: [...earlier.waiting, ...view.unmet], progress: view.progress };
}

/** Returns a line such as `Workloads: 14 moved, 1 interrupted as announced (shop/cart, 12 s)`. */
export function recapOf(progress: Progress, { keeps }: Announced): string {
  const { moved, unready, downSince, downSeconds, jobs, unmanaged, volumes } = progress;
  const down = Object.keys({ ...downSeconds, ...downSince });
  const staysDown = (id: string): boolean => id in downSince && Object.values(volumes).includes(id);
  const lengthOf = (id: string): string => {
    if (staysDown(id)) return 'stays down without its volume';
    return id in downSince ? 'not ready yet' : `${downSeconds[id]} s`;
  };
  const interrupted = (isAnnounced: boolean): readonly string[] =>
    down.filter((id) => (keeps[id] === 0) === isAnnounced).map((id) => `${titleOfId(id)}, ${lengthOf(id)}`);
  const part = (all: readonly string[], one: string, many = one): readonly string[] =>
    all.length === 0 ? [] : [`${all.length} ${all.length === 1 ? one : many} (${someOf(all)})`];
  const reasons = Object.entries(unready).flatMap(([id, { reason }]) => (staysDown(id) ? [] : reason));
  return [
    `Workloads: ${moved.filter((id) => !down.includes(id)).length} moved`,
    ...(down.length + jobs.length + unmanaged.length === 0 ? ['none interrupted'] : []),
    ...part(interrupted(true), 'interrupted as announced'),
    ...part(interrupted(false), 'interrupted outside the plan'),
    ...part(jobs, 'Job interrupted', 'Jobs interrupted'),
    ...part(unmanaged, 'pod deleted for good', 'pods deleted for good'),
    ...part(Object.keys(volumes), 'local volume gone with its node', 'local volumes gone with their nodes'),
    ...part(reasons, 'not ready'),
  ].join(', ');
}
