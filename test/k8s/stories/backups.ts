import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { revokedGroupsFile } from '../../../src/cluster/certificates/access.ts';
import { namespace } from '../../clients/workload.ts';
import { type Cluster, reinstall } from '../../rig/cluster.ts';
import type { Hosts } from '../../rig/inventory-of.ts';
import { altered, backUp, newKey, reading } from '../backups.ts';
import { expectEtcd } from '../final-state.ts';
import { kubectl, nodesOf } from '../objects.ts';
import { changes, changesNothing, hlb, killedAt, listHosts, projectFolder, refuses, succeeds } from '../operator.ts';
import { powerCut } from '../power.ts';
import { type Story, standard } from '../story.ts';
import { commandsOf, expectCauses, planned } from '../worst-day/advice.ts';

/** cp4 has a name and an address that the backup does not know. */
const rebuilt: Hosts = { ...standard, control: ['cp4', 'cp2', 'cp3'] };

async function workloadOn(cluster: Cluster, host: string): Promise<readonly string[]> {
  const ids = await cluster.ok(host, `crictl ps -q --label io.kubernetes.pod.namespace=${namespace}`);
  return ids.split('\n').filter(Boolean).toSorted();
}

const verifyBackup: Story = {
  playbook: 'verify-backup',
  isLong: true,
  isCheckedLater: true,
  does: 'counts the objects of the newest backup in a scratch etcd, and refuses one whose snapshot has a wrong hash',
  run: async ({ cluster, measured }) => {
    const key = await newKey();
    const accounts = (await kubectl(cluster, 'cp1', 'get serviceaccounts -A -o name')).trim().split('\n').length;
    const backup = await backUp(key);
    await kubectl(cluster, 'cp1', 'create serviceaccount later');
    await measured(async () => {
      const { text } = await succeeds('verify-backup.yml', '-e', `identity=${key.file}`);
      for (const count of ['4 nodes', `${accounts} serviceaccounts`]) expect(text).toContain(` ${count}`);
    });
    await kubectl(cluster, 'cp1', 'delete serviceaccount later');
    const wrong =
      'truncate -s -32 etcd.db; printf %032d 0 >>etcd.db; sed -i /etcd.db/d SHA256SUMS; sha256sum ./etcd.db >>SHA256SUMS';
    await refuses('sha256', 'verify-backup.yml', ...reading(await altered(backup, key, wrong), key));
    await cluster.ok('cp1', 'test ! -e /var/lib/hlb/backup && ! ctr -n k8s.io containers ls -q | grep hlb-');
  },
};

const scheduleBackups: Story = {
  playbook: 'schedule-backups',
  isCheckedLater: true,
  does: 'sets the timers, which keep two backups and ship them; then replaces an overdue backup, and removes the timers',
  isLong: true,
  run: async ({ cluster, measured }) => {
    const playbook = 'schedule-backups.yml';
    const key = await newKey();
    const hook = 'password=open-sesame; test ! -e /root/no-shipping; cp "$1" /root/shipped.age';
    const settings = { backup_hours: 6, backups_kept: 2, backup_recipients: [key.recipient], backup_hook: hook };
    const args = ['-e', JSON.stringify(settings)];
    const due = async (): Promise<string> => (await hlb(['plan', ...args])).stdout;
    try {
      expect(await due()).toContain('its timer for backups is missing');
      await measured(async () =>
        expect((await changes(playbook, '--diff', ...args)).text).not.toContain('open-sesame'),
      );
      await changesNothing(playbook, ...args);
      expect((await hlb(['status', ...args])).stdout).toMatch(/^backup +\d+ min old: \S+ on cp3$/m);
      expect(await cluster.ok('cp1', 'systemctl list-timers hlb-backup.timer')).toMatch(
        /hlb-backup.timer +hlb-backup.service/,
      );

      const foreign = ['2020', '2099']
        .map((year) => `/var/backups/hlb/scheduled-${year}0101T000000Z-cp9.tar.gz.age`)
        .join(' ');
      await cluster.ok('cp1', `touch ${foreign}`);
      await cluster.ok('cp1', 'systemctl start hlb-backup && sleep 1 && systemctl start hlb-backup');
      expect(await cluster.ok('cp1', `rm ${foreign} && ls /var/backups/hlb | wc -l`)).toBe('2\n');
      const shipped = join(projectFolder, 'shipped.tar.gz.age');
      writeFileSync(shipped, Buffer.from(await cluster.ok('cp1', 'base64 /root/shipped.age'), 'base64'));
      await succeeds('verify-backup.yml', ...reading(shipped, key));

      await cluster.ok(
        'cp1',
        `touch /root/no-shipping; sed -i "1s/^[0-9]*/$(date -d '9 hours ago' +%s)/" /etc/hlb-backup/last-good`,
      );
      await refuses('The backup or its hook has failed', playbook, ...args);
      expect(await due()).toMatch(/cp1.*its backup is overdue: the last good one is 9 h old/);
      await cluster.ok('cp1', 'rm /root/no-shipping; test ! -e /var/lib/hlb/scheduled-backup');
      await changes(playbook, ...args);
      expect(await due()).toBe('No pending changes.\n');
      expect((await succeeds('due.yml', ...args)).text).toContain('only one key opens the backups');
    } finally {
      await succeeds(playbook, '-e', 'backup_hours=0');
    }
    await cluster.ok(
      'cp1',
      '! systemctl is-active hlb-backup.timer && test ! -e /etc/hlb-backup && ls /var/backups/hlb/*',
    );
  },
};

