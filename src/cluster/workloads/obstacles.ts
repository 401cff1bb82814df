import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { type Finding, obstacle, onCluster, onHost } from '../model/finding.ts';
import { allows, type Code, type ObstacleCode } from '../model/finding-codes.ts';
import {
  type DrainedNode,
  type DrainView,
  type Fate,
  type Impact,
  impactLines,
  impactOf,
  mustLeave,
  nodesApart,
  noRoom,
  surgeCommand,
} from './impact.ts';
import { type Announced, type Budget, budgetsOf, idOf, isReady, type Pod, surgeAnnotation, titleOf } from './state.ts';

/**
 * Predicts what would stop `kubectl drain`: its own filters, and the API's rules of eviction.
 * https://github.com/kubernetes/kubectl/blob/master/pkg/drain/filters.go
 * https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go
 */

export interface Verdict {
  readonly obstacles: readonly Finding[];
  /** One line each. */
  readonly notices: readonly string[];
}

interface Evicted {
  readonly pod: Pod;
  readonly node: DrainedNode;
}

const listOf = (some: readonly Evicted[]): string =>
  someOf(some.map(({ pod, node }) => `${titleOf(pod)} on ${node.name}`));

/** Judges the pods that lose something when they are evicted, which the operator has to allow. */
function losses(pods: readonly Evicted[], code: Code & ObstacleCode, what: string, remedy: string): Verdict {
  const byHost = new Map<string, string[]>();
  for (const { pod, node } of pods) addTo(byHost, node.name, titleOf(pod));
  const obstacles = [...byHost].flatMap(([host, titles]) =>
    onHost(host, [obstacle(code, `${what}: ${someOf(titles)}`, `${remedy} "--allow ${code}"`, code)]),
  );
  return { obstacles, notices: [] };
}

const nothing: Verdict = { obstacles: [], notices: [] };
const refusal = (code: ObstacleCode, reason: string, ...advice: readonly string[]): Verdict => ({
  obstacles: onCluster([obstacle(code, reason, advice.join('\n') || undefined)]),
  notices: [],
});
const notice = (line: string): Verdict => ({ obstacles: [], notices: [line] });

/** The reset of a removed host also deletes the data of the pods that a drain leaves there. */
function deletedByReset(pods: readonly Evicted[]): Verdict {
  const losing = pods.filter(({ pod }) => pod.hasEmptyDir);
  return losing.length === 0
    ? nothing
    : notice(`The removal deletes the emptyDir data of these pods: ${listOf(losing)}`);
}

const overrideOf = (budget: Budget): Code => `drain/disruption-budget:${titleOf(budget)}`;

function budgetVerdict(
  budget: Budget,
  pods: readonly Evicted[],
  { fates, stranded }: Impact,
  hasBegun: boolean,
): Verdict {
  const { allowed, healthy, needed, expected } = budget;
  const evictsUnready = budget.evictsUnhealthy || (healthy >= needed && needed > 0);
  const held = pods.filter(({ pod }) => isReady(pod) || !evictsUnready);
  const [first] = held;
  if (first === undefined) return nothing;
  const title = `The disruption budget ${titleOf(budget)}`;
  const kubectl = `kubectl -n ${budget.namespace}`;
  const override = `To delete the pods regardless of this budget, add "--allow ${overrideOf(budget)}"`;
  // Longhorn, Rook and CloudNativePG lift such a budget after the cordon.
  if (allowed === 0 && needed >= expected) {
    const fate = fates.find(({ workload }) => workload.id === idOf(first.pod));
    const canSurge = fate?.workload.replicas === 1 && fate.noSurge === undefined && !stranded.has(first.pod);
    const remedy = canSurge
      ? `start the replacement first: ${surgeCommand(fate.workload)}`
      : `add a replica. ${override}`;
    return notice(
      `${title} allows no eviction, because it needs ${needed} of ${expected} pods. It holds ${listOf(held)}. The drain waits up to ${first.node.drain_timeout} s for an operator to lift it. If none does, ${remedy}`,
    );
  }
  if (allowed === 0) {
    const reason = `${title} allows no eviction now, because ${healthy} of its ${expected} pods are healthy and it needs ${needed}. It holds ${listOf(held)}`;
    if (hasBegun) return notice(`${reason}. The drain will wait for it`);
    return refusal(
      'drain/disruption-budget',
      reason,
      `Repair the pods that are not ready, or wait for them: ${kubectl} get pods`,
      override,
    );
  }
  // The budget lets the next pod go only when the replacement of the last one runs on another node.
  const homeless = new Map<string, Evicted[]>();
  for (const one of held.filter(({ pod }) => isReady(pod) && stranded.has(pod))) addTo(homeless, one.pod.node, one);
  const stuck = [...homeless.values()].filter((some) => some.length > Math.max(allowed, expected - needed)).flat();
  if (stuck.length === 0) return nothing;
  return refusal(
    'drain/disruption-budget',
    `${title} lets only ${allowed} of these pods go, and no other node can take them: ${listOf(stuck)}`,
    `Add a node for them, or loosen the budget: ${kubectl} edit pdb ${budget.name}`,
    override,
  );
}

