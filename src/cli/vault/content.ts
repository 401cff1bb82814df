import { existsSync, readFileSync, statSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { meantPath } from '../../inventory/text.ts';
import { isVaultText } from '../../vars/vault.ts';
import { replaceFile } from '../../vault/replace-file.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { type Opened, openWith, type VaultPassword } from '../../vault/open.ts';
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
  if (!read.ok || !isVaultText(read.value.toString('latin1'))) return read;
  const help = '"hlb vault rekey" gives it another password';
  return err(problem('cli/not-a-vault', `${shownName(name)} is encrypted already`, help));
}

export async function readVaultText(name: string, system: System): Promise<Result<string, Diagnostic>> {
  const read = await readContent(name, system);
  if (!read.ok) return read;
  const text = read.value.toString('latin1');
  if (isVaultText(text)) return ok(text);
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

/** Writes each content to the file that it came from, or to `output`. Returns the exit code. */
export function writeContents(
  contents: readonly Written[],
  options: VaultOptions & { readonly wipes?: boolean },
  system: System,
): number {
  const wrong = contents.flatMap(({ name, content }) => {
    const to = options.output ?? name;
    if (to === standardStream) {
      system.out.write(Buffer.from(content));
      return [];
    }
    try {
      replaceFile(to, content, { wipes: options.wipes === true && to === name });
      return [];
    } catch (error) {
      return [problem('cli/unwritable-file', `"${to}" cannot be written${codeOf(error)}`, helpFor(to))];
    }
  });
  return wrong.length === 0 ? exitCodes.ok : refuse(wrong, system, options);
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? ` (${String(error.code)})` : '';
}

function helpFor(path: string): string | undefined {
  return statSync(path, { throwIfNoEntry: false }) === undefined ? undefined : 'The file is as it was';
}
