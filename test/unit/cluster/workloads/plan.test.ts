import { describe, expect, it } from 'vitest';
import { findingTexts } from '../../../../src/cluster/model/finding-text.ts';
import type { KubeNode } from '../../../../src/cluster/model/snapshot.ts';
import { type DrainedNode, type DrainView } from '../../../../src/cluster/workloads/impact.ts';
import { judgeDrains } from '../../../../src/cluster/workloads/obstacles.ts';
import { AffinityTerm, type Budget, type Pod, Progress, Spread } from '../../../../src/cluster/workloads/state.ts';
import { saying } from '../saying.ts';
import { budget, deployment, drained, idle, pod, web } from './fixtures.ts';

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
  const verdict = judgeDrains({
    ...idle,
    surges: false,
    pods: [pod()],
    drained: [{ ...drained(1), ...settings }],
    nodes: { n1: kubeNode(), n2: kubeNode() },
    hasBegun: false,
    ...view,
  });
  return { ...verdict, obstacles: findingTexts(verdict.obstacles) };
}

describe('a drain', () => {
  const pods = [pod(), pod({ name: 'bare', labels: {}, owner: undefined }), pod({ name: 'tmp', hasEmptyDir: true })];

  it('is refused with every kind of blocking pod, each with its setting', () => {
    const { obstacles } = judged({ pods, budgets: [sick] });
    expect(obstacles).toEqual(
      saying(
        'w1: A drain deletes pods without a controller for good: shop/bare',
        'w1: A drain deletes the data of pods with an emptyDir: shop/tmp',
        'shop/web allows no eviction',
      ),
    );
    expect(obstacles).toEqual(
      saying('drain/unmanaged-pods', 'drain/emptydir-data', 'drain/disruption-budget:shop/web'),
    );
  });

  it.each<[string, Partial<Pod>]>([
    ['a static pod', { owner: { kind: 'Node', name: 'n1' } }],
    ['a pod of a daemon set', { owner: { kind: 'DaemonSet', name: 'agent' } }],
    ['a pod on another node', { node: 'n2' }],
  ])('leaves %s alone', (_, changes) => {
    expect(judged({ pods: [pod({ hasEmptyDir: true, ...changes })], budgets: [sick] }).obstacles).toEqual([]);
  });

  it('names at most 20 of many pods', () => {
    const many = Array.from({ length: 5000 }, (_, index) => pod({ name: `p${index}`, hasEmptyDir: true }));
    expect(judged({ pods: many }).obstacles).toEqual(saying('shop/p19, and 4980 more'));
  });
});

describe('a disruption budget', () => {
  const selecting = (operator: 'In' | 'NotIn' | 'Exists' | 'DoesNotExist'): Budget => ({
    ...sick,
    selector: { matchLabels: {}, matchExpressions: [{ key: 'app', operator, values: ['web'] }] },
  });
  const unready = [pod({ readySince: undefined })];

  it.each<[string, Partial<DrainView>, string]>([
    [
      'has an empty selector',
      { budgets: [{ ...sick, selector: { matchLabels: {}, matchExpressions: [] } }] },
      '1 of its 2',
    ],
    ['selects with In', { budgets: [selecting('In')] }, '1 of its 2'],
    ['selects with Exists', { budgets: [selecting('Exists')] }, '1 of its 2'],
    ['is used up by a pod that is not ready', { budgets: [sick] }, '1 of its 2 pods are healthy'],
    ['has no healthy pod', { pods: unready, budgets: [{ ...sick, healthy: 0 }] }, '0 of its 2 pods'],
    ['shares a pod with another', { budgets: [budget(), budget({ name: 'all' })] }, 'shop/web and shop/all'],
  ])('blocks if it %s', (_, view, text) => {
    expect(judged(view).obstacles).toEqual(saying(text));
  });

  it.each<[string, Partial<DrainView>]>([
    ['allows an eviction', { budgets: [budget()] }],
    ['has no selector', { budgets: [{ ...sick, selector: null }] }],
    ['is in another namespace', { budgets: [{ ...sick, namespace: 'other' }] }],
    ['excludes the pod', { budgets: [selecting('NotIn'), selecting('DoesNotExist')] }],
    ['selects a pending pod', { pods: [pod({ isPending: true })], budgets: [sick, sick] }],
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
    expect(
      judged({ ...two({ tolerations: [{ key: 'control-plane', operator: 'Exists', value: '', effect: '' }] }), nodes })
        .obstacles,
    ).toEqual([]);
    expect(judged({ budgets: [budget()], nodes }).obstacles).toEqual([]);
  });
});

