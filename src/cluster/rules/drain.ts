import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { allows, type Code } from '../finding-codes.ts';
import type { NodeModel } from '../model.ts';
import type { KubeNode } from '../state.ts';

/**
 * Predicts what would stop `kubectl drain`: its own filters, and the API's rules of eviction.
 * https://github.com/kubernetes/kubectl/blob/master/pkg/drain/filters.go
 * https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go
 */

type Labels = Readonly<Record<string, string>>;

/** A pod that has a node and has not ended. */
export interface Pod {
  readonly namespace: string;
  readonly name: string;
  readonly node: string;
  readonly labels: Labels;
  /** The kind of its controller; empty without one. */
  readonly controller: string;
  readonly isStatic: boolean;
  readonly hasEmptyDir: boolean;
  readonly isReady: boolean;
  /** No budget protects a pod that is pending or being deleted. */
  readonly isRunning: boolean;
  readonly nodeSelector: Labels;
  /** The keys of the taints that it may tolerate. */
  readonly tolerates: readonly string[] | 'all';
}

export interface Selector {
  readonly matchLabels: Labels;
  readonly matchExpressions: readonly {
    readonly key: string;
    readonly operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist';
    readonly values: readonly string[];
  }[];
}

export interface Budget {
  readonly namespace: string;
  readonly name: string;
  /** Null selects no pod, and an empty selector all pods of the namespace. */
  readonly selector: Selector | null;
  readonly evictsUnhealthy: boolean;
  readonly allowed: number;
  readonly healthy: number;
  readonly needed: number;
  readonly expected: number;
}

export interface Workload {
  readonly pods: readonly Pod[];
  readonly budgets: readonly Budget[];
}

export type DrainedNode = Pick<NodeModel, 'name' | 'node_name' | 'allow'>;

export interface DrainView extends Workload {
  readonly drained: readonly DrainedNode[];
  readonly nodes: Readonly<Record<string, KubeNode>>;
  /** Whether hlb has just drained nodes, whose pods may still be starting. */
  readonly hasBegun: boolean;
}

export interface Verdict {
  /** Each is a finding, with its remedy on further lines. */
  readonly obstacles: readonly string[];
  /** One line each. */
  readonly notices: readonly string[];
}

interface Evicted {
  readonly pod: Pod;
  readonly node: DrainedNode;
}

const titleOf = ({ namespace, name }: Pod | Budget): string => `${namespace}/${name}`;
const listOf = (some: readonly Evicted[]): string =>
  someOf(some.map(({ pod, node }) => `${titleOf(pod)} on ${node.name}`));

function selects(selector: Selector | null, labels: Labels): boolean {
  if (selector === null) return false;
  return (
    Object.entries(selector.matchLabels).every(([key, value]) => labels[key] === value) &&
    selector.matchExpressions.every(({ key, operator, values }) => {
      const value = Object.hasOwn(labels, key) ? labels[key] : undefined;
      const isListed = value !== undefined && values.includes(value);
      return { In: isListed, NotIn: !isListed, Exists: value !== undefined, DoesNotExist: value === undefined }[
        operator
      ];
    })
  );
}

/** Judges the pods that lose something when they are evicted, which the operator has to allow. */
function losses(
  pods: readonly Evicted[],
  code: Code,
  text: { readonly what: string; readonly remedy: string },
): Verdict {
  const [allowed, refused] = [
    pods.filter(({ node }) => allows(node, code)),
    pods.filter(({ node }) => !allows(node, code)),
  ];
  return {
    obstacles: refused.length === 0 ? [] : [`${text.what}: ${listOf(refused)}\n  ${text.remedy} "--allow ${code}"`],
    notices: allowed.length === 0 ? [] : [`${text.what}, as ${code} allows: ${listOf(allowed)}`],
  };
}

const ignoreBudgets = 'To delete the pods regardless of their budgets, add "--allow drain/disruption-budget"';

/** Errs on the side of yes: it knows neither affinities nor resources. hlb uncordons the nodes that it has cordoned. */
const mayRunOn = ({ nodeSelector, tolerates }: Pod, { labels, taints, cordoned_by_hlb: returns }: KubeNode): boolean =>
  selects({ matchLabels: nodeSelector, matchExpressions: [] }, labels) &&
  taints.every(
    ({ key, effect }) =>
      effect === 'PreferNoSchedule' ||
      tolerates === 'all' ||
      tolerates.includes(key) ||
      (returns && key.startsWith('node.kubernetes.io/')),
  );

