import { describe, expect, it } from 'vitest';
import { unusedMounts } from '../../../../src/cluster/shutdown/host/mounts.ts';
import { awaitedNodes, awaitedWorkloads, recordOf } from '../../../../src/cluster/shutdown/record.ts';
import { roundOf } from '../../../../src/cluster/shutdown/rounds.ts';
import { kubeNodeOf } from '../rules/states.ts';
import { pod } from '../workloads/fixtures.ts';

describe('the order of the pods', () => {
  const storage = {
    namespaces: ['rook-ceph', 'kube-system'],
    ownClaims: ['rook-ceph/metrics'],
    servers: [{ namespace: 'shop', selector: { app: 'nfs' } }],
  };
  const [claims, daemon] = [['data'], { kind: 'DaemonSet', name: 'logs' }];

  it.each([
    ['stateless', {}],
    ['stateless', { namespace: 'other', labels: { app: 'nfs' } }],
    ['stateful', { claims }],
    ['stateful', { claims, owner: daemon }],
    ['stateful', { claims, namespace: 'kube-system' }],
    ['file_servers', { claims, labels: { app: 'nfs' } }],
    ['system', { claims, namespace: 'rook-ceph' }],
    ['stateful', { claims: ['metrics'], namespace: 'rook-ceph' }],
    ['file_servers', { claims, priority: 1_000_000_000 }],
    ['system', { priority: 1_000_000_000 }],
    ['system', { namespace: 'kube-system' }],
    ['system', { owner: daemon }],
  ])('is %s for %j', (round, changes) => expect(roundOf(pod(changes), storage)).toBe(round));
});

describe('the volumes that are unmounted', () => {
  const [first, second] = ['1', '2'].map((digit) => `${digit.repeat(8)}-0000-0000-0000-${digit.repeat(12)}`);
  const mounts = [
    ['8:1', '/'],
    ['252:0', '/var/lib/kubelet/plugins/kubernetes.io/csi/rbd/own/globalmount'],
    ['252:1', '/var/lib/kubelet/plugins/kubernetes.io/csi/rbd/shared/globalmount'],
    ['252:0', `/var/lib/kubelet/pods/${first}/volumes/kubernetes.io~csi/own/mount`],
    ['252:1', `/var/lib/kubelet/pods/${first}/volume-subpaths/shared/app\\040one/0`],
    ['252:1', `/var/lib/kubelet/pods/${second}/volumes/kubernetes.io~csi/shared/mount`],
    ['0:9', `/var/lib/kubelet/pods/${first}/volumes/kubernetes.io~secret/key`, 'tmpfs'],
    ['0:7', '/srv/nfs', 'nfs4'],
    ['0:5', `/var/lib/kubelet/plugins/kubernetes.io/csi/volumeDevices/raw/dev/${first}`, 'devtmpfs'],
  ];
  const mountinfo = mounts
    .map(([device, path, type = 'ext4']) => `30 1 ${device} / ${path} rw - ${type} x rw\n`)
    .join('');

  it('are those of the stopped pods, before the disks that no other pod uses', () => {
    expect(unusedMounts(mountinfo, (uid) => uid === second)).toEqual([
      mounts[4][1].replace('\\040', ' '),
      mounts[3][1],
      mounts[1][1],
    ]);
  });

  it('are none while all pods run', () => expect(unusedMounts(mountinfo, () => true)).toEqual([]));
});

describe('a start', () => {
  const nodes = { n1: kubeNodeOf('w1', { boot_id: 'old' }), n2: kubeNodeOf('w1', { boot_id: 'old' }) };
  const before = [pod({ name: 'a', readySince: 10 }), pod({ name: 'b', node: 'n2', readySince: 900 })];
  const record = recordOf(nodes, [
    ...before,
    pod({ name: 'broken', readySince: undefined }),
    pod({ name: 'job', isBatch: true }),
  ]);
  const host = (name, running = []) => ({ node_name: name, boot_id: 'new', running });
  const hosts = [host('n1'), host('n2')];
  const awaited = (pods, started = hosts, controllers = []) => awaitedWorkloads(record, { pods, controllers }, started);

  it('owes what was ready, also after an interrupted shutdown has stopped some of it', () => {
    expect(record).toEqual({ nodes: { n1: 10, n2: 900 }, ready: { 'Deployment/shop/web': 2 } });
    expect(recordOf({ ...nodes, n2: { ...nodes.n2, ready: false } }, before.slice(0, 1), record)).toEqual(record);
  });

  it('does not trust the "Ready" that a Node had before its boot', () => {
    const returned = { ...nodes, n1: { ...nodes.n1, boot_id: 'new' } };
    expect(awaitedNodes(record, returned, hosts)).toEqual(['the kubelet of n2 has not reported since its boot']);
    expect(awaitedNodes(record, returned, hosts.slice(0, 1))).toEqual([]);
  });

  it('does not trust the "Ready" that a pod had before it stopped, by the clock of its own node', () => {
    expect(awaited([{ ...before[0], readySince: 20 }, before[1]])).toEqual([
      'Deployment/shop/web has 1 of 2 ready pods; b: its kubelet has not reported it',
    ]);
    expect(awaited(before.map((one) => ({ ...one, readySince: one.readySince + 1 })))).toEqual([]);
  });

  it('counts a pod that an interrupted shutdown has never stopped', () => {
    expect(awaited(before, [host('n1', ['a']), host('n2', ['b'])])).toEqual([]);
  });

  it('does not wait for the pods of a skipped node, but for a replica that is being replaced', () => {
    const back = { ...before[0], readySince: 20 };
    const web = (replicas) => [{ id: 'Deployment/shop/web', replicas }];
    expect(awaited([back, before[1]], hosts.slice(0, 1), web(2))).toEqual([]);
    expect(awaited([back], hosts, web(2))).toEqual(['Deployment/shop/web has 1 of 2 ready pods']);
    expect(awaited([back], hosts, web(1))).toEqual([]);
  });
});
