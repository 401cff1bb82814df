import { hash } from 'node:crypto';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, describe, expect, it, onTestFinished } from 'vitest';
import { loadInput } from '../../src/cli/input/load.ts';
import { earlierOf } from '../../src/cli/runs/earlier.ts';
import { endingPlays } from '../../src/cli/runs/ending-plays.ts';
import { OpenedBackup } from '../../src/cluster/backup/contents.ts';
import { holdsCluster } from '../../src/cluster/backup/host/backup-archive.ts';
import { backupRefusal } from '../../src/cluster/backup/restore.ts';
import { isOwnFolder } from '../../src/cluster/collect/folder.ts';
import { needsOf } from '../../src/cluster/offline/needs.ts';
import { select } from '../../src/cluster/offline/select.ts';
import { parseTarget } from '../../src/cluster/offline/system.ts';
import { createJournalKey } from '../../src/engine/journal/key.ts';
import { createRunStore } from '../../src/engine/runs/run-store.ts';
import { journalSecret } from '../../src/engine/runs/secret.ts';
import { updateRecord } from '../../src/engine/task/local-records.ts';
import { quote } from '../../src/host/quote.ts';
import { must } from '../../src/lab/run.ts';
import { canonicalArguments } from '../../src/modules/contract/arguments.ts';
import { tasksIn } from '../../src/project/playbook/tasks-in.ts';
import type { Play } from '../../src/project/playbook/tree.ts';
import { createSystem } from '../../src/system/system.ts';
import { ranHere } from '../rig/hlb-here.ts';
import { folder } from '../rig/run-play.ts';
import { modelOf } from '../unit/cluster/described.ts';

// These tests open the files of hlb 0.1.0. If one fails, correct the code: the files are never made again.

const fixtures = join(import.meta.dirname, '../fixtures/format-1');
const fixture = (path: string): string => join(fixtures, path);
const textOf = (path: string): string => readFileSync(fixture(path), 'utf8');
const model = () => modelOf(textOf('hosts.yml'));
const tasksOf = ({ sections }: Play) => sections.flatMap(({ entries }) => tasksIn(entries));

const load = (...playbooks: readonly string[]) =>
  loadInput(
    playbooks.map(fixture),
    { inventory: [fixture('hosts.yml')], isCheck: true },
    { ...createSystem(process), env: {} },
  );

/** Copies the files into a folder that is removed after the test, and runs hlb there. */
function project(files: Readonly<Record<string, string>> = {}) {
  const { dir, remove } = folder(files);
  onTestFinished(remove);
  cpSync(fixtures, dir, { recursive: true });
  const at = (path: string): string => join(dir, path);
  const hlb = async (...args: readonly string[]): Promise<string> => {
    const { code, out, err } = await ranHere(dir, args, { XDG_STATE_HOME: at('state') });
    expect(code, out + err).toBe(0);
    return out;
  };
  return { at, hlb, play: (...args: readonly string[]) => hlb('play', at('site.yml'), '-i', at('hosts.yml'), ...args) };
}

describe('an own operation of hlb 0.1.0', () => {
  it.each([
    ['from-guide.yml', { stops: 'node', danger: 'disruptive', hosts: 'any' }, ['api_backends', 'etcd_quorum']],
    [
      'all-keys.yml',
      {
        stops: 'node',
        danger: 'irreversible',
        hosts: 'named',
        needsOneCa: true,
        needsStackedEtcd: true,
        duringUpgrade: true,
        repairs: ['kubelet/down'],
        despite: ['pods'],
      },
      ['api_backends', 'etcd_quorum', 'nodes_ready'],
    ],
  ])('%s has no mistake, and keeps its declaration and its guards', async (name, declared, guards) => {
    const { diagnostics, playbooks } = await load(`operations/${name}`);
    expect(diagnostics.map(({ message }) => message)).toEqual([]);
    const plays = playbooks.flatMap((playbook) => playbook.plays);
    expect(plays.find(({ operation }) => operation !== undefined)?.operation).toMatchObject(declared);
    expect(plays.flatMap(({ rolling }) => rolling?.guards ?? []).map((guard) => guard.name)).toEqual(
      expect.arrayContaining(guards),
    );
  });

  // A check accepts any parameter of a role, so it would miss an input that has a new name.
  it('finds all its inputs and maintenance_contact in the role', async () => {
    const { playbooks } = await load('operations/all-keys.yml');
    const roles = playbooks.flatMap(({ plays }) => plays.flatMap(tasksOf)).flatMap(({ role }) => role ?? []);
    const role = roles.find(({ params }) => params.has('maintenance_operation'));
    assert(role !== undefined);
    expect([...role.params.keys()].filter((name) => !role.defaults.has(name))).toEqual([]);
    expect([...role.vars.keys()]).toContain('maintenance_contact');
  });

  // A check does not read the files that the role includes by a variable, so this playbook imports them.
  it('has no mistake in the task files that it gives to the role', async () => {
    const imports = ['announce', 'flash', 'restart-containerd'].map((name) => `    - import_tasks: ${name}.yml\n`);
    const playbook = `${textOf('operations/all-keys.yml')}  tasks:\n${imports.join('')}`;
    const { at, hlb } = project({ 'operations/site.yml': playbook });
    expect(await hlb('check', at('operations/site.yml'), '-i', at('hosts.yml'))).toMatch(/^No mistakes/);
  });
});

