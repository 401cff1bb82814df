import { appendFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { z } from 'zod';
import { deployWorkload } from '../../clients/workload.ts';
import { standaloneDropIn } from '../../../src/modules/contract/kubernetes.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { selection } from '../../rig/selection.ts';
import type { Recap } from '../../rig/shipped.ts';
import { altered, backUp, type Key, newKey, reading, savedBy } from '../backups.ts';
import { expectDnsSpread, namesOf } from '../final-state.ts';
import { leaderElection } from '../losses.ts';
import { containersOf, kubectl, releaseOf } from '../objects.ts';
import {
  changes,
  changesNothing,
  hlb,
  inventory,
  io,
  killedAt,
  listHosts,
  refuses,
  set,
  snapshotFolder,
  succeeds,
} from '../operator.ts';
import { powerCut } from '../power.ts';
import { type Story, standard, versions } from '../story.ts';
import { restartOf, reversible } from './reversible.ts';

/** The fewest live API servers that the guards have seen behind the balancer of any node. */
const lowestMargin = ({ text }: Recap): number => Number(/Lowest margin: (\d+)/.exec(text)?.[1]);

const crictlEndpoints = (socket: string): string =>
  `runtime-endpoint: unix://${socket}\nimage-endpoint: unix://${socket}\n`;

/** The settings of https://kubernetes.io/docs/tasks/debug/debug-cluster/crictl/, and those of a runtime that is gone. */
const crictlFiles = {
  cp1: `${crictlEndpoints('/var/run/containerd/containerd.sock')}timeout: 10\ndebug: true\n`,
  cp2: crictlEndpoints('/var/run/dockershim.sock'),
};

async function expectSafeDefaults(cluster: Cluster): Promise<void> {
  const denyAll = {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'deny-all' },
    spec: { podSelector: {} },
  };
  const create = `echo '${JSON.stringify(denyAll)}' | kubectl --kubeconfig=/etc/kubernetes/admin.conf create -f - 2>&1`;
  expect(await cluster.run('cp1', create)).toMatchObject({
    code: 1,
    stdout: expect.stringMatching(/"network_plugin".*accept_unenforced_policies/),
  });
  const cpus = await kubectl(cluster, 'cp1', "get nodes -o 'jsonpath={.items[*].status.allocatable.cpu}'");
  expect(cpus.split(' ')).toEqual(namesOf(standard).map(() => expect.stringMatching(/^\d*850m$/)));
}

const bootstrap: Story = {
  playbook: 'bootstrap',
  does: 'makes a cluster of new hosts, with settings for all six components, an audit policy and a patch; the clients run during a second run, which changes nothing',
  from: 'new hosts',
  run: async ({ cluster, timed, underClients }) => {
    for (const [host, text] of Object.entries(crictlFiles)) await cluster.write(host, '/etc/crictl.yaml', text);
    await timed(() => changes('bootstrap.yml'));
    await expectDnsSpread(cluster);
    // The checks of the stories call crictl as an operator does.
    for (const host of Object.keys(crictlFiles)) await cluster.ok(host, 'rm /etc/crictl.yaml');
    await deployWorkload(cluster.lab, io);
    await expectSafeDefaults(cluster);
    await underClients(() => changesNothing('bootstrap.yml'));
    if (selection.tier === 'all') await succeeds('bootstrap.yml', '--check', '--exit-code');
    for (const host of namesOf(standard)) await cluster.ok(host, `test ! -e ${standaloneDropIn}`);
  },
};

const updateBackends: Story = {
  playbook: 'update-backends',
  isCheckedLater: true,
  does: 'takes cp1 out of every balancer, and puts it back in a second run',
  isLong: true,
  run: async ({ cluster, measured }) => {
    const expectServers = async (names: readonly string[]): Promise<void> => {
      for (const host of [...standard.control, ...standard.workers]) {
        const listed = async (): Promise<void> => {
          const servers = await cluster.ok(host, 'curl -sf -m5 http://127.0.0.1:16444/hlb-servers');
          expect(servers.match(/\bcp\d\b/g)?.toSorted(), host).toEqual(names);
        };
        await vi.waitFor(listed, { timeout: 60_000, interval: 1000 });
      }
    };
    await measured(async () => {
      appendFileSync(inventory, '\nretiring: {hosts: {cp1: null}}\n');
      expect(lowestMargin(await changes('update-backends.yml'))).toBeGreaterThan(0);
      await expectServers(['cp2', 'cp3']);
      await listHosts(cluster.lab, standard);
      expect(lowestMargin(await changes('update-backends.yml'))).toBeGreaterThan(0);
    });
    await expectServers(standard.control);
    await changesNothing('update-backends.yml');
  },
};

/** Gives the scheduler of cp1 a flag that the inventory lacks, and expects that the upgrade changes nothing. */
async function expectHandEditStopsUpgrade(cluster: Cluster): Promise<void> {
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const state = (): Promise<readonly string[]> =>
    Promise.all(
      namesOf(standard).map((host) =>
        cluster.ok(host, 'kubeadm version; find /etc/kubernetes -type f | sort | xargs cksum'),
      ),
    );
  // kubelet would run a temporary file of "sed -i" in its folder.
  await cluster.ok(
    'cp1',
    `cp ${manifest} /root/former.yaml && sed '/--leader-elect=/a\\    - --kube-api-qps=60' ${manifest} >/root/edited.yaml && cp /root/edited.yaml ${manifest}`,
  );
  try {
    const before = await state();
    const saved = await savedBy(async () => {
      const { code, stdout, stderr } = await hlb(['upgrade', versions.newer, '--yes']);
      expect(code, stdout + stderr).toBe(3);
      expect(stdout + stderr).toContain('kube-scheduler --kube-api-qps was set to 60 by hand');
      expect(stdout + stderr).toContain('extraArgs: {kube-api-qps: "60"}');
    });
    expect({ saved, hosts: await state() }).toEqual({ saved: [], hosts: before });
  } finally {
    await cluster.ok('cp1', `cp /root/former.yaml ${manifest}`);
  }
}

