import { expect } from 'vitest';
import type { Cluster } from '../../rig/cluster.ts';
import { backUp, newKey, reading } from '../backups.ts';
import { namesOf } from '../final-state.ts';
import { kubectl } from '../objects.ts';
import { changes, changesNothing, hlb, killedAt, refuses } from '../operator.ts';
import { type Story, standard } from '../story.ts';
import { commandsOf, planned } from '../worst-day/advice.ts';

const playbook = 'rotate-ca.yml';
const caOf = (cluster: Cluster, host: string): Promise<string> => cluster.ok(host, 'cat /etc/kubernetes/pki/ca.crt');

export const rotateCa: Story = {
  playbook: 'rotate-ca',
  does: 'replaces the CA, and is killed in each round; then every API server refuses a copy of the old admin.conf, also after the restore of an earlier backup. The figures are of rounds 2 and 3',
  isLong: true,
  stops: standard.control,
  run: async ({ cluster, underClients, measured }) => {
    const key = await newKey();
    const backup = await backUp(key);
    const old = await caOf(cluster, 'cp1');
    await cluster.ok('cp1', 'cp /etc/kubernetes/admin.conf /root/leaked.conf');
    await cluster.ok('w1', 'sed -i.usual s#/pki/ca.crt#/pki/other.crt# /var/lib/kubelet/config.yaml');
    await refuses('/etc/kubernetes/pki/other.crt', playbook);
    await cluster.ok('w1', 'cd /var/lib/kubelet && mv config.yaml.usual config.yaml');
    await changesNothing(playbook, '--check');
    expect.soft(await hlb(['plan', playbook])).toMatchObject({ code: 0, stdout: expect.stringContaining('Round 3') });

    // Like the programs in pods, the clients read the CAs when they start, so they restart after the first round.
    await underClients(async () => {
      await killedAt({ task: 'Round 1: restart the components' }, playbook, '-e', 'keep_pods_in=kept');
      await killedAt({ task: 'Restart the workloads', afterMs: 3000 }, playbook, '-e', 'keep_pods_in=two,more');
    });
    expect(await cluster.ok('cp1', 'cat /etc/kubernetes/pki/hlb-rotation/keep_pods_in')).toMatch(/kept\ntwo more/);
    expect.soft(commandsOf(await planned())).toEqual([`hlb play ${playbook}`]);
    expect.soft((await hlb(['plan'])).stdout).toContain('lowest margin: 2');
    await refuses('Run "hlb rotate ca" first', 'add-worker.yml');
    await refuses('Run "hlb rotate ca" first', 'etcd-snapshot.yml');

    await measured(async () => {
      for (const task of ['Round 2: write the files of the control plane', 'Round 3: restart the components'])
        await killedAt({ task, afterMs: 100 }, playbook);
      await changes(playbook);
    });

    const now = await caOf(cluster, 'cp1');
    expect([now.match(/BEGIN/g), now === old]).toEqual([['BEGIN'], false]);
    for (const host of namesOf(standard)) {
      expect(await caOf(cluster, host), host).toBe(now);
      await cluster.ok(host, '[ ! -e /etc/kubernetes/pki/hlb-rotation ]');
    }
    await changes('etcd-restore.yml', ...reading(backup, key));
    const accepted = `--namespace=kube-system get configmap extension-apiserver-authentication --output=jsonpath={.data.client-ca-file}`;
    expect(await kubectl(cluster, 'cp1', accepted)).toBe(now);
    for (const host of standard.control) {
      const leaked = `kubectl --kubeconfig=/root/leaked.conf --insecure-skip-tls-verify --server=https://${cluster.address(host)}:6443`;
      expect(await cluster.run('cp1', `${leaked} get nodes`), host).toMatchObject({
        code: 1,
        stderr: expect.stringContaining('must be logged in'),
      });
    }
  },
};