function budgetVerdict(
  budget: Budget,
  pods: readonly Evicted[],
  nodes: readonly (readonly [string, KubeNode])[],
  hasBegun: boolean,
): Verdict {
  const { allowed, healthy, needed, expected } = budget;
  const evictsUnready = budget.evictsUnhealthy || (healthy >= needed && needed > 0);
  const held = pods.filter(({ pod }) => pod.isReady || !evictsUnready);
  const title = `The disruption budget ${titleOf(budget)}`;
  const kubectl = `kubectl -n ${budget.namespace}`;
  const obstacle = (reason: string, remedy: string): Verdict => ({
    obstacles: [`${reason}\n  ${remedy}\n  ${ignoreBudgets}`],
    notices: [],
  });
  const loosen = `${kubectl} edit pdb ${budget.name}`;
  if (held.length === 0) return { obstacles: [], notices: [] };
  if (allowed === 0 && needed >= expected)
    return obstacle(
      `${title} allows no eviction, because it needs ${needed} of ${expected} pods. It holds ${listOf(held)}`,
      `Add a replica, or loosen the budget: ${loosen}`,
    );
  if (allowed === 0) {
    const reason = `${title} allows no eviction now, because ${healthy} of its ${expected} pods are healthy and it needs ${needed}. It holds ${listOf(held)}`;
    if (hasBegun) return { obstacles: [], notices: [`${reason}. The drain will wait for it`] };
    return obstacle(reason, `Repair the pods that are not ready, or wait for them: ${kubectl} get pods`);
  }
  // The budget lets the next pod go only when the replacement of the last one runs on another node.
  const homeless = new Map<string, Evicted[]>();
  for (const one of held.filter(({ pod }) => pod.isReady))
    if (!nodes.some(([name, node]) => name !== one.pod.node && mayRunOn(one.pod, node)))
      addTo(homeless, one.pod.node, one);
  const stuck = [...homeless.values()].filter((some) => some.length > Math.max(allowed, expected - needed)).flat();
  if (stuck.length === 0) return { obstacles: [], notices: [] };
  return obstacle(
    `${title} lets only ${allowed} of these pods go, and no other node can take them: ${listOf(stuck)}`,
    `Add a node for them, or loosen the budget: ${loosen}`,
  );
}

function budgetVerdicts(evicted: readonly Evicted[], { budgets, nodes, hasBegun }: DrainView): readonly Verdict[] {
  const byNamespace = new Map<string, Budget[]>();
  for (const budget of budgets) addTo(byNamespace, budget.namespace, budget);
  const podsOf = new Map<Budget, Evicted[]>();
  const doubled = new Map<string, Evicted[]>();
  for (const one of evicted.filter(({ pod, node }) => pod.isRunning && !allows(node, 'drain/disruption-budget'))) {
    const own = (byNamespace.get(one.pod.namespace) ?? []).filter(({ selector }) => selects(selector, one.pod.labels));
    for (const budget of own) addTo(podsOf, budget, one);
    if (own.length > 1) addTo(doubled, own.map(titleOf).join(' and '), one);
  }
  const twice = [...doubled].map(
    ([names, pods]) =>
      `Kubernetes evicts no pod that has more than one disruption budget, and ${names} select ${listOf(pods)}\n  Keep one of these budgets, and delete the others\n  ${ignoreBudgets}`,
  );
  const entries = Object.entries(nodes);
  return [
    { obstacles: twice, notices: [] },
    ...[...podsOf].map(([budget, pods]) => budgetVerdict(budget, pods, entries, hasBegun)),
  ];
}

/** Returns what would stop the drains of these nodes, and what they would destroy with the consent of the operator. */
export function judgeDrains(view: DrainView): Verdict {
  const drained = new Map(view.drained.map((node) => [node.node_name, node]));
  const evicted = view.pods.flatMap((pod): readonly Evicted[] => {
    const node = drained.get(pod.node);
    return node === undefined || pod.isStatic || pod.controller === 'DaemonSet' ? [] : [{ pod, node }];
  });
  const verdicts = [
    losses(
      evicted.filter(({ pod }) => pod.controller === ''),
      'drain/unmanaged-pods',
      {
        what: 'A drain deletes pods without a controller for good',
        remedy: 'Delete them yourself. To let hlb delete them, add',
      },
    ),
    losses(
      evicted.filter(({ pod }) => pod.hasEmptyDir),
      'drain/emptydir-data',
      { what: 'A drain deletes the data of pods with an emptyDir', remedy: 'If they can do without that data, add' },
    ),
    ...budgetVerdicts(evicted, view),
  ];
  return { obstacles: verdicts.flatMap((one) => one.obstacles), notices: verdicts.flatMap((one) => one.notices) };
}
