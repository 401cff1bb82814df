import { z } from 'zod';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { admitStep, type BatchView, drainStep, recapOf, settleStep, type Step } from '../drain.ts';
import { afterDrain } from '../impact.ts';
import { Announced, idOf, isSurging, pendingTaint, Progress, surgeLabel } from '../state.ts';
import type { Plan, Seen, Stage } from '../../../modules/contract/define.ts';
import { choice, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse, staged } from '../../../modules/contract/plan.ts';
import { clusterParam, computed } from '../../model/params.ts';
import { kubeNodesOf, kubeNodesQuery } from '../../objects/node-states.ts';
import { defineStep } from '../../model/step.ts';
import { admissionErrors, type Ask, podsAt, queriesOf, readBatch, readWith } from '../host/workloads.ts';
import * as changes from './workloads/changes.ts';

const Node = NodeModel.pick({ name: true, node_name: true, allow: true, drain_timeout: true, node_taints: true });

const params = z.strictObject({
  state: required(
    choice(['admitted', 'drained', 'settled', 'released']),
    '`admitted` waits until the cluster is fit for a drain. `drained` moves the pods off cordoned nodes. `settled` waits until what was ready is ready again. `released` removes what hlb has put on these nodes and their pods, or without `nodes` on all',
  ),
  nodes: withDefault(computed(z.array(Node)), [], 'The `hlb_node` of each node of the batch'),
  announced: withDefault(computed(Announced), Announced.parse({}), 'What the plan has announced about the workloads'),
  afterwards: withDefault(choice(afterDrain), 'returns', 'What becomes of the nodes'),
  cluster: clusterParam(ClusterModel.pick({ maintenance_conditions: true, timeout_factor: true })),
});
type Params = z.output<typeof params>;

const namesOf = (p: Params): readonly string[] => p.nodes.map((node) => node.node_name);

function read(p: Params, ask: Ask, now: number): BatchView {
  const conditions = p.state === 'admitted' || p.state === 'settled' ? p.cluster.maintenance_conditions : [];
  const nodes = p.state === 'admitted' || p.state === 'drained' ? namesOf(p) : [];
  const state = readBatch(ask, nodes, conditions, now);
  const moving = p.state === 'admitted' ? state.pods.filter((pod) => nodes.includes(pod.node) && idOf(pod)) : [];
  return { ...p, ...state, unmet: [...state.unmet, ...admissionErrors(ask, moving)], now };
}

function stepOf(p: Params, view: BatchView, original: ReadonlySet<string>): Step {
  if (p.state === 'drained') return drainStep(view, original);
  return p.state === 'settled' ? settleStep(view) : admitStep(view);
}

function timedOut(p: Params, seconds: number, waiting: readonly string[]): Plan {
  const names = p.nodes.map(({ name }) => name).join(', ');
  const heading =
    p.state === 'admitted'
      ? `The drain of ${names} did not begin, because the cluster was not ready for it within ${seconds} s:`
      : `The workloads of ${names} were not ${p.state === 'drained' ? 'moved' : 'ready again'} within ${seconds} s:`;
  const remedies = [
    'To wait longer, raise "drain_timeout".',
    'To go on although a replacement is not ready, add "--allow drain/downtime:NAMESPACE/NAME".',
    ...(p.nodes.length > 1 && p.afterwards === 'returns'
      ? ['If a pod can run only on the nodes of this batch, add "-e worker_batch=1".']
      : []),
  ];
  return refuse([heading, ...waiting.map((line) => `- ${line}`), ...remedies].join('\n'));
}