describe('the plan', () => {
  const two = (changes: Partial<Pod> = {}) => ({
    pods: [pod(changes), pod({ name: 'web-2', ...changes })],
    controllers: [deployment(2)],
  });
  const one = (changes = {}) => ({ controllers: [deployment(1, changes)] });
  const onFirst = [{ matchExpressions: [], matchFields: [{ key: 'metadata.name', operator: 'In', values: ['n1'] }] }];
  const volumes = [{ claim: 'shop/data', isShared: false, nodeTerms: [] }];
  const small = { n1: kubeNode(), n2: kubeNode({ allocatable: { cpu: '1500m' } }) };
  const degraded = { ...two(), pods: [pod(), pod({ node: 'n2', readySince: undefined })] };
  const strict = budget({ allowed: 0, healthy: 1, expected: 1 });

  it.each<[string, Partial<DrainView>]>([
    ['it has one replica', one()],
    ['it has one replica', { ...one({ surge: 'false' }), surges: true }],
    ['its strategy is Recreate', { ...one({ recreates: true }), surges: true }],
    ['only one node can mount its volume', { ...one(), pods: [pod({ claims: ['data'] })], volumes, surges: true }],
    [
      'its volume is local',
      { ...two({ claims: ['data'] }), volumes: volumes.map((it) => ({ ...it, nodeTerms: onFirst })) },
    ],
    ['no other node has room for its requests', { ...two({ requests: { cpu: 2 } }), nodes: small }],
    ['no other node matches its selectors and tolerations', two({ nodeTerms: onFirst })],
    [
      'no other node matches its selectors and tolerations',
      { ...two(), drained: [drained(1), drained(2)], afterwards: 'cordoned' },
    ],
    ['only one of its replicas is ready', degraded],
  ])('announces an interruption, because %s', (reason, view) => {
    expect(judged(view)).toMatchObject({ obstacles: [], announced: { keeps: { [web]: 0 } } });
    expect(judged(view).notices).toContain(`Will be interrupted, because ${reason}: shop/web`);
  });

  it('names the local volumes that leave the cluster with a removed node', () => {
    const view = {
      ...one(),
      pods: [pod({ claims: ['data', 'shared'] })],
      volumes: [
        { claim: 'shop/data', isShared: false, nodeTerms: onFirst },
        { claim: 'shop/shared', isShared: true, nodeTerms: [] },
      ],
    };
    const { notices, announced } = judged({ ...view, afterwards: 'removed' });
    expect(announced.volumes).toEqual({ 'shop/web-1': ['shop/data'] });
    expect(notices).toContainEqual(expect.stringMatching(/^Will leave the cluster for good.*: shop\/data$/));
    expect(judged({ ...view, afterwards: 'cordoned' }).announced.volumes).toEqual({});
  });

  it.each<[string, Partial<DrainView>, string]>([
    ['two replicas on one node', two(), 'Will move while other replicas serve'],
    [
      'two replicas of which one fits elsewhere',
      { ...two({ requests: { cpu: 1 } }), nodes: small },
      'Will have 1 of 2 replicas without its nodes, because no other node has room for its requests',
    ],
    [
      'a workload that recovers from a killed run',
      { ...degraded, progress: Progress.parse({ owed: { [web]: 2 } }) },
      'Will move while other replicas serve',
    ],
    [
      'one replica with the annotation and a budget',
      { ...one({ surge: 'true' }), budgets: [strict] },
      'Will move after its replacement is ready',
    ],
    ['a broken workload', two({ readySince: undefined }), 'Unavailable already, and not waited for'],
  ])('names %s, and interrupts nothing', (_, view, line) => {
    expect(judged(view)).toMatchObject({ obstacles: [], notices: saying(`${line}: shop/web`) });
    expect(judged(view).announced.keeps[web]).not.toBe(0);
  });

  it.each<[string, Partial<DrainView>]>([
    ['two of its pods must not run at once', one({ surge: 'true', recreates: true })],
    [
      'would not replace its evicted pods',
      {
        controllers: [deployment(2, { isOrdered: true })],
        pods: [pod(), pod({ name: 'web-0', readySince: undefined })],
      },
    ],
    ['found "yes"', one({ surge: 'yes' })],
    ['serves the admission webhook policy', { ...one(), webhooks: [{ name: 'policy', pods: ['shop/web-1'] }] }],
    ['Finalizers hold deleted pods', { pods: [pod({ endsAt: 1, finalizers: ['example.org/never'] })] }],
    ['maintenance_conditions', { unmet: ['Expected HEALTH_OK'] }],
  ])('refuses: %s', (text, view) => {
    expect(judged(view).obstacles).toEqual(saying(text));
  });

  it('keeps nodes with replicas that cannot move out of one batch, or announces what is left', () => {
    const pods = ['n1', 'n2', 'n3'].map((node) => pod({ node, nodeSelector: { only: node } }));
    const view = { pods, drained: [drained(1), drained(2)] };
    expect(judged(view).announced).toMatchObject({ apart: ['n1', 'n2'], keeps: { [web]: 2 } });
    expect(judged({ ...view, afterwards: 'removed' }).notices).toEqual(saying('Will have 1 of 3 replicas'));
  });

  it('waits for a budget that an operator may lift, and advises what causes no outage', () => {
    const { obstacles, notices } = judged({ ...one(), budgets: [strict] });
    expect(obstacles).toEqual([]);
    expect(notices.at(-1)).toMatch(/waits up to 600 s.*annotate deployment web hlb.surge=true$/);
  });

  it('does not apply the override of one budget to another', () => {
    expect(judged({ budgets: [sick] }, { allow: ['drain/disruption-budget:shop/db'] }).obstacles).toHaveLength(1);
  });
});

