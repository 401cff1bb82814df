import { existsSync } from 'node:fs';
import { withHome } from '../core/with-home.ts';
import { defaultKeyFile } from '../cluster/model/backup-places.ts';
import type { Diagnostic } from '../core/diagnostic.ts';
import { err, ok, type Result } from '../core/result.ts';
import { privateKeysIn } from '../engine/controller/age.ts';
import { localFiles } from '../system/files.ts';
import type { System } from '../system/system.ts';
import { problem } from './problem.ts';
import { writeNewFiles } from './write-files.ts';

export interface BackupKey {
  /** The public key, for `backup_recipients`. */
  readonly recipient: string;
  /** Tells the operator where the private key is. */
  readonly lines: readonly string[];
}

/** Returns the user's key for backups, and makes it if there is none. The file has the format of age-keygen. */
export async function backupKey({ home }: Pick<System, 'home'>): Promise<Result<BackupKey, Diagnostic>> {
  const { generateX25519Identity, identityToRecipient } = await import('age-encryption');
  const path = withHome(home, defaultKeyFile);
  const isNew = !existsSync(path);
  if (isNew) {
    const made = await generateX25519Identity();
    const content = `# public key: ${await identityToRecipient(made)}\n${made}\n`;
    const failed = writeNewFiles('', [{ path, content, mode: 0o600 }]);
    if (failed !== undefined)
      return err({ ...failed, help: 'This is the key for backups. Fix this, and run the command again' });
  }
  const [identity] = privateKeysIn(localFiles.readFile(path) ?? '');
  // The library's error would quote the key.
  const recipient = await identityToRecipient(identity ?? '').catch(() => undefined);
  if (recipient === undefined) {
    const help = 'Put your copy of the key there, or move the file away to get a new key';
    return err(problem('cli/unwritable-file', `Expected a private key of age in "${path}", found none`, help));
  }
  const lines = [
    `Backups are encrypted. ${isNew ? 'Their new' : 'Their'} private key is ${path}.`,
    'Store a copy elsewhere, such as in a password manager: without the key, no backup opens.',
  ];
  return ok({ recipient, lines });
}
