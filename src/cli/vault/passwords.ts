import { textOf } from '../../core/bytes.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { getOrAdd, perKey, perObject } from '../../core/memo.ts';
import type { Redactor } from '../../core/redact.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { didYouMean } from '../../core/suggest.ts';
import type { System } from '../../system/system.ts';
import type { Decrypt } from '../../language/vars/vault.ts';
import type { VaultInput } from '../option-values.ts';
import { problem } from '../problem.ts';
import { type Ask, createAsk } from '../../system/prompt.ts';
import { defaultId } from '../../language/vault/cipher.ts';
import { openWith, type VaultPassword } from '../../language/vault/open.ts';
import type { VaultOptions } from './options.ts';
import { readPasswordFile } from './password-file.ts';
import { type PasswordSource, passwordSources } from './sources.ts';

export interface PasswordReading {
  readonly ask: Ask;
  /** Receives each password before it is used. */
  readonly onSecret: (secret: string) => void;
  /** True if typed passwords are new, so that they must be typed twice. */
  readonly isNew?: boolean;
}

/** Reads passwords from their sources, and asks for those that must be typed, one after the other. */
export async function readVaultPasswords(
  sources: readonly PasswordSource[],
  { ask, onSecret, isNew = false }: PasswordReading,
): Promise<Result<readonly VaultPassword[], Diagnostic>> {
  const passwords: VaultPassword[] = [];
  for (const source of sources) {
    const read =
      source.kind === 'file'
        ? await readPasswordFile(source, passwords)
        : await typed(source.id, source.by, ask, isNew);
    if (!read.ok) return read;
    onSecret(read.value);
    passwords.push({ id: source.id, password: read.value, path: source.kind === 'file' ? source.path : undefined });
  }
  return ok(passwords);
}

async function typed(id: string, by: string, ask: Ask, isNew: boolean): Promise<Result<string, Diagnostic>> {
  const whose = id === defaultId ? '' : ` (${id})`;
  const password = await ask(`${isNew ? 'New vault' : 'Vault'} password${whose}:`, false);
  if (password === undefined) {
    const message = `${by} asks for a password, and there is no terminal to ask on`;
    return err(problem('cli/no-terminal', message, 'Give --vault-password-file'));
  }
  if (password.trim() === '') return err(problem('cli/vault-password', 'A vault password cannot be empty'));
  // Node replaces each byte that is not UTF-8 by this character, which would make different passwords equal.
  if (password.includes('\uFFFD'))
    return err(
      problem(
        'cli/not-utf8',
        'The typed password is not UTF-8',
        'Set the terminal to UTF-8, or give --vault-password-file',
      ),
    );
  if (!isNew) return ok(password.trim());
  const again = await ask(`Confirm new vault password${whose}:`, false);
  if (again === password) return ok(password.trim());
  return err(problem('cli/vault-password', 'The two passwords differ', 'Nothing was written; type it again'));
}

/** The passwords of a command, by their sources. `hlb apply` reads the inventory three times, and must ask only once. */
const passwordsOf = perObject((_system: System) => new Map<string, ReturnType<typeof readVaultPasswords>>());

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
  const read = await getOrAdd(passwordsOf(system), JSON.stringify(sources.value), () =>
    readVaultPasswords(sources.value, { ask: createAsk(system), onSecret: redactor.register }),
  );
  if (!read.ok) return read;
  const passwords = read.value;
  for (const { password } of passwords) redactor.register(password);
  if (passwords.length === 0) return ok(undefined);
  // Cache the results: a file of variables is read for every play that names it, and key derivation is slow by design.
  const decrypt = perKey((text: string): Result<string, string> => {
    const opened = openWith(text, passwords);
    if (!opened.ok) return opened;
    const content = textOf(opened.value.content);
    redactor.register(content);
    return ok(content);
  });
  return ok(decrypt);
}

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
