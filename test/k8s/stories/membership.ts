import { expect, vi } from 'vitest';
import { type Cluster, reinstall } from '../../rig/cluster.ts';
import type { Hosts } from '../../rig/inventory-of.ts';
import { selection } from '../../rig/selection.ts';
import { deploy } from '../applications.ts';
import { namesOf } from '../final-state.ts';
import { leaderElection } from '../losses.ts';
import { containersOf, kubectl, nodesOf } from '../objects.ts';
import { changes, changesNothing, exits, hlb, listHosts, refuses, succeeds } from '../operator.ts';
import { type Story, standard } from '../story.ts';
import { upgrade } from './essentials.ts';

const withTwoWorkers: Hosts = { ...standard, workers: ['w1', 'w2'] };
const withoutFirst: Hosts = { ...standard, control: ['cp2', 'cp3'] };
const replaced: Hosts = { ...standard, control: ['cp2', 'cp3', 'cp4'] };

async function expectReset(cluster: Cluster, host: string): Promise<void> {
  const left = 'find /etc/kubernetes/manifests /etc/kubernetes/pki /var/lib/etcd -type f 2>/dev/null; crictl ps -q';
  expect(await cluster.ok(host, left), host).toBe('');
}

const addWorker: Story = {
  playbook: 'add-worker',
  does: 'joins a second worker',
  isLong: true,
  to: withTwoWorkers,
  run: async ({ cluster, measured }) => {
    await listHosts(cluster.lab, withTwoWorkers);
    await succeeds('add-worker.yml', '--check');
    await measured(() => changes('add-worker.yml'));
    await changesNothing('add-worker.yml');
  },
};

const removeWorker: Story = {
  playbook: 'remove-worker',
  drains: 'w2',
  does: 'removes the second worker',
  isLong: true,
  from: withTwoWorkers,
  run: async ({ cluster, measured }) => {
    const pod = { volumes: [{ name: 'data', emptyDir: {} }] };
    await deploy(cluster, 'cp1', [{ name: 'scratch', replicas: 1, startSeconds: 1, pod }], 'w2');
    const unconfirmed = await hlb(['remove', 'w2']);
    expect(unconfirmed.stdout + unconfirmed.stderr).toMatch(/emptyDir data[^]*default\/scratch[^]*a confirmation/);
    await kubectl(cluster, 'cp1', 'delete deployment,service scratch --cascade=foreground');
    await measured(() => changes('remove-worker.yml', '--limit', 'w2'), namesOf(standard));
    await expectReset(cluster, 'w2');
    await changesNothing('remove-worker.yml', '--limit', 'w2');
    expect(await exits(3, 'apply')).toMatch(/Delete it from the inventory[^]*--allow node\/removed=w2/);
    await refuses('--allow node/removed=w2', 'add-worker.yml');
    await expectReset(cluster, 'w2');
    // A kept lab uses w2 as a new machine.
    await cluster.ok('w2', 'rm /var/lib/hlb/removed');
  },
};

const removeControlPlane: Story = {
  playbook: 'remove-control-plane',
  drains: 'cp1',
  does: 'removes cp1',
  isLong: true,
  to: withoutFirst,
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    expect(await exits(0, 'remove cp1 --dry-run')).toContain('The checks have passed');
    await measured(() => changes('remove-control-plane.yml', '--limit', 'cp1'), namesOf(withoutFirst));
    await expectReset(cluster, 'cp1');
    await changesNothing('remove-control-plane.yml', '--limit', 'cp1');
  },
};

const addControlPlane: Story = {
  playbook: 'add-control-plane',
  does: 'joins cp1 to two control planes, and restarts neither',
  isLong: true,
  from: withoutFirst,
  run: async ({ cluster, measured }) => {
    const running = (): Promise<unknown> =>
      Promise.all(withoutFirst.control.map((host) => containersOf(cluster, host, ['etcd', 'kube-apiserver'])));
    const before = await running();
    await listHosts(cluster.lab, standard);
    await succeeds('add-control-plane.yml', '--check', '--allow', 'node/removed=cp1');
    const revoked = '/etc/kubernetes/hlb/revoked-groups';
    for (const host of withoutFirst.control) await cluster.ok(host, `echo hlb:view:earlier:0 >>${revoked}`);
    await measured(() => changes('add-control-plane.yml', '--allow', 'node/removed=cp1'));
    await cluster.ok('cp1', `grep -x hlb:view:earlier:0 ${revoked}`);
    await cluster.ok('cp1', 'test ! -e /var/lib/hlb/removed');
    expect(await running()).toEqual(before);
    await changesNothing('add-control-plane.yml');
  },
};

const replaceControlPlane: Story = {
  playbook: 'replace-control-plane',
  does: 'replaces cp1, whose machine is dead',
  to: replaced,
  isLong: true,
  run: async ({ cluster, measured }) => {
    try {
      await cluster.ok('cp1', `ip link set host0 down\n${reinstall}`);
      // Until then, Services send requests to the dead machine, and the clients would not measure the playbook.
      const noticed = async (): Promise<void> =>
        expect(await nodesOf(cluster, 'cp2')).toContainEqual(expect.objectContaining({ name: 'cp1', ready: false }));
      await vi.waitFor(noticed, { timeout: 300_000, interval: 2000 });
      await listHosts(cluster.lab, { ...standard, control: [...standard.control, 'cp4'] });
      const args = ['--limit', 'cp1', '--allow', 'host/lost=cp1'];
      await measured(() => changes('replace-control-plane.yml', ...args), namesOf(withoutFirst));
    } finally {
      // A kept lab only starts if all its hosts answer.
      await cluster.ok('cp1', 'ip link set host0 up');
    }
  },
};

/** What the story before it leaves: only test:all replaces a control plane. */
const beforeReset = selection.tier === 'all' ? replaced : standard;

const reset: Story = {
  playbook: 'reset',
  does: 'deletes the cluster; no clients run',
  from: beforeReset,
  to: 'no cluster',
  outage: 'without clients',
  run: async ({ cluster, timed }) => {
    await timed(() => changes('reset.yml'));
    for (const host of namesOf(beforeReset)) await expectReset(cluster, host);
    await cluster.ok('cp2', 'test ! -e /etc/kubernetes/enc/config.yaml && ls /var/lib/hlb/encryption-keys.before-*');
    await changesNothing('reset.yml');
  },
};

/** Each starts from the cluster that the one before it leaves. */
export const membership: readonly Story[] = [
  addWorker,
  removeWorker,
  removeControlPlane,
  addControlPlane,
  // Here it upgrades a cluster whose settings have changed, and a control plane that has joined since.
  upgrade,
  replaceControlPlane,
  reset,
];