function budgetVerdicts(evicted: readonly Evicted[], view: DrainView, impact: Impact): readonly Verdict[] {
  const byNamespace = new Map<string, Budget[]>();
  for (const budget of view.budgets) addTo(byNamespace, budget.namespace, budget);
  const surging = new Set(impact.fates.flatMap(({ kind, workload }) => (kind === 'surges' ? workload.pods : [])));
  const podsOf = new Map<Budget, Evicted[]>();
  const doubled = new Map<string, Evicted[]>();
  // No budget protects a pod that is pending.
  for (const one of evicted.filter(({ pod }) => !pod.isPending)) {
    const own = budgetsOf(one.pod, byNamespace.get(one.pod.namespace) ?? []);
    if (own.every((budget) => allows(one.node, overrideOf(budget)))) continue;
    if (!surging.has(one.pod)) for (const budget of own) addTo(podsOf, budget, one);
    if (own.length > 1) addTo(doubled, own.map(titleOf).join(' and '), one);
  }
  const hasBegun = view.hasBegun || Object.keys(view.progress.owed).length > 0;
  return [
    ...[...doubled].map(([names, pods]) =>
      refusal(
        'drain/blocked',
        `Kubernetes evicts no pod that has more than one disruption budget, and ${names} select ${listOf(pods)}`,
        'Keep one of these budgets, and delete the others',
      ),
    ),
    ...[...podsOf].map(([budget, pods]) => budgetVerdict(budget, pods, impact, hasBegun)),
  ];
}

function slowPods(evicted: readonly Evicted[], { now, afterwards }: DrainView): readonly Verdict[] {
  const held = evicted.filter(({ pod }) => pod.finalizers.length > 0 && pod.endsAt !== undefined);
  const slow = evicted.filter(({ pod, node }) => pod.graceSeconds > node.drain_timeout);
  const isStuck = afterwards !== 'removed' && held.some(({ pod }) => (pod.endsAt ?? now) < now - 60);
  const reason = `Finalizers hold deleted pods, and a drain waits for them: ${listOf(held)}`;
  return [
    isStuck
      ? refusal('drain/blocked', reason, 'Repair the controllers of the finalizers, or remove the finalizers')
      : held.length > 0
        ? notice(reason)
        : nothing,
    slow.length === 0
      ? nothing
      : notice(
          `The drain fails if these pods use their whole grace period, which exceeds "drain_timeout": ${listOf(slow)}`,
        ),
  ];
}

function sideEffects(evicted: readonly Evicted[], { pods }: DrainView, { stranded }: Impact): readonly Verdict[] {
  const lowest = pods.reduce((least, { priority }) => Math.min(least, priority), Number.POSITIVE_INFINITY);
  return Object.entries({
    'Running Jobs lose these pods': evicted.filter(({ pod }) => pod.isBatch && pod.owner !== undefined),
    'These pods find no room, and may preempt pods of a lower priority on other nodes': evicted.filter(
      ({ pod }) => stranded.get(pod) === noRoom && pod.priority > lowest,
    ),
  }).map(([heading, some]) => (some.length === 0 ? nothing : notice(`${heading}: ${listOf(some)}`)));
}

