import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { defaultKeyFile, withHome } from '../cluster/backup/places.ts';
import type { Diagnostic } from '../core/diagnostic.ts';
import { err, messageOf, ok, type Result } from '../core/result.ts';
import { privateKeysIn } from '../engine/controller/age.ts';
import { localFiles } from '../system/files.ts';
import type { System } from '../system/system.ts';
import { problem } from './problem.ts';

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
  try {
    if (isNew) {
      const made = await generateX25519Identity();
      mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
      const text = `# public key: ${await identityToRecipient(made)}\n${made}\n`;
      writeFileSync(path, text, { flag: 'wx', mode: 0o600, flush: true });
    }
    const [identity] = privateKeysIn(localFiles.readFile(path) ?? '');
    // The library's error would quote the key.
    const recipient = await identityToRecipient(identity ?? '').catch(() => undefined);
    if (recipient === undefined) {
      const message = `Expected a private key of age in "${path}", found none`;
      return err(
        problem(
          'cli/unwritable-file',
          message,
          'Put your copy of the key there, or move the file away to get a new key',
        ),
      );
    }
    const lines = [
      `Backups are encrypted. ${isNew ? 'Their new' : 'Their'} private key is ${path}.`,
      'Store a copy elsewhere, such as in a password manager: without the key, no backup opens.',
    ];
    return ok({ recipient, lines });
  } catch (error) {
    const help = 'Make a key with "age-keygen", and put its public key into "backup_recipients"';
    return err(
      problem('cli/unwritable-file', `Cannot write the key for backups to "${path}": ${messageOf(error)}`, help),
    );
  }
}
