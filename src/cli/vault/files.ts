import { randomBytes } from 'node:crypto';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { counted } from '../../report/counted.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { sealVault } from '../../language/vault/cipher.ts';
import {
  readPlain,
  readVault,
  readVaultText,
  standardStream,
  writeContents,
  type Written,
  wrongFiles,
} from './content.ts';
import type { VaultPassword } from '../../language/vault/open.ts';
import type { RekeyOptions, VaultOptions } from './options.ts';
import { encryptingPassword, readSources, vaultPasswords } from './passwords.ts';
import { file, labelled } from './sources.ts';

/** The commands of `hlb vault` for complete files. They write files only if all inputs could be read and decrypted. */

export async function encrypt(names: readonly string[], options: VaultOptions, system: System): Promise<number> {
  const wrong = await wrongFiles(names, (name) => readPlain(name, system));
  if (wrong.length > 0) return refuse(wrong, system, options);
  const password = await encryptingPassword(options, system);
  if (!password.ok) return refuse([password.error], system, options);
  const inputs = names.length === 0 ? [standardStream] : names;
  const sealed = await each(inputs, async (name) => {
    const read = await readPlain(name, system);
    return read.ok ? ok({ name, content: seal(read.value, password.value) }) : read;
  });
  return finish(sealed, { options, wipes: true, did: 'Encrypted' }, system);
}

export async function decrypt(names: readonly string[], options: VaultOptions, system: System): Promise<number> {
  const opened = await openAll(names.length === 0 ? [standardStream] : names, options, system);
  return finish(opened, { options, wipes: false, did: 'Decrypted' }, system);
}

export async function rekey(names: readonly string[], options: RekeyOptions, system: System): Promise<number> {
  const opened = await openAll(names, options, system);
  if (!opened.ok) return refuse(opened.error, system, options);
  const fresh = await newPassword(options, system);
  if (!fresh.ok) return refuse([fresh.error], system, options);
  const sealed = opened.value.map(({ name, content }) => ({ name, content: seal(Buffer.from(content), fresh.value) }));
  return finish(ok(sealed), { options, wipes: false, did: 'Rekeyed' }, system);
}

export function seal(content: Uint8Array, { id, password }: VaultPassword): string {
  return sealVault(content, { id, password, salt: randomBytes(32) });
}

async function newPassword(
  { newVaultId, newVaultPasswordFile }: RekeyOptions,
  system: System,
): Promise<Result<VaultPassword, Diagnostic>> {
  const sources = [
    ...(newVaultId === undefined ? [] : [labelled(newVaultId, '--new-vault-id')]),
    ...(newVaultPasswordFile === undefined ? [] : [file(newVaultPasswordFile, '--new-vault-password-file')]),
  ];
  const read = await readSources(sources, system, true);
  if (!read.ok) return read;
  const [password] = read.value;
  return password === undefined ? err(problem('cli/vault-password', 'No new password was given')) : ok(password);
}

type Contents = Result<readonly Written[], readonly Diagnostic[]>;

async function openAll(names: readonly string[], options: VaultOptions, system: System): Promise<Contents> {
  const wrong = await wrongFiles(names, (name) => readVaultText(name, system));
  if (wrong.length > 0) return err(wrong);
  const passwords = await vaultPasswords(options, system, false);
  if (!passwords.ok) return err([passwords.error]);
  return each(names, (name) => readVault(name, passwords.value, system));
}

/** Returns all contents, or all errors if there are any. */
async function each(
  names: readonly string[],
  make: (name: string) => Promise<Result<Written, Diagnostic>>,
): Promise<Contents> {
  const results: Result<Written, Diagnostic>[] = [];
  for (const name of names) results.push(await make(name));
  const wrong = results.flatMap((one) => (one.ok ? [] : [one.error]));
  return wrong.length > 0 ? err(wrong) : ok(results.flatMap((one) => (one.ok ? [one.value] : [])));
}

interface Finish {
  readonly options: VaultOptions;
  readonly wipes: boolean;
  /** The verb for the message about written files, such as `Encrypted`. */
  readonly did: string;
}

function finish(contents: Contents, { options, wipes, did }: Finish, system: System): number {
  if (!contents.ok) return refuse(contents.error, system, options);
  const code = writeContents(contents.value, { ...options, wipes }, system);
  const toFiles = contents.value.filter(({ name }) => (options.output ?? name) !== standardStream).length;
  if (code === exitCodes.ok && toFiles > 0) system.err.write(`${did} ${counted(toFiles, 'file')}\n`);
  return code;
}
