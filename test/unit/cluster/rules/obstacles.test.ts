import { describe, expect, it } from 'vitest';
import { obstaclesTo, type Step, type StepView, steps } from '../../../../src/cluster/operations/step-obstacles.ts';
import { pendingUpgrade } from '../../../../src/cluster/operations/pending.ts';
import { kubeadmObstacles } from '../../../../src/cluster/upgrade/obstacles.ts';
import { withRemedy } from '../../../../src/cluster/model/finding-text.ts';
import { answered, type ClusterState, type NodeState, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { saying } from '../saying.ts';
import { api, certificates, etcd, healthy, inventory, nodes } from './states.ts';

type Changes = Partial<Omit<StepView, 'api'>> & {
  readonly host?: string;
  readonly api?: Partial<ClusterState>;
};

async function before(step: Step, { host = 'cp1', ...changes }: Changes = {}): Promise<readonly string[]> {
  const { cluster, node } = await inventory();
  const usual = {
    ...healthy(host),
    cluster,
    node: node(host),
    clockOffset: answered(0),
    joining: [],
    leaving: [],
  };
  return obstaclesTo(step, { ...usual, ...changes, api: { ...api, ...changes.api } });
}

type Upgrade = Partial<NodeState> & { readonly wanted?: string; readonly api?: Partial<ClusterState> };

function beforeUpgrade({ wanted = 'v1.34.9', api: more, ...state }: Upgrade = {}): readonly string[] {
  const controlPlane = { name: 'cp1', node_name: 'cp1', state: { ...healthy('cp1'), ...state } };
  return kubeadmObstacles(wanted, controlPlane, { ...api, ...more }).map(withRemedy);
}

const expired = certificates(300, { ca: -1 });

describe('what forbids', () => {
  it.each(steps)('%s is nothing in a healthy cluster', async (step) => {
    expect(await before(step)).toEqual([]);
  });

  it('maintenance is listed together: the clock, another member that does not vote, an expired CA', async () => {
    const changes = { clockOffset: answered(-90), certificates: expired, api: { etcd: etcd([1, 2, 3], [3]) } };
    expect(await before('maintenance', changes)).toEqual(
      saying('The clock of cp1 is 90 s behind', 'do not vote: cp3.', 'A certificate authority of cp1 has expired: ca.'),
    );
  });

  it("maintenance is not the node's own member of etcd, nor etcd at all on a worker", async () => {
    expect(await before('maintenance', { api: { etcd: etcd([1, 2, 3], [1]) } })).toEqual([]);
    expect(await before('maintenance', { host: 'w1', api: { etcd: unanswered('silent') } })).toEqual([]);
    expect(await before('maintenance', { api: { etcd: unanswered('silent') } })).toEqual(['silent']);
  });

  it.each<readonly [string, Upgrade, string]>([
    ['a skipped minor version', { wanted: 'v1.36.0' }, 'v1.35 comes before v1.36.0'],
    ['an older version', { wanted: 'v1.33.1' }, 'no way back to v1.33.1'],
    ['a suffix', { wanted: 'v1.35.1-rc.1' }, 'expected a version such as'],
    ['an old kubelet', { api: { nodes: nodes({ w1: { version: 'v1.31.0' } }) } }, 'the kubelet of w1 is v1.31.0'],
    ['its own member of etcd', { api: { etcd: etcd([1, 2, 3], [1]) } }, 'the etcd member cp1 does not vote'],
    ['a node that is not ready', { api: { nodes: nodes({ cp1: { ready: false } }) } }, 'cp1 is not ready'],
    ['an expired CA', { certificates: expired }, 'has expired: ca'],
  ])('an upgrade is %s', (_, changes, text) => {
    expect(beforeUpgrade({ wanted: 'v1.35.1', ...changes })).toEqual(saying(text));
  });

  it('an upgrade is nothing in a healthy cluster, nor on a node that has it already', () => {
    expect(beforeUpgrade()).toEqual([]);
    expect(beforeUpgrade({ wanted: 'v1.35.1' })).toEqual([]);
    expect(beforeUpgrade({ certificates: expired, api: { etcd: etcd([1, 2, 3], [3]) } })).toEqual([]);
  });

  it('a return to an earlier patch release is the missing consent', () => {
    expect(beforeUpgrade({ wanted: 'v1.34.1' })).toEqual(saying('--allow upgrade/downgrade'));
  });

  it('a join is a member that is down, unless it is the former one of the host that joins', async () => {
    const sick = { etcd: etcd([1, 2, 3], [3]) };
    expect(await before('join', { api: sick, joining: ['cp2'] })).toEqual(saying('2 healthy of 3 voting members'));
    expect(await before('join', { api: sick, joining: ['cp3'] })).toEqual([]);
    expect(await before('join', { api: sick })).toEqual([]);
  });

  it('a replacement is that no host joins, unless one has in an interrupted run', async () => {
    const leaving = ['cp1'];
    expect(await before('replacement', { leaving })).toEqual(saying('nobody would take the place of cp1'));
    expect(await before('replacement', { leaving, joining: ['cp3'] })).toEqual([]);
    expect(await before('replacement', { leaving, api: { etcd: etcd([1, 2, 3, 4]) } })).toEqual([]);
    expect(await before('replacement', { leaving, api: { etcd: etcd([2, 3, 4]) } })).toEqual([]);
  });
});

it('a Node that is not ready does not block the undo of the upgrade that has broken it', () => {
  const pods = { 'kube-apiserver': 'v1.35.1' };
  const versions = answered({ kubeadm: 'v1.35.1', kubelet: 'v1.34.9', pods, emulated: '1.34' });
  const unready = { nodes: nodes({ cp1: { ready: false } }) };
  expect(beforeUpgrade({ versions, api: unready })).toEqual([]);
  expect(beforeUpgrade({ versions, api: unready, wanted: 'v1.35.1' })).toEqual(saying('is not ready'));
});

it.each([
  ['never returns to a kubelet that is newer than the API server of its host', 'v1.35.1'],
  ['of a downgrade returns kubelet to the version of the API server of its host', 'v1.34.0'],
])('a rollback %s', (_, wanted) => {
  const replaced = { ...api, nodes: nodes({ cp1: { version: wanted } }) };
  expect(pendingUpgrade(wanted, 'cp1', healthy('cp1').versions, replaced)).toMatchObject({
    value: { kubelet_version: 'v1.34.9' },
  });
});
