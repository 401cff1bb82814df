import { execFile } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { cached } from '../../src/lab/cache.ts';
import { labPlaces } from '../../src/lab/places.ts';
import { measure } from '../clients/cluster.ts';
import { deployWorkload } from '../clients/workload.ts';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { git } from '../runner/changes.ts';
import { project } from '../runner/suites.ts';
import { newKey } from './backups.ts';
import { expectEtcd, expectNodes, expectPods } from './final-state.ts';
import { expectNoLoss } from './losses.ts';
import { labWith } from './new-cluster.ts';
import { containersOf, kubectl } from './objects.ts';
import { exits, hlb, io, labName, listHosts, makeProject, projectFolder, set, withProgram } from './operator.ts';
import { standard, versions } from './story.ts';

// hlb 0.1.0 makes a project, a cluster and backups, and today's hlb goes on with them. With --keep, a part can run alone.

const commit = '46b6be1d';
const keeps = process.env['HLB_KEEP_LAB'] !== undefined;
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

async function create(cluster: Cluster): Promise<void> {
  makeProject(cluster.lab, versions.older);
  const settings = { cluster_name: 'stories', kubernetes_version: versions.older, encrypt_secrets: true };
  writeFileSync(join(projectFolder, 'group_vars/all/settings.yml'), stringify(settings));
  // The lab of 0.1.0 wrote these.
  set({ allow: ['unsupported/cgroup', 'unsupported/etcd'] });
  await withProgram([await firstRelease()], async () => {
    await listHosts(cluster.lab, standard);
    await exits(0, 'apply');
    await deployWorkload(cluster.lab, io);
    await createSecret(cluster, 'first');
    await exits(0, 'backup');
    set({ backup_recipients: [(await newKey()).recipient], backup_hours: 6 });
    await exits(0, 'apply');
    await createSecret(cluster, 'second');
    await exits(0, 'backup');
    await expectNothingPending();
  });
}

async function apply(cluster: Cluster): Promise<void> {
  const parts = ['etcd', 'kube-apiserver', 'haproxy'];
  const running = () => Promise.all(standard.control.map((host) => containersOf(cluster, host, parts)));
  const before = await running();
  expect((await hlb(['runs', 'list', '--local'])).stdout).toContain('etcd-snapshot.yml');
  const { code, stdout } = await hlb(['plan', '--json']);
  const pending = JSON.parse(stdout).due.filter(({ kind }) => kind !== 'optional');
  // The changelog announces this one.
  expect.soft({ code, pending }).toMatchObject({ code: 0, pending: [{ playbook: 'schedule-backups.yml' }] });
  expectNoLoss(await measure(cluster.lab, { hosts: ['w1'] }, io, () => exits(0, 'apply')));
  await expectNothingPending();
  await exits(0, 'status');
  expect(await running()).toEqual(before);
}

async function restore(cluster: Cluster): Promise<void> {
  const [snapshot, complete] = [backupNamed('.db'), backupNamed('.tar.gz.age')];
  await exits(0, 'backup verify --identity backup-key.txt');
  await exits(0, `restore ${snapshot} --allow backup/unverified`);
  expect(await secretsOf(cluster)).toEqual(['first']);
  await exits(0, `restore ${complete} --identity backup-key.txt`);
  expect(await secretsOf(cluster)).toEqual(['first', 'second']);
  await expectNothingPending();
}

async function extend(cluster: Cluster): Promise<void> {
  await listHosts(cluster.lab, extended);
  await exits(0, 'apply');
  set({ kubernetes_version: versions.newer });
  await exits(0, 'upgrade');
  for (const check of [expectNodes, expectEtcd, expectPods]) await check(cluster, extended);
  expect(await secretsOf(cluster)).toEqual(['first', 'second']);
  await expectNothingPending();
}

const cases = [
  ['create', 'is created and backed up by 0.1.0', create],
  ['apply', 'has only the pending work that the changelog announces, which restarts nothing', apply],
  ['restore', 'is restored from a snapshot and a complete backup of 0.1.0', restore],
  ['extend', 'gets a worker and an upgrade', extend],
] as const;

const lacksHistory = git(project, 'cat-file', '-e', commit) === undefined ? `the clone lacks ${commit}` : undefined;

describe('A cluster of the first release', skipFor(noKubernetesReason() ?? lacksHistory), () => {
  afterAll(() => (keeps ? undefined : labGone(labName)));

  for (const [part, title, test] of keeps ? selected(cases, ([name]) => name) : cases)
    it(title, { meta: { part } }, async () => test(await lab(part === 'create')));
});