const restoreCluster: Story = {
  playbook: 'restore-cluster',
  does: 'refuses a living cluster and bad backups; after all control planes are wiped, restores onto cp4, which has another address, is killed in each phase, and loses the power once; then cp1 replaces cp4. The API is down meanwhile, and no clients run',
  via: rebuilt,
  isLong: true,
  outage: 'without clients',
  run: async ({ cluster, timed }) => {
    const playbook = 'restore-cluster.yml';
    const secret = `before-${Date.now()}`;
    await kubectl(cluster, 'cp1', `create secret generic ${secret} --from-literal=word=kept`);
    const stored = await cluster.etcdctl('cp1', `get /registry/secrets/default/${secret}`);
    expect(stored.stdout).toContain('k8s:enc:');
    for (const name of ['remains', 'departs'])
      expect((await hlb(['kubeconfig', '--name', name, '-o', `${name}.conf`])).code).toBe(0);
    const key = await newKey();
    const backup = await backUp(key);
    expect((await hlb(['kubeconfig', '--revoke', 'departs'])).code).toBe(0);
    const args = ['-e', `backup_identity=${key.file}`];
    const refusesAltered = async (text: string, script: string): Promise<unknown> =>
      refuses(text, playbook, ...args, '-e', `snapshot=${await altered(backup, key, script)}`);
    const expectAdvice = async (): Promise<void> =>
      expect.soft(commandsOf(await planned())).toEqual([`hlb play ${playbook}`]);
    await refuses('Expected control planes without a cluster', playbook, ...args);

    const workload = await workloadOn(cluster, 'w1');
    expect(workload).not.toEqual([]);
    await Promise.all(standard.control.map((host) => cluster.ok(host, `${reinstall}\nip link delete cni0 || true`)));
    await listHosts(cluster.lab, rebuilt);
    await expectCauses(rebuilt.control.map((host) => new RegExp(`^${host}: all control planes are lost`)));
    await refusesAltered('is damaged', 'echo >>etcd.db');
    await refusesAltered('it is forged', 'echo junk >files/etc/kubernetes/pki/ca.key; sed -i /ca.key/d SHA256SUMS');
    await cluster.ok('cp4', 'test ! -e /etc/kubernetes/hlb/restoring.json -a ! -e /var/lib/hlb/backup');

    await timed(async () => {
      await killedAt({ task: 'Restore the data of etcd' }, playbook, ...args);
      await powerCut(cluster, rebuilt.control);
      await refusesAltered('has begun with another backup', 'sed -i 1p SHA256SUMS');
      await killedAt({ task: 'Create the cluster', afterMs: 3000 }, playbook, ...args);
      await expectAdvice();
      await killedAt({ task: 'Delete the Nodes of control planes' }, playbook, ...args);
      await killedAt({ task: 'Join the cluster', afterMs: 12_000 }, playbook, ...args);
      await expectAdvice();
      await changes(playbook, ...args);
    });
    await expectEtcd(cluster, rebuilt);
    expect((await nodesOf(cluster, 'cp4')).map(({ name }) => name)).toEqual(['cp2', 'cp3', 'cp4', 'w1']);
    for (const host of rebuilt.control) {
      const words = `--server=https://${cluster.address(host)}:6443 get secret ${secret} --output=jsonpath={.data.word}`;
      expect(atob(await kubectl(cluster, host, words)), host).toBe('kept');
    }
    expect(await workloadOn(cluster, 'w1')).toEqual(expect.arrayContaining([...workload]));
    const bindings = 'get clusterrolebindings hlb:admin:remains hlb:admin:departs --ignore-not-found -o name';
    expect(await kubectl(cluster, 'cp4', bindings)).toMatch(/^\S+:remains\n$/);
    for (const host of rebuilt.control) await cluster.ok(host, `grep -q departs ${revokedGroupsFile}`);

    await listHosts(cluster.lab, { ...standard, control: [...standard.control, 'cp4'] });
    await changes('replace-control-plane.yml', '--limit', 'cp4');
    // Later stories use cp4 as a new machine.
    await cluster.ok('cp4', 'rm /var/lib/hlb/removed');
  },
};

export const backups: readonly Story[] = [verifyBackup, scheduleBackups, restoreCluster];
