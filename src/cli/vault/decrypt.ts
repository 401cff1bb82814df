import { textOf } from '../../core/bytes.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Redactor } from '../../core/redact.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Decrypt } from '../../vars/vault.ts';
import type { VaultInput } from '../option-values.ts';
import { createAsk } from '../../system/prompt.ts';
import type { System } from '../../system/system.ts';
import { openWith } from '../../vault/open.ts';
import { readVaultPasswords } from './passwords.ts';
import { passwordSources } from './sources.ts';

/**
 * Creates a function that opens vaults with the passwords from options and environment; undefined without a password.
 * Registers all decrypted text as secret.
 */
export async function createDecrypt(
  options: VaultInput,
  system: System,
  redactor: Redactor,
): Promise<Result<Decrypt | undefined, Diagnostic>> {
  const sources = passwordSources(options, system.env);
  if (!sources.ok) return sources;
  const read = await readVaultPasswords(sources.value, { ask: createAsk(system), onSecret: redactor.register });
  if (!read.ok) return read;
  const passwords = read.value;
  if (passwords.length === 0) return ok(undefined);
  // Cache the results: a file of variables is read for every play that names it, and key derivation is slow by design.
  const known = new Map<string, Result<string, string>>();
  return ok((text) => {
    const found = known.get(text);
    if (found !== undefined) return found;
    const opened = openWith(text, passwords);
    const result = opened.ok ? ok(textOf(opened.value.content)) : err(opened.error);
    known.set(text, result);
    if (result.ok) redactor.register(result.value);
    return result;
  });
}
