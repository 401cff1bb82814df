import { execFile } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { parseDocument } from 'yaml';
import { cached } from '../../src/lab/cache.ts';
import { labPlaces } from '../../src/lab/places.ts';
import { deployWorkload } from '../clients/workload.ts';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { git } from '../runner/changes.ts';
import { project } from '../runner/suites.ts';
import { newKey } from './backups.ts';
import { expectEtcd, expectNodes, expectPods } from './final-state.ts';
import { labWith } from './new-cluster.ts';
import { containersOf, kubectl } from './objects.ts';
import {
  exits,
  hlb,
  inventory,
  io,
  labName,
  listHosts,
  makeProject,
  projectFolder,
  set,
  withProgram,
} from './operator.ts';
import { standard, versions } from './story.ts';

// hlb 0.1.0 makes a project, a cluster and backups, and today's hlb goes on with them.

const commit = '46b6be1d';
const extended = { ...standard, workers: ['w1', 'w2'] };
const { lab } = labWith([extended]);
const backups = join(projectFolder, 'snapshots', 'stories');

/** Builds 0.1.0 from the history, once, and returns its program. */
async function firstRelease(): Promise<string> {
  const folder = await cached(labPlaces(process.env), 'hlb', [commit], async (cwd) => {
    const build = 'npm ci && npx tsc -p tsconfig.build.json --noCheck && npm run bundle';
    await promisify(execFile)('sh', ['-c', `git -C "$0" archive ${commit} | tar -x && ${build}`, project], { cwd });
  });
  return join(folder, 'bin/hlb.js');
}

const backupNamed = (ending: string): string =>
  join(backups, readdirSync(backups).find((name) => name.startsWith('etcd-') && name.endsWith(ending)) ?? ending);

const createSecret = (cluster: Cluster, name: string): Promise<string> =>
  kubectl(cluster, 'cp1', `create secret generic ${name} --from-literal=word=${name}`);

const secretsOf = async (cluster: Cluster): Promise<readonly string[]> =>
  (await kubectl(cluster, 'cp1', "get secrets --output='jsonpath={.items[*].data.word}'")).split(' ').map(atob);

const expectNothingPending = async (): Promise<void> => expect(await exits(0, 'plan')).toMatch(/^No pending changes/);

/** Returns a cluster that 0.1.0 has created, with the Secret "first". `work` runs with 0.1.0 too. */
async function madeByFirstRelease(version: string, work?: (cluster: Cluster) => Promise<void>): Promise<Cluster> {
  const cluster = await lab(true);
  makeProject(cluster.lab, version);
  // The lab of 0.1.0 wrote these allowances.
  set({ allow: ['unsupported/cgroup', 'unsupported/etcd'], encrypt_secrets: true, backup_hours: undefined });
  await withProgram([await firstRelease()], async () => {
    await listHosts(cluster.lab, standard);
    await exits(0, 'apply');
    await deployWorkload(cluster.lab, io);
    await createSecret(cluster, 'first');
    await work?.(cluster);
  });
  return cluster;
}

async function isUpgraded(): Promise<void> {
  const cluster = await madeByFirstRelease(versions.older);
  await expectNothingPending();
  expect((await hlb(['runs', 'list', '--local'])).stdout).toMatch(/ ok .* hlb apply/);

  const hosts = parseDocument(readFileSync(inventory, 'utf8'));
  hosts.setIn(['workers', 'hosts', 'w2'], { ansible_host: cluster.address('w2') });
  writeFileSync(inventory, String(hosts));
  await exits(0, 'apply');

  expect(await exits(3, `upgrade ${versions.newer}`)).toContain('backup_recipients');
  set({ kubernetes_version: versions.newer, backup_recipients: [(await newKey()).recipient] });
  await exits(0, 'upgrade');
  for (const check of [expectNodes, expectEtcd, expectPods]) await vi.waitFor(() => check(cluster, extended), 60_000);
  expect(await secretsOf(cluster)).toEqual(['first']);
  await expectNothingPending();
}

async function backUpInBothForms(cluster: Cluster): Promise<void> {
  await exits(0, 'backup');
  set({ backup_recipients: [(await newKey()).recipient], backup_hours: 6 });
  await exits(0, 'apply');
  await createSecret(cluster, 'second');
  await exits(0, 'backup');
}

async function isRestored(): Promise<void> {
  // 0.1.0 cannot verify a snapshot with the image of etcd that the older version has.
  const cluster = await madeByFirstRelease(versions.newer, backUpInBothForms);
  const [snapshot, complete] = [backupNamed('.db'), backupNamed('.tar.gz.age')];
  const parts = ['etcd', 'kube-apiserver', 'haproxy'];
  const running = () => Promise.all(standard.control.map((host) => containersOf(cluster, host, parts)));
  const before = await running();
  expect.soft(await exits(0, 'apply')).toMatch(/1 playbook pending.*\n1\. schedule-backups\.yml/);
  expect(await running()).toEqual(before);

  await exits(0, 'backup verify --identity backup-key.txt');
  await exits(0, `restore ${snapshot} --allow backup/unverified`);
  expect(await secretsOf(cluster)).toEqual(['first']);
  await exits(0, `restore ${complete} --identity backup-key.txt`);
  expect(await secretsOf(cluster)).toEqual(['first', 'second']);
  await expectNothingPending();
}

const cases = [
  ['backups', 'gets new timers without a restart, and is restored from both forms of its backups', isRestored],
  ['upgrade', 'has no pending work, gets a worker, and is upgraded once it has a key for backups', isUpgraded],
] as const;

const lacksHistory = git(project, 'cat-file', '-e', commit) === undefined ? `the clone lacks ${commit}` : undefined;

describe('A cluster of the first release', skipFor(noKubernetesReason() ?? lacksHistory), () => {
  afterAll(() => (process.env['HLB_KEEP_LAB'] === undefined ? labGone(labName) : undefined));

  for (const [part, title, test] of selected(cases, ([name]) => name)) it(title, { meta: { part } }, test);
});