describe('the journal of a killed run of hlb 0.1.0', () => {
  const runId = '20270109T045637-18c2d9';
  const store = createRunStore(fixture('state/hlb'));
  const left = () => earlierOf(store, store.summary(runId), 0);

  it('gives the next run the pending handler, and the result of the finished command', () => {
    expect(left()).toMatchObject({ pending: [{ host: 'cp1', name: 'Report' }], changing: ['cp1'] });
    const read = store.read(runId);
    assert(read.ok);
    const key = createJournalKey(journalSecret(fixture('state/hlb')), runId);
    expect(key.open(read.value.results[0]?.sealed ?? '')).toMatchObject({ changed: true });
  });

  it('gives the next run a task for each interim state, whose success ends that state', async () => {
    const { interims } = left();
    expect(interims).toHaveLength(17);
    const [input, { cluster, node }] = await Promise.all([load(), model()]);
    for (const interim of interims) {
      const [task] = endingPlays(input, [interim], []).flatMap(tasksOf);
      assert(task !== undefined, `No task ends "${interim.state}"`);
      const { module, errors = [] } = task;
      // The engine passes `hlb_cluster` and `hlb_node` to the modules that have these parameters.
      const settings = Object.entries({ cluster, node: node(interim.host) }).filter(
        ([name]) => name in module.params.shape,
      );
      const params = module.params.parse({
        ...Object.fromEntries(settings),
        ...canonicalArguments(module, interim.end),
      });
      expect({ module: module.name, errors, ...module.interim?.(params) }).toMatchObject({
        module: interim.module,
        errors: [],
        state: interim.state,
        isOver: true,
      });
    }
  });

  it('has events from which the report is written', async () => {
    expect(await project().hlb('runs', 'report', runId, '-o', '-')).toContain('control_plane_upgrade');
  });
});

describe('the backups of hlb 0.1.0', () => {
  const complete = 'etcd-20270109T045507Z.tar.gz.age';
  const plain = 'etcd-20270109T045529Z.db';

  /** Copies a backup to the host with the role that every restore uses. */
  async function open(name: string, ...args: readonly string[]) {
    const { at, play } = project({
      'site.yml': `- hosts: cp1
  gather_facts: false
  tasks:
    - import_role: {name: ${join(import.meta.dirname, '../../playbooks/roles/backup')}}
    - copy: {dest: "{{ playbook_dir }}/opened.json", content: "{{ backup_opened | to_json }}"}`,
    });
    const vars = { snapshot: at(`snapshots/${name}`), identity: 'backup-key.txt', backup_folder: at('host') };
    await play('-e', JSON.stringify(vars), ...args);
    await must('sh', ['-c', holdsCluster(quote(at('host/etcd.db')))]);
    return at;
  }

  it('a complete backup is authentic, gives the host its snapshot and keys, and fits its inventory', async () => {
    const at = await open(complete);
    expect(readFileSync(at('host/keys.yaml'), 'utf8')).toContain('kind: EncryptionConfiguration');
    const opened = OpenedBackup.parse(JSON.parse(readFileSync(at('opened.json'), 'utf8')));
    expect(opened.manifest).toMatchObject({ cluster_name: 'prod', host: 'cp1' });
    expect(backupRefusal((await model()).cluster, opened, undefined)).toBeUndefined();
  });

  it('a plain snapshot reaches the host whole', async () => {
    const at = await open(plain, '--allow', 'backup/unverified');
    const checksumOf = (path: string): string => hash('sha256', readFileSync(path));
    expect(checksumOf(at('host/etcd.db'))).toBe(checksumOf(fixture(`snapshots/${plain}`)));
  });

  it('both are known as files of hlb, which newer backups replace', async () => {
    const { at } = project();
    const [path, added] = ['.hlb-prod.sha256', 'etcd-20280101T000000Z.tar.gz.age'];
    writeFileSync(at(`snapshots/${added}`), 'newer');
    await updateRecord({ kind: 'retain-backups', path: `snapshots/${path}`, added, keep: 1 }, at);
    expect(readdirSync(at('snapshots')).toSorted()).toEqual([path, added]);
  });
});

it('a play reads an encrypted file and an encrypted value of hlb 0.1.0', async () => {
  const { at, play } = project({
    'site.yml': `- hosts: cp1
  gather_facts: false
  vars_files: [vault/file.yml, vault/value.yml]
  tasks:
    - copy: {dest: "{{ playbook_dir }}/read", content: "{{ in_file }}, {{ in_value }}"}`,
  });
  await play('--vault-password-file', at('vault/password.txt'));
  expect(readFileSync(at('read'), 'utf8')).toBe('première valeur, second value');
});

it.each(['cp1', 'w1'])('the index of an offline folder of hlb 0.1.0 lists all that %s needs', async (host) => {
  const { cluster, node } = await model();
  const system = parseTarget('debian-12-amd64');
  assert(system !== undefined);
  const lines = [...textOf('offline/SHA256SUMS').matchAll(/^(\w{64}) {2}(.+)$/gm)];
  const checksums = new Map(lines.map(([, sum = '', path = '']) => [path, sum]));
  const needs = needsOf(cluster, node(host), system, { packages: [], pluginChecksum: undefined });
  const { problems, files, images } = select({ contents: textOf('offline/contents.json'), checksums }, needs);
  expect(problems).toEqual([]);
  expect(files.map(({ dest }) => dest)).toEqual(
    expect.arrayContaining(['packages/kubelet_1.34.3-1.1_amd64.deb', 'files/runc.amd64']),
  );
  expect(images.map(({ name }) => name)).toEqual(
    expect.arrayContaining(['registry.k8s.io/pause:3.10.1', 'quay.io/own/agent:1']),
  );
  expect(isOwnFolder(fixture('offline'))).toBe(true);
});
