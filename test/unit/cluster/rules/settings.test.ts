import { describe, expect, it } from 'vitest';
import { compare, type Target } from '../../../../src/cluster/kubeadm-config/comparison.ts';
import { fieldsOf } from '../../../../src/cluster/kubeadm-config/fields.ts';
import { compareNode } from '../../../../src/cluster/kubeadm-config/node.ts';
import { settingsObstacles, settingsWork } from '../../../../src/cluster/kubeadm-config/rules.ts';
import { withRemedy } from '../../../../src/cluster/model/finding-text.ts';
import { edit, field, node, type Value } from './compared.ts';

const obstaclesBefore = (...given: Parameters<typeof settingsObstacles>) => settingsObstacles(...given).map(withRemedy);

const change = field('kubelet', 'field maxPods', 110, 200);
const beforeUpgrade = { versions: { kubeadm: 'v1.33.4', running: 'v1.33.4', wanted: 'v1.34.3' } };
const inUpgrade = { versions: { kubeadm: 'v1.34.3', running: 'v1.33.4', wanted: 'v1.34.3' }, isBetweenVersions: true };

describe('A change that a running cluster cannot take', () => {
  it.each([
    ['kubeadm-config', 'field networking dnsDomain', 'a', 'b', 'needs a new cluster'],
    ['kube-apiserver', 'flag service-cluster-ip-range', 'a', 'b', 'needs a new cluster'],
    ['kube-apiserver', 'flag advertise-address', 'a', 'b', 'replace-control-plane.yml'],
    ['kube-apiserver', 'flag encryption-provider-config', '/a', undefined, 'no longer read the encrypted Secrets'],
    ['kube-apiserver', 'flag encryption-provider-config', '/a', '/b', 'from /a, and would get /b'],
    ['kube-apiserver', 'flag service-account-issuer', 'a', 'b', 'The tokens of all pods'],
    ['kube-apiserver', 'flag service-account-issuer', ['a', 'b'], 'b', 'The tokens of all pods'],
    ['etcd', 'flag data-dir', '/a', '/b', 'without its data'],
    ['etcd', 'flag wal-dir', undefined, '/b', 'without its data'],
    ['etcd', 'volume etcd-data', { hostPath: '/restored' }, { hostPath: '/var/lib/etcd' }, 'without its data'],
    ['etcd', 'flag force-new-cluster', undefined, 'true', 'a cluster of its own'],
    ['kube-apiserver', 'flag etcd-prefix', undefined, '/b', 'an empty cluster'],
    ['kubelet', 'field cgroupDriver', 'systemd', 'cgroupfs', 'containerd'],
  ] as const)('is refused, and hides the other work: %s %s', (target, path, live, wanted, why) => {
    const compared = node([field(target, path, live, wanted), change]);
    expect(settingsWork(compared)).toEqual([{ kind: 'refused', reason: expect.stringContaining(why) }]);
    for (const before of ['configure', 'upgrade', 'join'] as const)
      expect(obstaclesBefore(before, compared, true)).toEqual([expect.stringContaining(why)]);
  });

  it.each([
    ['kube-apiserver', 'flag encryption-provider-config', undefined, '/a'],
    ['kube-apiserver', 'flag service-account-issuer', 'a', ['b', 'a']],
    ['kube-apiserver', 'flag service-account-issuer', ['b', 'a'], 'b'],
    ['kube-apiserver', 'flag etcd-prefix', undefined, '/registry'],
    ['etcd', 'flag force-new-cluster', 'true', undefined],
    ['etcd', 'volume etcd-data', { hostPath: '/a', pathType: '' }, { hostPath: '/a', pathType: 'Directory' }],
  ] as [Target, string, Value, Value][])('is not %s %s from %j to %j', (target, path, live, wanted) => {
    expect(obstaclesBefore('configure', node([field(target, path, live, wanted)]), false)).toEqual([]);
  });

  it('is the removal of a file that a flag still names, since the component would fail at its next start', () => {
    const removed = field('files', 'file /pki/sso.crt', '1', undefined);
    const obstacles = (live: Value, wanted: Value, applied: Value) =>
      obstaclesBefore('configure', node([field('kube-apiserver', 'flag ca', live, wanted, applied), removed]), false);
    const refusal = [expect.stringContaining('kube-apiserver --ca still names it')];
    expect(obstacles('/pki/sso.crt', '/pki/sso.crt', '/pki/sso.crt')).toEqual(refusal);
    expect(obstacles('/a,/pki/sso.crt', undefined, undefined)).toEqual(refusal);
    expect(obstacles('/pki/sso.crt', undefined, '/pki/sso.crt')).toEqual([]);
  });

  it('is a volume that leads the API server back to its former keys', () => {
    const from = (hostPath: string) =>
      fieldsOf([
        [['flag', 'encryption-provider-config'], '/keys/a'],
        [['volume', 'keys'], { hostPath, mountPath: '/keys' }],
      ]);
    const moved = compare('kube-apiserver', { live: from('/new'), wanted: from('/old'), applied: from('/old') });
    expect(obstaclesBefore('configure', node([moved]), true)).toEqual([
      expect.stringContaining('from /new/a, and would get /old/a'),
    ]);
  });

  it('is also the erasure of a hand edit of such a field', () => {
    const compared = node([field('kube-apiserver', 'flag encryption-provider-config', '/a', undefined, undefined)]);
    expect(obstaclesBefore('configure', compared, false)).toEqual([]);
    expect(obstaclesBefore('configure', compared, true)).toEqual([expect.stringContaining('This change is refused')]);
  });
});

