import { describe, expect, it } from 'vitest';
import { compare, type Target } from '../../../../src/cluster/kubeadm-config/comparison.ts';
import { fieldsOf } from '../../../../src/cluster/kubeadm-config/fields.ts';
import { compareNode } from '../../../../src/cluster/kubeadm-config/node.ts';
import { type Compared, settingsObstacles, settingsWork } from '../../../../src/cluster/rules/settings.ts';
import type { Json } from '../../../../src/core/value.ts';

type Value = Json | undefined;

/** Compares one field. Without a fourth value, hlb has applied the live one. */
function field(target: Target, path: string, live: Value, wanted: Value, ...applied: readonly Value[]) {
  const only = (value: Value) => fieldsOf(value === undefined ? [] : [[path.split(' '), value]]);
  return compare(target, {
    live: only(live),
    wanted: only(wanted),
    applied: only(applied.length === 0 ? live : applied[0]),
  });
}

const node = (comparisons: Compared['comparisons'], more: Partial<Compared> = {}): Compared => ({
  of: 'control plane',
  comparisons,
  places: {},
  versions: { kubeadm: 'v1.33.4', running: 'v1.33.4', wanted: 'v1.33.4' },
  isBetweenVersions: false,
  ...more,
});
const change = field('kubelet', 'field maxPods', 110, 200);
const edit = field('etcd', 'flag snapshot-count', '5', '10000', '10000');
const beforeUpgrade = { versions: { kubeadm: 'v1.33.4', running: 'v1.33.4', wanted: 'v1.34.3' } };
const inUpgrade = { versions: { kubeadm: 'v1.34.3', running: 'v1.33.4', wanted: 'v1.34.3' }, isBetweenVersions: true };

describe('A change that a running cluster cannot take', () => {
  it.each([
    ['kubeadm-config', 'field networking dnsDomain', 'a', 'b', 'needs a new cluster'],
    ['kube-apiserver', 'flag service-cluster-ip-range', 'a', 'b', 'needs a new cluster'],
    ['kube-apiserver', 'flag advertise-address', 'a', 'b', 'replace-control-plane.yml'],
    ['kube-apiserver', 'flag encryption-provider-config', '/a', undefined, 'no longer read the encrypted Secrets'],
    ['kube-apiserver', 'flag service-account-issuer', 'a', 'b', 'The tokens of all pods'],
    ['etcd', 'flag data-dir', '/a', '/b', 'without its data'],
    ['kubelet', 'field cgroupDriver', 'systemd', 'cgroupfs', 'containerd'],
  ] as const)('is refused, and hides the other work: %s %s', (target, path, live, wanted, why) => {
    const compared = node([field(target, path, live, wanted), change]);
    expect(settingsWork(compared)).toEqual([{ kind: 'broken', reason: expect.stringContaining(why) }]);
    for (const before of ['configure', 'upgrade', 'join'] as const)
      expect(settingsObstacles(before, compared, true)).toEqual([expect.stringContaining(why)]);
  });

  it.each([
    ['flag encryption-provider-config', undefined, '/a'],
    ['flag service-account-issuer', 'a', ['b', 'a']],
    ['flag service-account-issuer', ['b', 'a'], 'b'],
  ])('is not %s from %j to %j', (path, live, wanted) => {
    expect(settingsObstacles('configure', node([field('kube-apiserver', path, live, wanted)]), false)).toEqual([]);
  });

  it('is also the erasure of a hand edit of such a field', () => {
    const compared = node([field('kube-apiserver', 'flag encryption-provider-config', '/a', undefined, undefined)]);
    expect(settingsObstacles('configure', compared, false)).toEqual([]);
    expect(settingsObstacles('configure', compared, true)).toEqual([expect.stringContaining('This change is refused')]);
  });
});

describe('An upgrade', () => {
  it('waits for changes that are not applied', () => {
    expect(settingsObstacles('upgrade', node([change], beforeUpgrade), false)).toEqual([
      expect.stringContaining('not applied:\n  kubelet maxPods: 110 -> 200\nRun configure.yml first'),
    ]);
  });

  it('that has begun can end, and hlb plan does not take its differences for changes', () => {
    expect(settingsObstacles('upgrade', node([change], inUpgrade), false)).toEqual([]);
    expect(settingsWork(node([change], inUpgrade))).toEqual([]);
  });

  it.each([beforeUpgrade, inUpgrade])('erases a hand edit only if the operator gives it up (%#)', (more) => {
    expect(settingsObstacles('upgrade', node([edit], more), false)).toEqual([
      expect.stringContaining('etcd --snapshot-count was set to 5 by hand instead of 10000'),
    ]);
    expect(settingsObstacles('upgrade', node([edit], more), true)).toEqual([]);
  });
});

describe('The settings of a node', () => {
  it('do not stop a join if they are due or edited', () => {
    expect(settingsObstacles('join', node([change, edit]), false)).toEqual([]);
  });

  it('cannot be applied with a kubeadm that nobody asked for, and hlb plan says so', () => {
    const compared = node([change], { ...inUpgrade, versions: { ...inUpgrade.versions, wanted: 'v1.33.4' } });
    expect(settingsWork(compared)).toEqual([
      { kind: 'optional', reason: expect.stringContaining('Install kubeadm v1.33.4') },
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
