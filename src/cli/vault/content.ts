import { existsSync, readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { decodeText, readingText } from '../../core/text-file.ts';
import { meantPath } from '../../project/inventory/text.ts';
import { isVaultFile } from '../../language/vars/vault.ts';
import { type StagedFile, stageFile } from '../../language/vault/replace-file.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { type Opened, openWith, type VaultPassword } from '../../language/vault/open.ts';
import { unwritable } from '../write-files.ts';
import type { VaultOptions } from './options.ts';

/** The name that stands for stdin as an input and for stdout as an output. */
export const standardStream = '-';

export function shownName(name: string): string {
  return name === standardStream ? 'stdin' : `"${name}"`;
}

/** Reads the bytes of a file or of stdin. */
export async function readContent(name: string, system: System): Promise<Result<Buffer, Diagnostic>> {
  try {
    return ok(name === standardStream ? await buffer(system.input) : readFileSync(name));
  } catch (error) {
    const help = name !== standardStream && !existsSync(name) ? meantPath(name) : undefined;
    return err(problem('cli/unreadable-file', `${shownName(name)} cannot be read${codeOf(error)}`, help));
  }
}

/**
 * Returns the errors of the files, so that they are reported before the user is asked for a password. Skips stdin,
 * which can be read only once.
 */
export async function wrongFiles(
  names: readonly string[],
  read: (name: string) => Promise<Result<unknown, Diagnostic>>,
): Promise<readonly Diagnostic[]> {
  const found = await Promise.all(names.filter((name) => name !== standardStream).map(read));
  return found.flatMap((one) => (one.ok ? [] : [one.error]));
}

/** Reads content to encrypt. Rejects content that is already encrypted. */
export async function readPlain(name: string, system: System): Promise<Result<Buffer, Diagnostic>> {
  const read = await readContent(name, system);
  if (!read.ok || !isVaultFile(read.value)) return read;
  const help = '"hlb vault rekey" gives it another password';
  return err(problem('cli/not-a-vault', `${shownName(name)} is encrypted already`, help));
}

export async function readVaultText(name: string, system: System): Promise<Result<string, Diagnostic>> {
  const read = await readContent(name, system);
  if (!read.ok) return read;
  if (isVaultFile(read.value)) {
    const text = readingText(() => decodeText(name, read.value));
    return text.ok ? text : err(text.error.diagnostic);
  }
  const help = name === standardStream ? undefined : `"hlb vault encrypt ${name}" makes it one`;
  return err(problem('cli/not-a-vault', `${shownName(name)} is not encrypted`, help));
}

/** The text and the content of a vault. */
export interface OpenedContent extends Opened {
  readonly name: string;
  readonly text: string;
}

export async function readVault(
  name: string,
  passwords: readonly VaultPassword[],
  system: System,
): Promise<Result<OpenedContent, Diagnostic>> {
  const read = await readVaultText(name, system);
  if (!read.ok) return read;
  const text = read.value;
  const opened = openWith(text, passwords);
  if (opened.ok) return ok({ ...opened.value, name, text });
  return err(problem('cli/vault-locked', `${shownName(name)} cannot be decrypted: ${opened.error}`));
}

export interface Written {
  /** The input file of the content. */
  readonly name: string;
  readonly content: Uint8Array | string;
}

/**
 * Writes each content to the file that it came from, or to `output`. Returns the exit code. All new files are on the
 * disk before the first replaces an old one, so that a full disk leaves no mix of two passwords.
 */
export function writeContents(
  contents: readonly Written[],
  options: VaultOptions & { readonly wipes?: boolean },
  system: System,
): number {
  const all = contents.map((one) => ({ ...one, to: options.output ?? one.name }));
  const staged = new Map<string, StagedFile>();
  const changed: string[] = [];
  let current = '';
  try {
    for (const { name, content, to } of all) {
      current = to;
      if (to === standardStream) system.out.write(Buffer.from(content));
      else if (!staged.has(to))
        staged.set(to, stageFile(to, content, { wipes: options.wipes === true && to === name }));
    }
    for (const [to, file] of staged) {
      current = to;
      file.commit();
      changed.push(`"${to}"`);
    }
    return exitCodes.ok;
  } catch (error) {
    const help = changed.length === 0 ? 'No file was changed' : `Only these files were changed: ${changed.join(', ')}`;
    return refuse([unwritable(current, error, help)], system, options);
  } finally {
    for (const file of staged.values()) file.discard();
  }
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? ` (${String(error.code)})` : '';
}
