import { describe, expect, it } from 'vitest';
import {
  type Budget,
  type DrainedNode,
  type DrainView,
  judgeDrains,
  type Pod,
} from '../../../../src/cluster/rules/drain.ts';
import type { KubeNode } from '../../../../src/cluster/state.ts';

const pod = (changes: Partial<Pod> = {}): Pod => ({
  namespace: 'shop',
  name: 'web-1',
  node: 'n1',
  labels: { app: 'web' },
  controller: 'ReplicaSet',
  isStatic: false,
  hasEmptyDir: false,
  isReady: true,
  isRunning: true,
  nodeSelector: {},
  tolerates: [],
  ...changes,
});
const budget = (changes: Partial<Budget> = {}): Budget => ({
  namespace: 'shop',
  name: 'web',
  selector: { matchLabels: { app: 'web' }, matchExpressions: [] },
  evictsUnhealthy: false,
  allowed: 1,
  healthy: 2,
  needed: 1,
  expected: 2,
  ...changes,
});
const strict = budget({ allowed: 0, needed: 2 });
const sick = budget({ allowed: 0, healthy: 1 });
const kubeNode = (changes: Partial<KubeNode> = {}): KubeNode => ({
  ready: true,
  version: 'v1.34.9',
  addresses: [],
  cordoned_by_hlb: false,
  labels: {},
  annotations: {},
  taints: [],
  ...changes,
});

function judged(view: Partial<DrainView>, settings: Partial<DrainedNode> = {}) {
  const options = { allow: [''] };
  return judgeDrains({
    pods: [pod()],
    budgets: [],
    drained: [{ name: 'w1', node_name: 'n1', ...options, ...settings }],
    nodes: { n1: kubeNode(), n2: kubeNode() },
    hasBegun: false,
    ...view,
  });
}
const saying = (...texts: readonly string[]) => texts.map((text) => expect.stringContaining(text));

describe('a drain', () => {
  const pods = [pod(), pod({ name: 'bare', labels: {}, controller: '' }), pod({ name: 'tmp', hasEmptyDir: true })];

  it('is refused with every kind of blocking pod, each with its setting', () => {
    const { obstacles } = judged({ pods, budgets: [strict] });
    expect(obstacles).toEqual(saying('shop/bare on w1', 'shop/tmp on w1', 'shop/web allows no eviction'));
    expect(obstacles).toEqual(saying('drain/unmanaged-pods', 'drain/emptydir-data', 'drain/disruption-budget'));
  });

  it('passes with these settings, and announces the losses', () => {
    const settings = { allow: ['drain/unmanaged-pods', 'drain/emptydir-data', 'drain/disruption-budget'] };
    expect(judged({ pods, budgets: [strict] }, settings)).toEqual({
      obstacles: [],
      notices: saying('shop/bare', 'shop/tmp'),
    });
  });

  it.each<[string, Partial<Pod>]>([
    ['a static pod', { isStatic: true }],
    ['a pod of a daemon set', { controller: 'DaemonSet' }],
    ['a pod on another node', { node: 'n2' }],
  ])('leaves %s alone', (_, changes) => {
    expect(judged({ pods: [pod({ hasEmptyDir: true, ...changes })], budgets: [strict] }).obstacles).toEqual([]);
  });

  it('names at most 20 of many pods', () => {
    const many = Array.from({ length: 5000 }, (_, index) => pod({ name: `p${index}`, hasEmptyDir: true }));
    expect(judged({ pods: many }).obstacles).toEqual(saying('shop/p19 on w1, and 4980 more'));
  });
});

describe('a disruption budget', () => {
  const selecting = (operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist'): Budget => ({
    ...strict,
    selector: { matchLabels: {}, matchExpressions: [{ key: 'app', operator, values: ['web'] }] },
  });
  const unready = [pod({ isReady: false })];

  it.each<[string, Partial<DrainView>, string]>([
    [
      'has an empty selector',
      { budgets: [{ ...strict, selector: { matchLabels: {}, matchExpressions: [] } }] },
      '2 of 2',
    ],
    ['selects with In', { budgets: [selecting('In')] }, '2 of 2'],
    ['selects with Exists', { budgets: [selecting('Exists')] }, '2 of 2'],
    ['is used up by a pod that is not ready', { budgets: [sick] }, '1 of its 2 pods are healthy'],
    ['has no healthy pod', { pods: unready, budgets: [{ ...sick, healthy: 0 }] }, '0 of its 2 pods'],
    ['shares a pod with another', { budgets: [budget(), budget({ name: 'all' })] }, 'shop/web and shop/all'],
  ])('blocks if it %s', (_, view, text) => {
    expect(judged(view).obstacles).toEqual(saying(text));
  });

  it.each<[string, Partial<DrainView>]>([
    ['allows an eviction', { budgets: [budget()] }],
    ['has no selector', { budgets: [{ ...strict, selector: null }] }],
    ['is in another namespace', { budgets: [{ ...strict, namespace: 'other' }] }],
    ['excludes the pod', { budgets: [selecting('NotIn'), selecting('DoesNotExist')] }],
    ['selects a pending pod', { pods: [pod({ isRunning: false })], budgets: [strict, sick] }],
    ['has enough healthy pods beside the unhealthy one', { pods: unready, budgets: [sick] }],
    ['lets unhealthy pods go', { pods: unready, budgets: [{ ...sick, healthy: 0, evictsUnhealthy: true }] }],
    ['recovers from the drain before', { budgets: [sick], hasBegun: true }],
  ])('does not block if it %s', (_, view) => {
    expect(judged(view).obstacles).toEqual([]);
  });

  it('blocks if its last pods have no other node', () => {
    const tainted = kubeNode({ taints: [{ key: 'control-plane', value: '', effect: 'NoSchedule' }] });
    const two = (changes: Partial<Pod>) => ({ pods: [pod(changes), pod(changes)], budgets: [budget()] });
    const nodes = { n1: kubeNode(), n2: tainted };
    expect(judged({ ...two({}), nodes }).obstacles).toEqual(saying('no other node can take them'));
    expect(judged(two({ nodeSelector: { disk: 'ssd' } })).obstacles).toEqual(saying('no other node can take them'));
    expect(judged({ ...two({ tolerates: ['control-plane'] }), nodes }).obstacles).toEqual([]);
    expect(judged({ budgets: [budget()], nodes }).obstacles).toEqual([]);
  });
});
