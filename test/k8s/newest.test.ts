import { writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, describe, expect, it, type TestContext, vi } from 'vitest';
import { stringify } from 'yaml';
import { defaultRelease } from '../../src/cluster/containerd/release.ts';
import { isOlder, minorOf, versionOfNewClusters } from '../../src/cluster/model/versions.ts';
import { measure } from '../clients/cluster.ts';
import { deployWorkload, namespace } from '../clients/workload.ts';
import { versionIn } from '../../src/lab/kubernetes/given-folder.ts';
import { type Cluster, clusterOn } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { expectEtcd, expectNodes, expectPods } from './final-state.ts';
import { expectNoLoss, figuresOf, leaderElection, linesOf } from './losses.ts';
import { kubectl, nodesOf, podsOf } from './objects.ts';
import { exits, hasProject, io, labName, listHosts, log, makeProject, projectFolder, settings } from './operator.ts';
import { expectSettings, writeSettings } from './settings.ts';
import { standard } from './story.ts';

// Proves what "hlb init" writes: its Kubernetes, its containerd and a real crictl. No package source has these programs, so
// HLB_K8S_DIRS names two folders for "hlb lab up --k8s-dir": the minor version before the one to prove, and that one.

const folders = process.env['HLB_K8S_DIRS']?.split(delimiter) ?? [];
const noFolders = folders.length === 2 ? undefined : 'it needs HLB_K8S_DIRS=OLDER:NEWER, two folders for --k8s-dir';
const keeps = process.env['HLB_KEEP_LAB'] !== undefined;
const controlPlanes: Hosts = { ...standard, workers: [] };

let cluster: Cluster;

const lab = async (k8sDirs: readonly string[], fresh: boolean): Promise<Cluster> =>
  clusterOn(await labFor(labName, { shape: { controlPlanes: 3, workers: 1 }, k8sDirs, fresh }));

const k = (words: string): Promise<string> => kubectl(cluster, 'cp1', words);

/** Creates a cluster of the first folder's version, in a project that adds only the lab's variables to those of "hlb init". */
async function create(k8sDirs: readonly string[], hosts: Hosts): Promise<void> {
  const kubernetes_version = await versionIn(k8sDirs[0] ?? '');
  cluster = await lab(k8sDirs, true);
  makeProject(cluster.lab, kubernetes_version);
  writeFileSync(join(projectFolder, 'group_vars/all/settings.yml'), stringify({ kubernetes_version }));
  await listHosts(cluster.lab, hosts);
  await exits(0, 'apply');
  await deployWorkload(cluster.lab, io);
}

async function ensureCluster(): Promise<void> {
  if (cluster !== undefined) return;
  if (keeps && hasProject()) cluster = await lab(folders.slice(1), false);
  else await create(folders.slice(1), controlPlanes);
}

async function expectWorking(): Promise<void> {
  const nodes = await nodesOf(cluster, 'cp1');
  const hosts = nodes.some(({ name }) => name === 'w1') ? standard : controlPlanes;
  for (const check of [expectNodes, expectEtcd, expectPods])
    await vi.waitFor(() => check(cluster, hosts), { timeout: 120_000, interval: 2000 });
  const probe = (await podsOf(cluster, 'cp1')).find((pod) => pod.namespace === namespace && pod.owner === 'DaemonSet');
  await k(`logs --namespace=${namespace} ${probe?.name}`);
  expect(new Set(nodes.map(({ runtime }) => runtime))).toEqual(new Set([`containerd://${defaultRelease}`]));
  expect(await cluster.ok('cp1', 'head -c 4 /usr/bin/crictl'), 'crictl is no script').toBe('\x7fELF');
  expect(await exits(0, 'plan')).toContain('No pending changes');
}

async function losingNothing({ task }: TestContext, words: string): Promise<void> {
  const measurement = await measure(cluster.lab, { hosts: ['cp1'] }, io, () => exits(0, words));
  for (const line of linesOf(measurement)) log(line);
  task.meta.evidence = { clients: figuresOf(measurement.reports) };
  expectNoLoss(measurement, leaderElection);
}

const cases: Readonly<Record<string, readonly [string, (context: TestContext) => Promise<void>]>> = {
  create: [
    'three control planes are created',
    async () => {
      await create(folders.slice(1), controlPlanes);
      expect(isOlder(settings().kubernetes_version, versionOfNewClusters), 'older than the default').toBe(false);
    },
  ],

  settings: [
    'a setting of each component takes effect, and no request is lost',
    async (context) => {
      await ensureCluster();
      writeSettings(0);
      await losingNothing(context, 'apply');
      await vi.waitFor(() => expectSettings(cluster, controlPlanes), { timeout: 120_000, interval: 2000 });
    },
  ],

  join: [
    'a worker joins',
    async () => {
      await ensureCluster();
      await listHosts(cluster.lab, standard);
      await exits(0, 'apply');
      await expectNodes(cluster, standard);
    },
  ],

  restore: [
    'a backup is verified and restored',
    async () => {
      await ensureCluster();
      await k('create configmap before');
      const backup = /\S+\.tar\.gz\.age/.exec(await exits(0, 'backup'))?.[0];
      await exits(0, 'backup verify');
      await k('create configmap after');
      await exits(0, `restore ${backup}`);
      expect(await k('get configmap before after --ignore-not-found --output=name')).toBe('configmap/before\n');
    },
  ],

  upgrade: [
    'a new cluster of the minor version before is upgraded with one command, and no request is lost',
    async (context) => {
      const [older = '', newer = ''] = await Promise.all(folders.map(versionIn));
      expect(minorOf(newer) - minorOf(older), 'the minor versions between the folders').toBe(1);
      await create(folders, standard);
      await losingNothing(context, `upgrade ${newer}`);
      expect(settings().kubernetes_version).toBe(newer);
      const images = await cluster.ok('cp1', `kubeadm config images list --kubernetes-version ${newer}`);
      const { stdout } = await cluster.etcdctl('cp1', 'endpoint status --cluster --write-out=json');
      const running = JSON.parse(stdout).map(({ Status }) => Status.version);
      expect(running, 'etcd').toEqual(standard.control.map(() => /etcd:([\d.]+)/.exec(images)?.[1]));
    },
  ],
};

describe('What "hlb init" writes', skipFor(noLabReason() ?? noFolders), () => {
  afterAll(() => (keeps ? undefined : labGone(labName)));

  for (const [part, [title, run]] of selected(Object.entries(cases), ([name]) => name))
    it(`${part}: ${title}`, { meta: { part } }, async (context) => {
      log(`=== ${part}`);
      await run(context);
      await expectWorking();
      const versions = await Promise.all(folders.slice(part === 'upgrade' ? 0 : 1).map(versionIn));
      const { meta } = context.task;
      meta.evidence = { ...meta.evidence, kubernetes: versions, runtime: `containerd ${defaultRelease}` };
    });
});
