import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { admitStep, type BatchView, drainStep, recapOf, settleStep } from '../../../../src/cluster/workloads/drain.ts';
import { Announced, isReady, Progress, surgeLabel } from '../../../../src/cluster/workloads/state.ts';
import { budget, deployment, drained, idle, pod, web } from './fixtures.ts';

const viewOf = (view: Partial<BatchView>): BatchView => ({
  ...idle,
  nodes: [drained(1), drained(2)],
  controllers: [deployment(2)],
  announced: Announced.parse({}),
  ...view,
});
const step = (view: Partial<BatchView>) => drainStep(viewOf(view), new Set(view.pods?.map(({ uid }) => uid)));
const actionsOf = (view: Partial<BatchView>) => step(view).actions.map((one) => `${one.kind} ${one.pod.name}`);
const starting = pod({ name: 'new', node: 'n3', readySince: undefined });
const unschedulable = { ...starting, node: '', isUnschedulable: true };
const progress = Progress.parse({ owed: { [web]: 2 } });

describe('a drain', () => {
  it('keeps half of the replicas ready, wherever they are and whenever their replacements start', () => {
    const placements = fc.array(fc.constantFrom('n1', 'n2', 'n3'), { minLength: 2, maxLength: 7 });
    fc.assert(
      fc.property(placements, fc.array(fc.boolean()), (nodes, starts) => {
        let view = viewOf({
          pods: nodes.map((node, at) => pod({ name: `p${at}`, node })),
          controllers: [deployment(nodes.length)],
        });
        for (const hasStarted of [...starts, ...nodes.map(() => true)]) {
          const next = step(view);
          const pods = view.pods.map((one) => (next.actions.some((action) => action.pod === one) ? starting : one));
          expect(pods.filter(isReady).length).toBeGreaterThanOrEqual(nodes.length / 2);
          view = {
            ...view,
            progress: next.progress,
            pods: hasStarted ? pods.map((one) => ({ ...one, readySince: 1 })) : pods,
          };
        }
        expect(step(view).waiting).toEqual([]);
      }),
    );
  });

  it('for a NoExecute taint keeps a replica ready, and leaves the pods that tolerate it', () => {
    const taint = { key: 'dedicated', value: '', effect: 'NoExecute' } as const;
    const db = pod({ name: 'db', owner: undefined, tolerations: [{ ...taint, operator: 'Exists' }] });
    const view = { afterwards: 'tainted', nodes: [{ ...drained(1), node_taints: [taint] }] } as const;
    expect(actionsOf({ ...view, pods: [db, pod(), pod({ name: 'web-2' })] })).toEqual(['evict web-1']);
    expect(step({ ...view, pods: [db] }).waiting).toEqual([]);
  });

  it('evicts the last replica only if that was announced and its replacement has no node', () => {
    const announced = Announced.parse({ keeps: { [web]: 0 } });
    expect(actionsOf({ progress, pods: [pod(), unschedulable] })).toEqual([]);
    expect(actionsOf({ progress, announced, pods: [pod(), starting] })).toEqual([]);
    expect(actionsOf({ progress, announced, pods: [pod(), unschedulable] })).toEqual(['evict web-1']);
  });

  it('starts the replacement first, and evicts the old pod when that is ready', () => {
    const view = { controllers: [deployment(1)], announced: Announced.parse({ surged: [web] }) };
    const old = pod({ labels: { [surgeLabel]: 'abc' } });
    expect(actionsOf({ ...view, pods: [pod()] })).toEqual(['surge web-1']);
    expect(actionsOf({ ...view, pods: [old, starting] })).toEqual([]);
    expect(actionsOf({ ...view, pods: [old, { ...starting, readySince: 1 }] })).toEqual(['evict web-1']);
  });

  it('warns before it interrupts one replica that the plan did not name, and keeps that of a webhook', () => {
    const view = { controllers: [deployment(1)], pods: [pod()] };
    expect(step(view).warnings).toEqual([expect.stringContaining('shop/web will be interrupted')]);
    expect(actionsOf({ ...view, webhooks: [{ name: 'policy', pods: ['shop/web-1'] }] })).toEqual([]);
  });

  it('deletes only the pods of the budget that is overridden', () => {
    const job = { isBatch: true };
    const view = {
      nodes: [drained(1, 'drain/disruption-budget:shop/web')],
      budgets: [budget(), budget({ namespace: 'db' })],
    };
    expect(actionsOf({ ...view, pods: [pod(job), pod({ ...job, namespace: 'db', name: 'db' })] })).toEqual([
      'delete web-1',
      'evict db',
    ]);
  });

  it('does not evict a pod that was scheduled in spite of the cordon, and does not end while it is the last', () => {
    expect(drainStep(viewOf({ pods: [pod()] }), new Set())).toMatchObject({
      actions: [],
      waiting: [expect.stringContaining('tolerates the cordon')],
    });
  });

  it('keeps a quorum although a replacement has no node', () => {
    const view = { controllers: [deployment(3)], progress: Progress.parse({ owed: { [web]: 3 } }) };
    expect(actionsOf({ ...view, pods: [pod(), pod({ name: 'other', node: 'n3' }), unschedulable] })).toEqual([]);
  });

  it('keeps the last pod of a custom controller that has not replaced the first', () => {
    expect(actionsOf({ controllers: [], progress, pods: [pod()] })).toEqual([]);
  });

  it('does not begin while a workload of an earlier drain is not ready', () => {
    expect(admitStep(viewOf({ progress, pods: [starting] })).waiting).toHaveLength(1);
  });
});

