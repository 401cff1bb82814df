import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { type Cluster, until } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { backUp, newKey } from './backups.ts';
import { expectCluster, namesOf } from './final-state.ts';
import { labWith } from './new-cluster.ts';
import { kubectl } from './objects.ts';
import { exits, hasProject, labName, log, logFile, set } from './operator.ts';
import { cutPower, etcdFolder, powerCut, powerOn } from './power.ts';
import { standard, versions } from './story.ts';
import { commandsOf, linesOf, planned, status } from './worst-day/advice.ts';

// Recovers one real cluster after power cuts. Its etcd image is that of the older version, which has no etcdutl.
// With --keep, the lab of an earlier run is used, and stays.
const keeps = process.env['HLB_KEEP_LAB'] !== undefined;
process.stderr.write(`hlb's output: ${logFile}\n`);

const allHosts = namesOf(standard);
const isReady = /4 of 4 nodes and 3 API servers are ready/;

/** Saves a complete backup that `hlb restore` can open without further options. */
async function backUpNow(): Promise<string> {
  const key = await newKey();
  set({ backup_identity: key.file });
  return backUp(key);
}

async function revisionOf(cluster: Cluster, host: string): Promise<number> {
  const { stdout } = await cluster.etcdctl(host, 'endpoint status --write-out=fields');
  return Number(/"Revision" : (\d+)/.exec(stdout)?.[1]);
}

/**
 * Creates a ConfigMap, and returns a function that lists it through each API server. A member saves that a write was
 * acknowledged only with the next one, so a second write follows.
 */
async function mark(cluster: Cluster): Promise<() => Promise<readonly boolean[]>> {
  const name = `mark-${Date.now()}`;
  await kubectl(cluster, 'cp1', `create configmap ${name}`);
  const has = async (host: string): Promise<boolean> => {
    const words = `--server=https://${cluster.address(host)}:6443 get configmap ${name} --ignore-not-found`;
    return (await kubectl(cluster, host, words)) !== '';
  };
  const list = () => Promise.all(standard.control.map(has));
  await kubectl(cluster, 'cp1', `label configmap ${name} saved=true`);
  expect(await list()).toEqual([true, true, true]);
  return list;
}

/**
 * Types the first command that `hlb plan` prints, until nothing is pending. Expects exactly these commands, prints how long
 * they take, and returns their output.
 */
async function followAdvice(wanted: readonly RegExp[]): Promise<string> {
  let [printed, seconds] = ['', 0];
  for (const pattern of wanted) {
    const command = commandsOf(await planned()).find((one) => one !== null) ?? '';
    expect(command, 'the advice').toMatch(pattern);
    const began = Date.now();
    printed += await exits(0, command.replace(/^hlb /, ''));
    seconds += Math.round((Date.now() - began) / 1000);
    process.stdout.write(`${seconds} s after ${command}\n`);
  }
  expect(linesOf(await planned()), 'what is left').toEqual([]);
  return printed;
}

/** A client that resumes its watch at a revision that etcd has not reached misses the new Service. */
async function expectCurrentDns(cluster: Cluster): Promise<void> {
  const name = `later-${Date.now()}`;
  await kubectl(cluster, 'cp1', `create service clusterip ${name} --tcp=80`);
  const servers = 'get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={.items[*].status.podIP}';
  const addresses = (await kubectl(cluster, 'cp1', servers)).split(' ');
  await kubectl(cluster, 'cp1', `run ${name} --image=busybox:1.37 --command -- sleep 600`);
  for (const address of addresses) {
    const lookUp = `exec ${name} -- nslookup -type=a ${name}.default.svc.cluster.local ${address}`;
    await vi.waitFor(() => kubectl(cluster, 'cp1', lookUp), { timeout: 60_000, interval: 2000 });
  }
  await kubectl(cluster, 'cp1', `delete service,pod ${name} --grace-period=1`);
}

const asCreator = (address: string): string => `systemctl stop kubelet
sed -i '/--initial-cluster-state/d; s|--initial-cluster=.*|--initial-cluster=cp1=https://${address}:2380|' /etc/kubernetes/manifests/etcd.yaml`;

