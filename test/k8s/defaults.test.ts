import { spawnSync } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { type Cluster, reinstall } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { labWith } from './new-cluster.ts';
import { kubectl } from './objects.ts';
import { exits, hasProject, killedAt, labName, listHosts, makeProject, projectFolder, set } from './operator.ts';
import { versions } from './story.ts';

// A project as "hlb init" writes it, whose operator reads no guide. It adds only what the lab needs, and its version.

const keeps = process.env['HLB_KEEP_LAB'] !== undefined;
const hosts: Hosts = { control: ['cp1', 'cp2', 'cp3'], workers: ['w1'] };
let cluster: Cluster;

const k = (words: string): Promise<string> => kubectl(cluster, 'cp1', words);
const said = async (code: number, words: string): Promise<string> => (await exits(code, words)).replace(/\s+/g, ' ');

/** Creates a Secret. The word is not in its name, nor in the log of the test. */
async function newSecret(): Promise<{ name: string; word: string }> {
  const [name, word] = [randomUUID(), randomUUID()];
  await k(`create secret generic ${name} --from-literal=word=${word}`);
  return { name, word };
}

const wordOf = async ({ name }: { name: string }): Promise<string> =>
  atob(await k(`get secret ${name} --ignore-not-found --output=jsonpath={.data.word}`));

/** The project's folder is also the home of its operator. */
const onController = (word: string): string =>
  spawnSync('grep', ['-rlaF', '-e', word, '-e', btoa(word), projectFolder], { encoding: 'utf8' }).stdout;

const onControlPlanes = async (word: string, paths: string): Promise<string> =>
  (await Promise.all(hosts.control.map((host) => cluster.run(host, `grep -rlaF ${word} ${paths}`))))
    .map(({ stdout }) => stdout)
    .join('');

async function keepsSecrets(): Promise<void> {
  const secret = await newSecret();
  const before = await said(0, 'plan');
  for (const text of ['No pending changes', 'only on its control planes', 'only one key'])
    expect(before).toContain(text);
  expect(await said(0, 'backup')).toContain('.config/hlb/backup-key.txt has opened it');
  await said(0, 'backup verify');
  expect(await said(0, 'plan')).not.toContain('only on its control planes');
  expect(await said(3, 'plan -e encrypt_secrets=false')).toContain('does not decrypt');
  await said(0, `upgrade ${versions.newer}`);
  expect(onController(secret.word)).toBe('');
  expect(await onControlPlanes(secret.word, '/var/lib/etcd /var/backups/hlb /var/lib/hlb')).toBe('');
  expect(await onControlPlanes(secret.name, '/var/lib/etcd/member/snap/db')).not.toBe('');
}

async function rebuilds(): Promise<void> {
  const secret = await newSecret();
  await said(0, 'backup');
  const wiping = `systemctl stop hlb-backup.timer; ${reinstall}\nrm -rf /etc/hlb-backup /var/backups/hlb; ip link delete cni0 || true`;
  await Promise.all([...hosts.control, ...hosts.workers].map((host) => cluster.ok(host, wiping)));
  expect(await said(3, 'apply')).toContain('the project has had one');
  await said(0, 'restore --allow node/reinstalled=w1');
  expect(await wordOf(secret)).toBe(secret.word);
  expect(await said(0, 'plan')).toContain('No pending changes');
  await cluster.ok('cp1', 'ls /var/backups/hlb/*.age');
}

async function returnsFromRestore(): Promise<void> {
  const backup = /\S+\.tar\.gz\.age/.exec(await said(0, 'backup'))?.[0];
  const secret = await newSecret();
  const printed = await said(0, `restore ${backup}`);
  expect(await wordOf(secret)).toBe('');
  const saved = /before the restore, run: hlb restore (\S+)/.exec(printed)?.[1];
  await killedAt({ task: 'Replace the data and the encryption keys' }, 'etcd-restore.yml', '-e', `snapshot=${saved}`);
  expect(await said(3, 'plan')).toContain(`the restore of ${saved} has not finished`);
  await said(0, 'restore');
  expect(await wordOf(secret)).toBe(secret.word);
}

/** Takes the cluster back to plain text, as https://kubernetes.io/docs/tasks/administer-cluster/decrypt-data/ does. */
async function encryptsLater(): Promise<void> {
  const keys = '/etc/kubernetes/enc/config.yaml';
  const providers = [{ identity: {} }];
  const plain = {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'EncryptionConfiguration',
    resources: [{ resources: ['secrets'], providers }],
  };
  await k('delete secrets --all --all-namespaces');
  for (const host of hosts.control) await cluster.write(host, keys, stringify(plain));
  await said(0, 'restart');
  const secret = await newSecret();
  const database = '/var/lib/etcd/member/snap/db';
  await expect.poll(() => onControlPlanes(secret.word, database), { timeout: 10_000 }).not.toBe('');
  expect(await said(0, 'plan')).toMatch(/No pending changes.*stores Secrets as plain text/);
  set({ encrypt_secrets: true });
  await killedAt(
    { task: 'Wait until the API server has loaded', once: /Make every API server write|(Write the encryption[^]*){2}/ },
    'rotate-encryption-key.yml',
  );
  expect(await said(0, 'apply')).toContain('write-ahead log');
  expect([await onControlPlanes(secret.word, database), await wordOf(secret)]).toEqual(['', secret.word]);
}

const cases = [
  ['secrets', 'a backup and an upgrade leave no Secret in plain text', keepsSecrets],
  ['rebuild', 'after all hosts are wiped, no new cluster is made, and the backup rebuilds the old one', rebuilds],
  [
    'restore',
    'a restore saves the state before it, and an interrupted one continues with its file',
    returnsFromRestore,
  ],
  [
    'encryption',
    'a later encryption is offered, continues after a kill, and leaves no plain text in the database',
    encryptsLater,
  ],
] as const;

describe('A cluster with the default settings', skipFor(noKubernetesReason()), () => {
  beforeAll(async () => {
    const isKept = keeps && hasProject();
    cluster = await labWith([hosts]).lab(!isKept);
    if (isKept) return;
    makeProject(cluster.lab, versions.older);
    writeFileSync(
      join(projectFolder, 'group_vars/all/settings.yml'),
      stringify({ kubernetes_version: versions.older }),
    );
    await listHosts(cluster.lab, hosts);
    await exits(0, 'apply');
  });

  afterAll(async () => {
    if (!keeps) await labGone(labName);
  });

  for (const [part, title, test] of selected(cases, ([name]) => name)) it(title, { meta: { part } }, test);
});