const ordinalOf = ({ name }: Pod): number => Number(name.split('-').at(-1));

function fateVerdict(
  { kind, workload, noSurge, isAccepted }: Fate,
  { webhooks, drained, progress }: DrainView,
): Verdict {
  const { title, controller, replicas, ready } = workload;
  if (controller?.surge !== undefined && !['true', 'false'].includes(controller.surge))
    return refusal(
      'drain/blocked',
      `Expected "true" or "false" in the annotation ${surgeAnnotation} of ${title}, found ${JSON.stringify(controller.surge)}`,
    );
  if (isAccepted) return nothing;
  const override = `To accept the interruption, add "--allow drain/downtime:${title}"`;
  const isBefore = (pod: Pod) =>
    ready.some((one) => ordinalOf(pod) < ordinalOf(one) && drained.some((node) => node.node_name === one.node));
  const sick =
    controller?.isOrdered &&
    !(workload.id in progress.owed) &&
    workload.pods.find((pod) => !isReady(pod) && isBefore(pod));
  if (sick)
    return refusal(
      'drain/downtime',
      `${title} would not replace its evicted pods, because ${titleOf(sick)} is not ready: ${sick.problem}`,
      override,
    );
  if (kind !== 'interrupted') return nothing;
  if (controller?.surge === 'true' && replicas === 1 && noSurge !== undefined)
    return refusal(
      'drain/downtime',
      `${title} has the annotation ${surgeAnnotation}, but two of its pods must not run at once, because ${noSurge}`,
      override,
    );
  const webhook = webhooks.find(({ pods }) => ready.some((pod) => pods.includes(titleOf(pod))));
  if (webhook === undefined) return nothing;
  return refusal(
    'drain/downtime',
    `The drain would interrupt ${title}, which serves the admission webhook ${webhook.name}, so no replacement could be created`,
    replicas === 1 && noSurge === undefined
      ? `Start its replacement first: ${surgeCommand(workload)}`
      : 'Give it a ready replica on a second node',
    override,
  );
}

/** Returns what would stop the drains of these nodes, and what they will do to the workloads. */
export function judgeDrains(view: DrainView): Verdict & { readonly announced: Announced } {
  const drained = new Map(view.drained.map((node) => [node.node_name, node]));
  const present = view.pods.flatMap((pod): readonly Evicted[] => {
    const node = drained.get(pod.node);
    return node === undefined ? [] : [{ pod, node }];
  });
  const all = present.filter(({ pod, node }) => mustLeave(pod, node, view.afterwards));
  const evicted = all.filter(({ pod }) => pod.endsAt === undefined);
  const impact = impactOf(view);
  const verdicts = [
    losses(
      evicted.filter(({ pod }) => pod.owner === undefined),
      'drain/unmanaged-pods',
      'A drain deletes pods without a controller for good',
      'Delete them yourself. To let hlb delete them, add',
    ),
    view.afterwards === 'removed'
      ? deletedByReset(present)
      : losses(
          evicted.filter(({ pod }) => pod.hasEmptyDir),
          'drain/emptydir-data',
          'A drain deletes the data of pods with an emptyDir',
          'If they can do without that data, add',
        ),
    ...budgetVerdicts(evicted, view, impact),
    ...slowPods(all, view),
    ...sideEffects(evicted, view, impact),
    ...impact.fates.map((fate) => fateVerdict(fate, view)),
    ...view.unmet.map((line) =>
      view.hasBegun
        ? notice(line)
        : refusal('drain/blocked', line, 'The setting "maintenance_conditions" requires that before a drain'),
    ),
  ];
  return {
    obstacles: verdicts.flatMap((one) => one.obstacles),
    notices: [...impactLines(impact), ...verdicts.flatMap((one) => one.notices)],
    announced: {
      at: Math.floor(view.now),
      nodes: [...drained.keys()],
      keeps: Object.fromEntries(
        impact.fates.flatMap(({ workload, keeps }) => (keeps === undefined ? [] : [[workload.id, keeps]])),
      ),
      volumes: impact.volumes,
      apart: [...new Set(nodesApart(impact))],
      surged: impact.fates.filter(({ maySurge }) => maySurge).map(({ workload }) => workload.id),
    },
  };
}
