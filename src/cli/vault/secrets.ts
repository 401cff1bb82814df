import type { Diagnostic } from '../../core/diagnostic.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { didYouMean } from '../../core/suggest.ts';
import type { VaultInput } from '../option-values.ts';
import { problem } from '../problem.ts';
import { createAsk } from '../../system/prompt.ts';
import type { System } from '../../system/system.ts';
import { defaultId } from '../../vault/cipher.ts';
import type { VaultPassword } from '../../vault/open.ts';
import type { VaultOptions } from './options.ts';
import { readVaultPasswords } from './passwords.ts';
import { type PasswordSource, passwordSources } from './sources.ts';

/** Reads the passwords for `hlb vault`. Asks for one if no source is given. */
export async function vaultPasswords(
  options: VaultInput,
  system: System,
  isNew: boolean,
): Promise<Result<readonly VaultPassword[], Diagnostic>> {
  const sources = passwordSources(options, system.env);
  if (!sources.ok) return sources;
  return readSources(sources.value, system, isNew);
}

export function readSources(
  sources: readonly PasswordSource[],
  system: System,
  isNew: boolean,
): Promise<Result<readonly VaultPassword[], Diagnostic>> {
  const asked: readonly PasswordSource[] = [{ kind: 'prompt', id: defaultId, by: 'hlb vault' }];
  return readVaultPasswords(sources.length === 0 ? asked : sources, {
    ask: createAsk(system),
    // Nothing to redact: the decrypted content is the intended output of these commands.
    onSecret: () => {},
    isNew,
  });
}

/** Returns the password to encrypt with. */
export async function encryptingPassword(
  options: VaultOptions,
  system: System,
): Promise<Result<VaultPassword, Diagnostic>> {
  const passwords = await vaultPasswords(options, system, true);
  if (!passwords.ok) return passwords;
  const wanted = options.encryptVaultId ?? system.env['ANSIBLE_VAULT_ENCRYPT_IDENTITY'] ?? '';
  const ids = [...new Set(passwords.value.map(({ id }) => id))];
  const found = passwords.value.find(({ id }) => wanted === '' || id === wanted);
  if (wanted === '' && passwords.value.length > 1) {
    const message = `${passwords.value.length} vault passwords were given, labelled ${quoted(ids)}`;
    return err(problem('cli/vault-id', message, 'Say by --encrypt-vault-id which of them encrypts'));
  }
  if (found !== undefined) return ok(found);
  const message = `--encrypt-vault-id names "${wanted}", and the passwords are labelled ${quoted(ids)}`;
  return err(problem('cli/vault-id', message, didYouMean(wanted, ids)));
}

function quoted(ids: readonly string[]): string {
  return ids.map((id) => `"${id}"`).join(', ');
}
