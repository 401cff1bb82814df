import { createHash } from 'node:crypto';
import { createReadStream, existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { DataObject } from '../../core/value.ts';
import type { Effect } from '../../modules/contract/effect.ts';
import { decrypting } from '../controller/age.ts';
import type { InputCache } from '../controller/inputs.ts';

/** Reads a new backup back, piece by piece, because it may be larger than the memory. */
export async function tryKey(
  { path, identity, sha256, mustFit }: Extract<Effect, { kind: 'try-key' }>,
  inputs: Pick<InputCache, 'open'>,
): Promise<Result<DataObject, Failure>> {
  // A pipeline needs no private key to save backups, and no password of the vault that holds one.
  const keys = existsSync(identity) ? inputs.open(identity, await readFile(identity), 'text') : undefined;
  if (keys?.ok !== true) return ok({ opens: false });
  const hash = createHash('sha256');
  const read = await decrypting(createReadStream(path), keys.value, (piece) => hash.update(piece));
  if (read.ok && hash.digest('hex') === sha256) return ok({ opens: true });
  if (!read.ok && read.error.isOtherKey && !mustFit) return ok({ opens: false });
  return err({
    reason: 'module-refused',
    message: `Cannot open the new backup "${path}" with "${identity}": ${read.ok ? 'its content differs' : read.error.reason}`,
    retry: 'permanent',
    help: 'Check that "backup_recipients" has the public key of that file, and run "hlb backup" again',
  });
}
