import { expect, vi } from 'vitest';
import type { Cluster } from '../../rig/cluster.ts';
import { savedBy } from '../backups.ts';
import { expectEtcd } from '../final-state.ts';
import { kubectl, nodesOf } from '../objects.ts';
import { changes, killedAt, refuses, succeeds } from '../operator.ts';
import { cutPower, powerOn } from '../power.ts';
import { type Story, standard } from '../story.ts';
import { commandsOf, expectCauses, planned } from '../worst-day/advice.ts';

const each = (cluster: Cluster, hosts: readonly string[], script: string): Promise<unknown> =>
  Promise.all(hosts.map((host) => cluster.ok(host, script)));

export const recoverQuorum: Story = {
  playbook: 'recover-quorum',
  does: 'rebuilds etcd on cp3 after cp1 and cp2 have lost their power, and is killed in each phase; then resets the two, which have come back as a second cluster. The API is down meanwhile',
  isLong: true,
  outage: { keeps: 'acknowledged writes' },
  run: async ({ cluster, underClients, timed }) => {
    const [playbook, dead] = ['recover-quorum.yml', ['cp1', 'cp2']];
    const args = ['--allow', 'host/lost=cp1,cp2'];
    const last = `last-${Date.now()}`;
    const recover = async (): Promise<void> => {
      await kubectl(cluster, 'cp1', `create configmap ${last}`);
      await cutPower(cluster, dead);
      // The clients on cp3 must go on, so only its kubelet starts without an API server.
      await cluster.ok('cp3', 'systemctl restart kubelet');
      const work = await expectCauses([/^cp1: it cannot be/, /^cp2: it cannot be/, /^cp3: etcd has lost its quorum/]);
      expect.soft(commandsOf(work)).toContain(`hlb play ${playbook} --allow host/lost=cp1,cp2`);
      expect(await savedBy(() => succeeds('etcd-snapshot.yml'))).toHaveLength(1);
      await refuses('--allow host/lost=cp1,cp2', playbook);
      await timed(async () => {
        for (const task of [
          'Stop the control plane of the survivor',
          'Save a snapshot of its data',
          'Restore the snapshot as a new etcd',
          'Start the control plane of the survivor',
          'Delete the Nodes of control planes',
        ])
          await killedAt({ task }, playbook, ...args);
        // The API works again, so only the record tells the open recovery from two dead control planes.
        expect.soft(commandsOf(await planned())).toEqual([`hlb play ${playbook} --allow host/lost=cp1,cp2`]);
        await changes(playbook, ...args);
      });
    };
    try {
      await underClients(recover, ['cp3', 'w1']);
    } finally {
      await powerOn(cluster);
    }
    await expectEtcd(cluster, { ...standard, control: ['cp3'] });
    expect((await nodesOf(cluster, 'cp3')).map(({ name }) => name)).toEqual(['cp3', 'w1']);
    await kubectl(cluster, 'cp3', `get configmap ${last}`);

    const isSecondCluster = async (): Promise<void> =>
      expect(await cluster.etcdctl('cp1', 'endpoint health')).toMatchObject({ code: 0 });
    await vi.waitFor(isSecondCluster, { timeout: 180_000, interval: 2000 });
    expect((await cluster.ok('w1', 'curl -sf -m5 http://127.0.0.1:16444/hlb-servers')).match(/\bcp\d\b/g)).toEqual([
      'cp3',
    ]);
    await refuses('-e survivor=cp3', playbook, ...args);
    await killedAt({ task: 'Stop the other control planes' }, playbook, '-e', 'survivor=cp3', ...args);
    await changes(playbook, '-e', 'survivor=cp3', ...args);
    await each(cluster, standard.control, 'ls /var/lib/etcd.before-*/member/snap/db');
    await changes('add-control-plane.yml');
    await kubectl(cluster, 'cp1', `delete configmap ${last}`);
  },
};