/** Reads the cluster and acts, until nothing is left to wait for. An API server may be restarting, so a failed read only waits. */
function polling(p: Params, began: number, known?: ReadonlySet<string>): Stage {
  const seconds = Math.max(...p.nodes.map((node) => node.drain_timeout)) * p.cluster.timeout_factor;
  return {
    observe: (seen) => queriesOf(seen, (ask) => read(p, ask, began)),
    plan: (seen, { now, outcomes } = { now: began, outcomes: [] }) => {
      const found = readWith(seen, (ask) => ({ ...read(p, ask, began), now }));
      const isLate = now > began + seconds;
      if (!found.answered)
        return isLate
          ? timedOut(p, seconds, [found.reason])
          : staged([], { ...polling(p, began, known), waitsFor: found.reason });
      const before = found.value.progress;
      const { at, nodes } = p.announced;
      const isFirst = p.state === 'drained' && before.plan !== (at || began);
      const start = isFirst ? Progress.parse({ plan: at || began, pending: nodes, owed: before.owed }) : before;
      const pending = start.pending.filter((name) => !namesOf(p).includes(name));
      const original =
        known ?? new Set(found.value.pods.filter((pod) => namesOf(p).includes(pod.node)).map(({ uid }) => uid));
      const view = { ...found.value, progress: { ...start, pending } };
      const { actions, waiting, warnings, progress } = stepOf(p, view, original);
      const work = [
        ...changes.stored(before, progress),
        ...changes.tainted(isFirst ? pending : []),
        ...actions.map(changes.changeOf),
      ];
      const [waitsFor] = waiting;
      if (waitsFor === undefined)
        return plan(
          work,
          p.state === 'settled' ? { effects: [{ kind: 'recap', workloads: recapOf(progress, p.announced) }] } : {},
        );
      const errors = outcomes.flatMap((one) => (one.status === 'done' && one.stderr.trim()) || []);
      if (isLate) return timedOut(p, seconds, [...waiting, ...new Set(errors)]);
      return plan(work, { warnings, then: { ...polling(p, began, original), waitsFor } });
    },
  };
}

const onlyNode = (p: Params): string | undefined => (p.nodes.length === 1 ? namesOf(p)[0] : undefined);

const readLeftovers = (p: Params, now: number) => (ask: Ask) => ({
  surging: podsAt(ask, { labels: surgeLabel }).filter((pod) => isSurging(pod) && pod.endsAt === undefined),
  view: p.nodes.length === 0 ? read(p, ask, now) : undefined,
});

function releasing(p: Params, seen: Seen, now: number): Plan {
  const nodes = kubeNodesOf(seen(kubeNodesQuery(onlyNode(p))), onlyNode(p));
  if (!nodes.answered) return refuse(nodes.reason);
  const found = readWith(seen, readLeftovers(p, now));
  if (!found.answered) return refuse(found.reason);
  const { surging, view } = found.value;
  const isMeant = (name: string): boolean => p.nodes.length === 0 || namesOf(p).includes(name);
  const all = [
    ...Object.entries(nodes.value)
      .filter(([name, { taints }]) => isMeant(name) && taints.some(({ key }) => key === pendingTaint))
      .map(([name]) => changes.untainted(name)),
    ...surging.filter(({ node }) => isMeant(node)).map(changes.surgeUndone),
    ...(view !== undefined && settleStep(view).waiting.length === 0 ? [changes.progressDeleted] : []),
  ];
  return plan(all, all.length === 0 ? { why: 'no drain has left anything' } : {});
}

/** Run it once for a batch, on a control plane, so that it counts the replicas on all nodes of the batch together. */
export default defineStep({
  name: 'workloads',
  summary: 'Drains nodes without evicting the last ready replica of a workload, and waits for the replacements',
  params,
  returns: z.object({
    is_last: z.boolean().meta({ description: 'With `settled`: whether the run has no further node to drain' }),
  }),
  convergence: () => 'converges',
  observe: (p, seen, _inputs, { now, check }) =>
    p.state === 'released' && !check ? [kubeNodesQuery(onlyNode(p)), ...queriesOf(seen, readLeftovers(p, now))] : [],
  plan: (p, seen, _inputs, { now, check }) => {
    if (check) return plan([], { why: 'the plan of the run has listed the workloads' });
    return p.state === 'released' ? releasing(p, seen, now) : staged([], polling(p, now));
  },
  result: (p, seen, _plan, _done, _inputs, { now }) => {
    const found = readWith(seen, (ask) => read(p, ask, now));
    return { is_last: found.answered && found.value.progress.pending.length === 0 };
  },
  interim: ({ state, nodes }) => {
    const common = { state: 'marks of a drain on nodes and pods', ofCluster: true, endsWithRun: true } as const;
    if (state === 'drained') return { ...common, end: { state: 'released' }, isOver: false };
    return state === 'released' && nodes.length === 0 ? { ...common, isOver: true } : undefined;
  },
});