const cases: Readonly<Record<string, (cluster: Cluster) => Promise<void>>> = {
  'restores a backup after all databases are damaged': async (cluster) => {
    const hasMark = await mark(cluster);
    await backUpNow();
    const before = await revisionOf(cluster, 'cp1');
    await powerCut(cluster, allHosts, standard.control);
    const printed = await followAdvice([/restore/]);
    expect(printed).toMatch(isReady);
    expect(await hasMark()).toEqual([true, true, true]);
    expect(await revisionOf(cluster, 'cp1')).toBeGreaterThan(before);
    const kept = /\/var\/lib\/etcd\.before-\d+ \(\d+ MiB\)/;
    expect(printed).toMatch(kept);
    expect(await exits(0, 'status')).toMatch(new RegExp(`cp2: .*${kept.source}`));
  },

  'recovers the quorum after two databases are damaged': async (cluster) => {
    const hasMark = await mark(cluster);
    await powerCut(cluster, allHosts, ['cp1', 'cp2']);
    const printed = await followAdvice([/recover-quorum/, /add-control-plane|hlb apply/]);
    expect(printed).toMatch(/2 of 2 nodes and 1 API server are ready/);
    expect(await hasMark()).toEqual([true, true, true]);
  },

  'touches no other host until the survivor is secured': async (cluster) => {
    await powerCut(cluster, standard.control, ['cp1', 'cp2']);
    // A folder in the place of the snapshot makes the survivor fail, which must leave the others as they are.
    await cluster.ok('cp3', 'mkdir -p /var/lib/hlb/etcd-recovery.db.part');
    await exits(2, 'play recover-quorum.yml');
    for (const host of ['cp1', 'cp2'])
      await cluster.ok(host, 'ls /etc/kubernetes/manifests/etcd.yaml /var/lib/etcd/member');
    await cluster.ok('cp3', 'rm -r /var/lib/hlb/etcd-recovery.db.part');
    await exits(0, 'restore');
    await exits(0, 'play add-control-plane.yml');
  },

  'keeps the revision and the pending rotation when an old backup is restored twice': async (cluster) => {
    const backup = await backUpNow();
    await exits(0, 'play rotate-encryption-key.yml -e rotate_after=0');
    for (const isReadable of [true, false]) {
      const before = await revisionOf(cluster, 'cp1');
      // The worker keeps running, and with it clients that have seen the revision.
      if (!isReadable) await powerCut(cluster, standard.control, standard.control);
      expect(await exits(0, `restore ${backup}`)).toMatch(isReady);
      for (const host of standard.control) expect(await revisionOf(cluster, host), host).toBeGreaterThan(before);
      expect(linesOf(await planned())).toContainEqual(
        expect.stringMatching(/the rotation to the key .* is unfinished/),
      );
    }
    await expectCurrentDns(cluster);
    expect(commandsOf(await planned())).toEqual(['hlb play rotate-encryption-key.yml']);
    await exits(0, 'play rotate-encryption-key.yml');
  },

  'restores a backup onto members that have started empty, and ends later pods': async (cluster) => {
    const hasMark = await mark(cluster);
    const backup = await backUpNow();
    const onWorker = `--overrides='{"spec": {"nodeName": "w1"}}'`;
    await kubectl(cluster, 'cp1', `run late --image=busybox:1.37 ${onWorker} --command -- sleep 86399`);
    const runs = async (): Promise<boolean> => (await cluster.run('w1', 'pgrep -xf "sleep 86399"')).code === 0;
    await until('the late pod to run', 60_000, runs);
    const before = await revisionOf(cluster, 'cp1');
    // Only the creator of a cluster starts without data and peers, and cp1 may have joined again since.
    await cluster.ok('cp1', asCreator(cluster.address('cp1')));
    await cutPower(cluster, standard.control);
    for (const folder of standard.control.map((host) => etcdFolder(cluster, host)))
      renameSync(join(folder, 'member'), join(folder, `member.${Date.now()}`));
    await powerOn(cluster);
    await until('an empty API', 180_000, async () => (await cluster.kubectl('get --raw /livez')).code === 0);
    await exits(0, `restore ${backup}`);
    expect(await hasMark()).toEqual([true, true, true]);
    expect(await revisionOf(cluster, 'cp1')).toBeGreaterThan(before);
    await until('the late pod to end', 60_000, async () => !(await runs()));
  },

  'repairs the manifests of all API servers, whose kubelets have never reached one': async (cluster) => {
    const broken = String.raw`systemctl stop kubelet
sed -i 's/- kube-apiserver$/&\n    - --no-such-flag/' /etc/kubernetes/manifests/kube-apiserver.yaml`;
    await Promise.all(standard.control.map((host) => cluster.ok(host, broken)));
    await powerCut(cluster, allHosts);
    const rejections = async () => linesOf(await planned()).filter((line) => line.includes('no-such-flag'));
    await vi.waitFor(async () => expect(await rejections()).toHaveLength(3), { timeout: 120_000 });
    await exits(0, 'play repair-nodes.yml');
  },

  'restarts API servers that hang, whose kubelets have never reached one': async (cluster) => {
    await Promise.all(standard.control.map((host) => cluster.ok(host, 'kill -STOP $(pgrep -x kube-apiserver)')));
    await Promise.all(allHosts.map((host) => cluster.ok(host, 'systemctl restart kubelet')));
    expect(await followAdvice([/restart-control-plane.yml$/])).toContain('all control planes restart at once');
  },
};

describe('hlb after a power cut:', skipFor(noKubernetesReason()), () => {
  const { lab, newCluster } = labWith([standard]);
  let made: Promise<Cluster> | undefined;

  afterAll(async () => {
    if (!keeps) await labGone(labName);
  });

  for (const [name, run] of selected(Object.entries(cases), ([one]) => one)) {
    it(`it ${name}`, { meta: { part: name } }, async () => {
      made ??= keeps && hasProject() ? lab(false) : newCluster(standard, versions.older);
      const cluster = await made;
      log(`=== ${name}`);
      await run(cluster);
      expect(await status()).toEqual({ works: true, broken: [] });
      await expectCluster(cluster, standard);
    });
  }
});
