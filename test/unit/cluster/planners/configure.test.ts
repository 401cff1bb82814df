import { describe, expect, it } from 'vitest';
import { obstacle, onHost } from '../../../../src/cluster/model/finding.ts';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { blocked, hostsOf, planned, refusalsOf, type Scene, unchangedRuntime, unchangedSettings } from './rig.ts';

const changing = (settings: object, runtime: object = {}): Scene => ({
  limit: ['cp2'],
  read: {
    settings: () => answered({ ...unchangedSettings, ...settings }),
    containerd: () => answered({ ...unchangedRuntime, ...runtime }),
  },
});

describe('a change of settings', () => {
  it('visits no host that has them', async () => {
    expect(await planned('configure')).toMatchObject({ findings: [], visits: [], work: { taints: { hosts: [] } } });
  });

  const outdated = true;
  it.each<[string, Scene, object]>([
    ['only a record', changing({ outdated }), {}],
    ['kubelet', changing({ outdated, due: ['kubelet'] }), { restarts_kubelet: true }],
    ['a setting that needs a drain', changing({ outdated, evicts: true }), { evicts: true }],
    ['the API server', changing({ outdated, due: ['kube-apiserver'] }), { stops_api: true }],
    ['etcd', changing({ outdated, due: ['etcd'] }), { stops_etcd: true }],
    ['a file that containerd reloads', changing({}, { due: true, evicts: true }), {}],
    ['containerd', changing({}, { due: true, restarts: true }), { stops_etcd: true }],
    ['its version', changing({}, { due: true, restarts: true, evicts: true }), { stops_etcd: true, evicts: true }],
  ])('disrupts no more than it must for %s', async (_, scene, work) => {
    const quiet = { evicts: false, stops_api: false, stops_etcd: false, restarts_kubelet: false };
    expect((await planned('configure', scene)).visits).toMatchObject([{ host: 'cp2', due: true, ...quiet, ...work }]);
  });

  it('leaves containerd to the join on a host that has not joined', async () => {
    expect(hostsOf(await planned('configure', changing({}, { joined: false, due: true })))).toEqual([]);
  });

  it('that was interrupted is undone first, and the rest is planned afterwards', async () => {
    const scene = changing({ outdated });
    const interrupted = { ...scene, read: { ...scene.read, hasUnverifiedSettings: () => answered(true) } };
    expect(await planned('configure', interrupted)).toMatchObject({
      awaitsRepair: true,
      visits: [],
      report: [expect.stringContaining('interrupted on cp2.')],
    });
    expect(hostsOf(await planned('configure', { ...interrupted, follows: 'repair' }))).toEqual(['cp2']);
  });

  it('lists the obstacles of the cluster and of all nodes together', async () => {
    const on = (host: string, code: Parameters<typeof obstacle>[0]) => (node: { readonly name: string }) =>
      answered(node.name === host ? [obstacle(code, 'no')] : []);
    const plan = await planned('configure', {
      read: {
        storedSettings: ({ name }) => answered({ obstacles: onHost(name, [obstacle('settings/pending', 'no')]) }),
        identityObstacles: on('cp2', 'node/wrong-name'),
        containerdObstacles: on('cp3', 'settings/refused'),
        kubeletObstacles: on('w1', 'kubelet/cannot-restart'),
        settings: ({ name }) =>
          name === 'w2' ? unanswered('timed out') : answered({ ...unchangedSettings, outdated, due: ['kubelet'] }),
      },
    });
    expect(refusalsOf(plan)).toEqual([
      'cp1 settings/pending',
      'cp2 node/wrong-name',
      'cp3 settings/refused',
      'w1 kubelet/cannot-restart',
      'w2 host/unreadable',
    ]);
  });
});

describe('a new NoExecute taint', () => {
  const groups = 'tainted: {hosts: {w1: {node_taints: [{key: dedicated, value: db, effect: NoExecute}]}}}';

  it('drains its node after the visits', async () => {
    expect(await planned('configure', { groups })).toMatchObject({ visits: [], work: { taints: { hosts: ['w1'] } } });
  });

  it('needs no drain once the Node has it, and stays pending while the API gives no answer', async () => {
    const kubeNodes = { w1: { taints: [{ key: 'dedicated', value: 'db', effect: 'NoExecute' }] } };
    for (const scene of [{ kubeNodes }, { api: { nodes: unanswered('refused') } }])
      expect(await planned('configure', { groups, ...scene })).toMatchObject({
        findings: [],
        work: { taints: { hosts: [] } },
      });
  });

  it.each<[string, Scene]>([
    ['in a healthy cluster', {}],
    ['beside a skipped worker', { states: { w2: 'unreachable' }, vars: { allow: ['host/unreachable=w2'] } }],
  ])('is refused for a budget %s', async (_, scene) => {
    expect(refusalsOf(await planned('configure', { groups, workload: blocked, ...scene }))).toEqual([
      'drain/disruption-budget',
    ]);
  });
});