it("A field of kubelet that is set to kubelet's default is listed as not set before", () => {
  const kubelet = { given: {}, effective: { failCgroupV1: false }, foreignFlags: [] };
  expect(settingsWork(node([field('kubelet', 'field failCgroupV1', undefined, false)], { kubelet }))).toMatchObject([
    { reason: 'kubelet failCgroupV1: (not set) -> false' },
  ]);
});

describe('An upgrade', () => {
  it('waits for changes that are not applied', () => {
    expect(obstaclesBefore('upgrade', node([change], beforeUpgrade), false)).toEqual([
      expect.stringContaining('not applied:\n    kubelet maxPods: 110 -> 200\n  Run "hlb apply" first'),
    ]);
  });

  it('does not wait until profiling is off', () => {
    const offer = field('kube-scheduler', 'flag profiling', undefined, 'false');
    expect(obstaclesBefore('upgrade', node([offer], beforeUpgrade), false)).toEqual([]);
  });

  it('that has begun can end, and hlb plan does not take its differences for changes', () => {
    expect(obstaclesBefore('upgrade', node([change], inUpgrade), false)).toEqual([]);
    expect(settingsWork(node([change], inUpgrade))).toEqual([]);
  });

  it('that has begun does not remove the encryption, even if the operator gives up hand edits', () => {
    const byHand = field('kube-apiserver', 'flag encryption-provider-config', '/a', undefined, undefined);
    expect(obstaclesBefore('upgrade', node([byHand], inUpgrade), true)).toEqual([
      expect.stringContaining('This change is refused'),
    ]);
  });

  it.each([
    [true, 'kubectl -n kube-system edit configmap kubeadm-config'],
    [false, 'Run "hlb apply" first'],
  ])('that has begun does not erase a hand edit that only the inventory has got (%s)', (isBetweenVersions, advice) => {
    const flag = field('kubeadm-config', 'field apiServer extraArgs encryption-provider-config', undefined, '/a');
    const compared = node([flag], { ...inUpgrade, of: 'cluster', isBetweenVersions });
    expect(obstaclesBefore('upgrade', compared, false)).toEqual([expect.stringContaining(advice)]);
  });

  it.each([beforeUpgrade, inUpgrade])('erases a hand edit only if the operator gives it up (%#)', (more) => {
    expect(obstaclesBefore('upgrade', node([edit], more), false)).toEqual([
      expect.stringContaining('etcd --snapshot-count was set to 5 by hand instead of 10000'),
    ]);
    expect(obstaclesBefore('upgrade', node([edit], more), true)).toEqual([]);
  });
});

describe('The settings of a node', () => {
  it('do not stop a join if they are due or edited', () => {
    expect(obstaclesBefore('join', node([change, edit]), false)).toEqual([]);
  });

  it('cannot be applied with a kubeadm that nobody asked for, and hlb plan says so', () => {
    const compared = node([change], { ...inUpgrade, versions: { ...inUpgrade.versions, wanted: 'v1.33.4' } });
    expect(settingsWork(compared)).toEqual([
      { kind: 'optional', reason: expect.stringContaining('Install kubeadm v1.33.4') },
    ]);
  });

  it('restart kubelet if a hand edit of its file enters the inventory, since kubelet may not have read it', () => {
    const pods = (count: number) => new Map([['kubelet', fieldsOf([[['field', 'maxPods'], count]])]] as const);
    expect(settingsWork(node(compareNode({ live: pods(77), wanted: pods(77), applied: pods(110) })))).toMatchObject([
      { reason: 'kubelet maxPods: 110 -> 77', change: { effect: 'restarts kubelet' } },
    ]);
  });

  it('drain it for another policy of the CPU manager', () => {
    expect(settingsWork(node([field('kubelet', 'field cpuManagerPolicy', undefined, 'static')]))).toMatchObject([
      { change: { effect: 'drains the node and restarts kubelet' } },
    ]);
  });
});

describe('A shipped file that the API server reads', () => {
  const file = (hash: string | undefined) => fieldsOf(hash === undefined ? [] : [[['file', '/a'], hash]]);
  const both = (hash: string, read = true) =>
    new Map([
      ['kube-apiserver', file(read ? hash : undefined)],
      ['files', file(hash)],
    ] as const);
  const workOf = (fields: Parameters<typeof compareNode>[0]) =>
    settingsWork(node(compareNode(fields))).map(({ reason, change: what }) => [reason, what?.effect]);
  const restart = [['file /a: changed', 'restarts kube-apiserver']];

  it('is listed once when it changes', () => {
    expect(workOf({ live: both('1'), wanted: both('2'), applied: both('1') })).toEqual(restart);
  });

  it('still needs the restart if something else has written it already', () => {
    expect(workOf({ live: both('2'), wanted: both('2'), applied: both('1') })).toEqual(restart);
  });

  it('is no hand edit if hlb shipped it before the API server read it', () => {
    expect(workOf({ live: both('1'), wanted: both('2'), applied: both('1', false) })).toEqual(restart);
  });

  it('is a hand edit if it has neither the old content nor the new', () => {
    expect(workOf({ live: both('3'), wanted: both('1'), applied: both('1') })).toEqual([
      ['file /a was written by hand', undefined],
    ]);
  });
});