export const upgrade: Story = {
  playbook: 'upgrade',
  planned: ['-e', `kubernetes_version=${versions.newer}`],
  drains: 'w1',
  does: 'is refused while a manifest has a flag that was added by hand, then upgrades all nodes to the next minor version, with a kill on cp2',
  isLong: true,
  upgrades: true,
  stops: standard.control,
  tolerates: leaderElection,
  run: async ({ cluster, measured }) => {
    await expectHandEditStopsUpgrade(cluster);
    // As after a join that was killed.
    await cluster.ok('cp2', 'rm -rf /etc/kubernetes/hlb/applied');
    await measured(async () => {
      const saved = await savedBy(async () => {
        await killedAt(restartOf('cp2'), 'upgrade.yml', '-e', `kubernetes_version=${versions.newer}`);
        const ran = await changes('upgrade.yml', '-e', `kubernetes_version=${versions.newer}`);
        expect(ran.text).toContain('Save the -e value of kubernetes_version');
        set({ kubernetes_version: versions.newer });
        expect(lowestMargin(ran)).toBeGreaterThan(0);
      });
      expect(saved).not.toEqual([]);
    });
    for (const host of standard.control) {
      const answer = await kubectl(cluster, host, `--server=https://${cluster.address(host)}:6443 get --raw=/version`);
      const { gitVersion } = z.object({ gitVersion: z.string() }).parse(JSON.parse(answer));
      expect(releaseOf(gitVersion), `the API server of ${host}`).toBe(versions.newer);
    }
  },
};

const snapshot: Story = {
  playbook: 'etcd-snapshot',
  isCheckedLater: true,
  does: 'saves an encrypted backup on a controller without sudo',
  run: async ({ cluster, measured }) => {
    const save = async () => expect((await changes('etcd-snapshot.yml')).text).toContain('has opened it');
    const saved = await savedBy(() => measured(save));
    expect(saved.map((name) => statSync(join(snapshotFolder, name)).mode & 0o777)).toEqual([0o600]);
    for (const host of standard.control)
      expect(await cluster.run(host, 'test -e /var/lib/hlb/snapshot'), host).toMatchObject({ code: 1 });
  },
};

async function expectBadBackupsStopNothing(cluster: Cluster, backup: string, key: Key): Promise<void> {
  const running = (): Promise<unknown> => containersOf(cluster, 'cp1', ['etcd', 'kube-apiserver']);
  const before = await running();
  const isRefused = (reason: string, path: string) => refuses(reason, 'etcd-restore.yml', ...reading(path, key));
  const pki = 'files/etc/kubernetes/pki';
  await isRefused(`is incomplete: it lacks ${pki}/sa.key`, await altered(backup, key, `rm ${pki}/sa.key`));
  const otherKey = `cp ${pki}/etcd/ca.key ${pki}; find . -type f ! -name SHA256SUMS -exec sha256sum {} + >SHA256SUMS`;
  const copy = await altered(backup, key, otherKey);
  await isRefused('it is forged', copy);
  truncateSync(copy, statSync(copy).size - 1);
  await isRefused('it is damaged or cut off', copy);
  expect(await running()).toEqual(before);
  for (const host of standard.control) await cluster.ok(host, 'test ! -e /var/lib/hlb/backup');
}

const restore: Story = {
  playbook: 'etcd-restore',
  isLong: true,
  does: 'refuses an incomplete, a forged and a damaged backup, then restores all members and the encryption keys from a good one, and again after a power cut has damaged all databases; the API stops meanwhile, and later writes are discarded',
  outage: { keeps: 'the workload' },
  run: async ({ cluster, measured }) => {
    await kubectl(cluster, 'cp1', 'delete configmap before after --ignore-not-found');
    await kubectl(cluster, 'cp1', 'create configmap before');
    for (const name of ['stays', 'leaves'])
      expect((await hlb(['kubeconfig', '--name', name, '-o', `${name}.conf`])).code).toBe(0);
    const key = await newKey();
    const backup = await backUp(key);
    expect((await hlb(['kubeconfig', '--revoke', 'leaves'])).code).toBe(0);
    await expectBadBackupsStopNothing(cluster, backup, key);
    const keys = '/etc/kubernetes/enc/config.yaml';
    await cluster.ok('cp1', `echo '# later' >>${keys}`);
    await kubectl(cluster, 'cp1', 'delete configmap before');
    await kubectl(cluster, 'cp1', 'create configmap after');
    await measured(() => changes('etcd-restore.yml', ...reading(backup, key)));
    await cluster.ok('cp1', `! grep '# later' ${keys} && grep '# later' /var/lib/etcd.before-*/keys.yaml`);
    for (const host of standard.control) {
      const words = `--server=https://${cluster.address(host)}:6443 get configmap before after --ignore-not-found -o name`;
      expect(await kubectl(cluster, host, words), host).toBe('configmap/before\n');
    }
    await powerCut(cluster, standard.control, standard.control);
    await changes('etcd-restore.yml', ...reading(backup, key));
    await kubectl(cluster, 'cp1', 'get configmap before');
    const bindings =
      'get clusterrolebindings hlb:admin:stays hlb:admin:leaves --ignore-not-found -o jsonpath={..metadata.name}';
    expect(await kubectl(cluster, 'cp1', bindings)).toBe('hlb:admin:stays');
  },
};

/** The life of a cluster in short. */
export const essentials: readonly Story[] = [bootstrap, updateBackends, reversible, upgrade, snapshot, restore];