describe('after a drain', () => {
  it('the run waits for what was ready, and names the pod with its reason', () => {
    expect(settleStep(viewOf({ progress, pods: [pod(), starting] })).waiting).toEqual([
      'shop/new is not ready: CrashLoopBackOff',
    ]);
  });

  it.each<[string, Partial<BatchView>]>([
    ['was broken before', { pods: [starting], progress: step({ pods: [{ ...starting, node: 'n1' }] }).progress }],
    ['was scaled down', { progress, pods: [pod()], controllers: [deployment(1)] }],
    ['was deleted', { progress, controllers: [] }],
    ['needs the node that stays cordoned', { progress, pods: [unschedulable], afterwards: 'cordoned' }],
  ])('it does not wait for a workload that %s', (_, view) => {
    expect(settleStep(viewOf(view)).waiting).toEqual([]);
  });

  const recapAfter = (view: Partial<BatchView>): string =>
    recapOf(settleStep(viewOf({ progress, ...view })).progress, Announced.parse({}));
  const serving = pod({ node: 'n3' });
  const pending = { ...unschedulable, problem: 'Unschedulable, 0/3 nodes are available' };

  it.each<[string, Partial<BatchView>, string]>([
    ['is ready', { pods: [serving, { ...starting, readySince: 1 }] }, '1 moved, none interrupted'],
    [
      'has no node',
      { pods: [serving, pending], afterwards: 'cordoned' },
      '0 moved, none interrupted, 1 not ready (shop/new is Pending: Unschedulable, 0/3 nodes are available)',
    ],
    [
      'was not waited for',
      { pods: [serving, starting], nodes: [drained(1, 'drain/downtime')] },
      '0 moved, none interrupted, 1 not ready (shop/new is not ready: CrashLoopBackOff)',
    ],
    ['is no longer wanted', { controllers: [deployment(0)] }, '0 moved, none interrupted'],
  ])('the recap says what was seen of a replacement that %s', (_, view, text) => {
    expect(recapAfter(view)).toBe(`Workloads: ${text}`);
  });

  it('the recap counts a replacement that became ready during a later batch', () => {
    const first = settleStep(viewOf({ progress, pods: [serving, pending], afterwards: 'cordoned' })).progress;
    expect(recapAfter({ progress: first, pods: [serving, pending] })).toContain('0 moved, none interrupted, 1 not');
    expect(recapAfter({ progress: first, pods: [serving, serving] })).toBe('Workloads: 1 moved, none interrupted');
  });

  it('the recap names the Jobs and the pods without a controller that a drain has ended', () => {
    const job = (name: string, labels = {}) => pod({ name, labels, owner: { kind: 'Job', name }, isBatch: true });
    const { progress: after } = step({
      nodes: [drained(1, 'drain/unmanaged-pods')],
      pods: [job('report'), job('held', { app: 'web' }), pod({ name: 'bare', labels: {}, owner: undefined })],
      budgets: [budget({ allowed: 0 })],
    });
    expect(recapAfter({ progress: after })).toBe(
      'Workloads: 0 moved, 1 Job interrupted (shop/report), 1 pod deleted for good (shop/bare)',
    );
  });

  it('the recap says that a workload stays down if its volume has left with its node', () => {
    const announced = Announced.parse({ keeps: { [web]: 0 }, volumes: { 'shop/web-1': ['shop/data'] } });
    const removal = { announced, afterwards: 'removed', controllers: [deployment(1)] } as const;
    const evicted = step({ ...removal, pods: [pod()] }).progress;
    expect(recapOf(settleStep(viewOf({ ...removal, progress: evicted, pods: [pending] })).progress, announced)).toBe(
      'Workloads: 0 moved, 1 interrupted as announced (shop/web, stays down without its volume), 1 local volume gone with its node (shop/data)',
    );
  });

  it('the recap has the length of each interruption', () => {
    const down = settleStep(viewOf({ progress, pods: [starting] })).progress;
    const back = settleStep(viewOf({ progress: down, now: 1060, pods: [pod({ readySince: 1012 })] })).progress;
    expect(recapOf(back, Announced.parse({ keeps: { [web]: 0 } }))).toBe(
      'Workloads: 0 moved, 1 interrupted as announced (shop/web, 12 s)',
    );
  });
});