describe('a replica whose place depends on other pods', () => {
  const labelSelector = { matchLabels: { app: 'web' } };
  const term = (more: object = {}) => [AffinityTerm.parse({ topologyKey: 'host', labelSelector, ...more })];
  const spread = (more: object = {}) => ({
    spread: [
      Spread.parse({ topologyKey: 'host', whenUnsatisfiable: 'DoNotSchedule', maxSkew: 1, labelSelector, ...more }),
    ],
  });
  const node = (host: string, zone: string) => kubeNode({ labels: { host, zone } });
  const two = { n1: node('n1', 'a'), n2: node('n2', 'b') };
  const three = { ...two, n3: node('n3', 'b') };
  const other = (changes: Partial<Pod>) =>
    pod({ name: 'db', labels: { app: 'db' }, owner: { kind: 'DaemonSet', name: 'db' }, ...changes });
  const nearDb = { affinity: term({ labelSelector: { matchLabels: { app: 'db' } } }) };
  const lineOf = (own: Partial<Pod>, nodes: DrainView['nodes'], ...others: readonly Pod[]) =>
    judged({
      nodes,
      afterwards: 'cordoned',
      controllers: [deployment(2)],
      pods: [pod(own), pod({ ...own, name: 'web-2', node: 'n2' }), ...others],
    }).notices.find((line) => line.includes('shop/web'));
  type Case = [string, ...Parameters<typeof lineOf>];

  it.each<Case>([
    ['its topology spread constraint', spread(), two],
    ['its topology spread constraint', spread({ topologyKey: 'zone' }), three],
    ['its topology spread constraint', spread({ nodeTaintsPolicy: 'Honor', minDomains: 2 }), two],
    ['its topology spread constraint', spread(), { ...two, n3: kubeNode() }],
    ['its pod anti-affinity', { antiAffinity: term() }, two],
    ['its pod anti-affinity', { antiAffinity: term({ topologyKey: 'zone' }) }, three],
    ['the anti-affinity of other pods', {}, two, other({ node: 'n2', antiAffinity: term() })],
    ['its pod affinity', nearDb, three, other({ node: 'n1' })],
    ['its host port', { hostPorts: ['80/TCP'] }, two],
  ])('is not promised a move if %s leaves it no node (%#)', (reason, ...view) => {
    expect(lineOf(...view)).toContain(`Will have 1 of 2 replicas without its nodes, because ${reason}`);
  });

  it.each<Case>([
    ['a free node is left for the spread', spread(), three],
    ['the skew may be 2', spread({ maxSkew: 2 }), two],
    ['the spread does not count cordoned nodes', spread({ nodeTaintsPolicy: 'Honor' }), two],
    ['a free node is left for the anti-affinity', { antiAffinity: term() }, three],
    ['the anti-affinity is about another namespace', { antiAffinity: term({ namespaces: ['db'] }) }, two],
    ['its partner is on another node', nearDb, three, other({ node: 'n3' })],
    ['its partner moves too', nearDb, three, other({ owner: { kind: 'StatefulSet', name: 'db' } })],
    ['its host port is free elsewhere', { hostPorts: ['80/TCP'] }, three],
  ])('moves if %s', (_, ...view) => {
    expect(lineOf(...view)).toBe('Will move while other replicas serve: shop/web');
  });

  it('announces lost queries only if it serves DNS', () => {
    const noticesOf = (labels: Pod['labels']) =>
      judged({
        nodes: three,
        controllers: [deployment(2)],
        pods: [pod({ labels }), pod({ labels, name: 'web-2', node: 'n2' })],
      }).notices.join();
    expect(noticesOf({ app: 'web', 'k8s-app': 'kube-dns' })).toContain('Will lose a few DNS queries');
    expect(noticesOf({ app: 'web' })).not.toContain('DNS');
  });

  it.each<[string, Partial<Pod>]>([
    ['it has its own scheduler', { scheduler: 'volcano' }],
    ['it claims devices', { hasDeviceClaims: true }],
    ['a pod affinity selects namespaces', { antiAffinity: term({ namespaceSelector: { matchLabels: { a: 'b' } } }) }],
  ])('gets no prediction if %s', (reason, own) => {
    expect(lineOf(own, three)).toContain(`hlb cannot predict whether a replacement finds a node, because ${reason}`);
  });
});

