import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Decrypter, Encrypter, generateX25519Identity, identityToRecipient } from 'age-encryption';
import { expect } from 'vitest';
import { projectFolder, snapshotFolder, succeeds } from './operator.ts';

const snapshots = (): readonly string[] => (existsSync(snapshotFolder) ? readdirSync(snapshotFolder) : []);

/** Returns the names of the snapshots that the work has saved. */
export async function savedBy(work: () => Promise<unknown>): Promise<readonly string[]> {
  const before = snapshots();
  await work();
  return snapshots().filter((name) => name.startsWith('etcd-') && !before.includes(name));
}

export interface Key {
  /** The name of the file with the private key, in the project. */
  readonly file: string;
  readonly identity: string;
  readonly recipient: string;
}

export async function newKey(file = 'backup-key.txt'): Promise<Key> {
  const identity = await generateX25519Identity();
  writeFileSync(join(projectFolder, file), `${identity}\n`, { mode: 0o600 });
  return { file, identity, recipient: await identityToRecipient(identity) };
}

/** Saves a complete backup, and returns its path. */
export async function backUp({ recipient }: Key): Promise<string> {
  const saved = await savedBy(() => succeeds('etcd-snapshot.yml', '-e', `backup_recipients=${recipient}`));
  expect(saved).toEqual([expect.stringMatching(/\.tar\.gz\.age$/)]);
  return join(snapshotFolder, saved[0] ?? '');
}

/** Returns the arguments of a playbook that reads the backup. */
export const reading = (path: string, key: Key): readonly string[] => [
  '-e',
  `snapshot=${path}`,
  '-e',
  `identity=${key.file}`,
];

/** Returns the snapshot in a backup, as "etcdctl snapshot save" would have written it. */
export async function snapshotIn(path: string, identity: string): Promise<Buffer> {
  const decrypter = new Decrypter();
  decrypter.addIdentity(identity);
  const input = await decrypter.decrypt(readFileSync(path));
  return execFileSync('tar', ['-xzO', 'etcd.db'], { input, maxBuffer: 2 ** 30 });
}

/** Writes a copy of a backup whose content a script has changed, and returns its path. */
export async function altered(path: string, key: Key, script: string): Promise<string> {
  const [decrypter, encrypter] = [new Decrypter(), new Encrypter()];
  decrypter.addIdentity(key.identity);
  encrypter.addRecipient(key.recipient);
  const cwd = mkdtempSync(join(tmpdir(), 'hlb-backup-'));
  try {
    const input = await decrypter.decrypt(readFileSync(path));
    const archive = execFileSync('sh', ['-ec', `tar -xz; ${script}; tar -cz *`], { cwd, input, maxBuffer: 2 ** 30 });
    const copy = join(projectFolder, 'altered.tar.gz.age');
    writeFileSync(copy, await encrypter.encrypt(archive));
    return copy;
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
