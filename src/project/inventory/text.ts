import { closeSync, openSync, readdirSync, readFileSync, readSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { bytesOf } from '../../core/bytes.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { messageOf } from '../../core/result.ts';
import type { Location, Source } from '../../core/source.ts';
import { closestFile } from '../../core/suggest.ts';
import { decodeText, readingText } from '../../core/text-file.ts';
import { type Decrypt, isVaultText } from '../../language/vars/vault.ts';
import type { InventoryCode } from './codes.ts';

/** Returns a path for messages: relative if it is below the working directory, otherwise absolute. */
export function shownPath(path: string): string {
  const short = relative(process.cwd(), resolve(path));
  return short === '' ? '.' : short.startsWith('..') ? resolve(path) : short;
}

/** Returns a location for problems that concern a whole file and not one of its lines. */
export function startOf(path: string): Location {
  return { source: { path: shownPath(path), text: '' }, start: 0, end: 0 };
}

export interface FileText {
  readonly source: Source;
  /** True if the file was encrypted. */
  readonly isSecret: boolean;
}

/** Reads a file and decrypts it if it is a vault. */
export function readText(
  path: string,
  decrypt: Decrypt | undefined,
  report: (diagnostic: Diagnostic) => void,
): FileText | undefined {
  const fail = (code: InventoryCode, message: string, help?: string): undefined => {
    report({ code, severity: 'error', message, at: startOf(path), ...(help !== undefined && { help }) });
  };
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    return fail('inventory/unreadable', `Cannot read "${shownPath(path)}": ${messageOf(error)}`);
  }
  const decoded = (content: Uint8Array, from: 'file' | 'vault'): FileText | undefined => {
    const text = readingText(() => decodeText(shownPath(path), content, from));
    if (text.ok) return { source: { path: shownPath(path), text: text.value }, isSecret: from === 'vault' };
    report({ ...text.error.diagnostic, at: startOf(path) });
    return undefined;
  };
  const file = decoded(bytes, 'file');
  if (file === undefined || !isVaultText(file.source.text)) return file;
  const opened = decrypt?.(file.source.text, startOf(path));
  if (opened?.ok === true) return decoded(bytesOf(opened.value), 'vault');
  const why = opened === undefined ? 'no vault password was given' : opened.error;
  return fail(
    'inventory/encrypted',
    `"${shownPath(path)}" is encrypted: ${why}`,
    'Give the password with --vault-password-file or --ask-vault-pass',
  );
}

/** Returns `Did you mean "x"?` for a path where nothing is, or the folder that is missing. */
export function meantPath(path: string): string | undefined {
  const folder = dirname(resolve(path));
  if (kindOf(folder) !== 'folder') return `There is no folder "${shownPath(folder)}"`;
  const near = closestFile(basename(path), readdirSync(folder));
  return near === undefined ? undefined : `Did you mean "${shownPath(join(folder, near))}"?`;
}

/**
 * Returns the kind of a path, or `undefined` if it does not exist. If the path cannot be examined, such as a link to
 * itself, it counts as a file, so that reading it reports the reason.
 */
export function kindOf(path: string): 'file' | 'folder' | undefined {
  try {
    const stat = statSync(path, { throwIfNoEntry: false });
    return stat === undefined ? undefined : stat.isDirectory() ? 'folder' : 'file';
  } catch {
    return 'file';
  }
}

/** Reads the first bytes of a file. */
export function beginningOf(path: string, bytes: number): Buffer {
  const buffer = Buffer.alloc(bytes);
  try {
    const file = openSync(path, 'r');
    const count = readSync(file, buffer, 0, bytes, 0);
    closeSync(file);
    return buffer.subarray(0, count);
  } catch {
    return Buffer.alloc(0);
  }
}

/** Returns the advice for a script with CRLF. The system takes the CR for a part of the interpreter's name. */
export function lineEndHelp(path: string): string | undefined {
  return /^#![^\n]*\r\n/.test(beginningOf(path, 512).toString('latin1'))
    ? `Its lines end with CRLF, as on Windows. Save it with LF, or run "dos2unix ${shownPath(path)}"`
    : undefined;
}