it('a removal lists the pods whose emptyDir it deletes, also those of a DaemonSet', () => {
  const agent = pod({ name: 'agent', owner: { kind: 'DaemonSet', name: 'agent' }, hasEmptyDir: true });
  const pods = [pod({ hasEmptyDir: true }), agent, pod({ name: 'far', node: 'n2', hasEmptyDir: true })];
  const { obstacles, notices } = judged({ pods, afterwards: 'removed' });
  expect(obstacles).toEqual([]);
  expect(notices).toContain('The removal deletes the emptyDir data of these pods: shop/web-1 on w1, shop/agent on w1');
});

describe('a new NoExecute taint', () => {
  const taint = { key: 'dedicated', value: 'db', effect: 'NoExecute' } as const;
  const toleration = { ...taint, operator: 'Equal' };
  const tainting = (view: Partial<DrainView>) => judged({ afterwards: 'tainted', ...view }, { node_taints: [taint] });

  it.each([
    ['does not tolerate it', [], 1],
    ['tolerates another value', [{ ...toleration, value: 'web' }], 1],
    ['tolerates it for a while', [{ ...toleration, tolerationSeconds: 60 }], 1],
    ['tolerates it', [toleration], 0],
  ])('judges the budget of a pod that %s', (_, tolerations, count) => {
    expect(tainting({ pods: [pod({ tolerations })], budgets: [sick] }).obstacles).toHaveLength(count);
  });

  it('leaves a pod the other tainted nodes only if it tolerates their taints', () => {
    const other = { ...taint, value: 'web' };
    const both = [
      { ...drained(1), node_taints: [taint] },
      { ...drained(2), node_taints: [other] },
    ];
    const noticesOf = (tolerations: Pod['tolerations']) =>
      tainting({
        drained: both,
        controllers: [deployment(2)],
        pods: [pod({ tolerations }), pod({ name: 'web-2', tolerations })],
      }).notices;
    expect(noticesOf([])).toEqual(saying('Will be interrupted, because no other node matches'));
    expect(noticesOf([{ ...other, operator: 'Equal' }])).toEqual(saying('Will move'));
  });
});
