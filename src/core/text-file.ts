import type { Diagnostic } from './diagnostic.ts';
import { err, ok, type Result } from './result.ts';

const utf8 = new TextDecoder('utf-8', { fatal: true });

/** The error of `decodeText`. Like other errors of reading a file, it is thrown. */
export class NotUtf8 extends Error {
  override readonly name = 'NotUtf8';
  readonly diagnostic: Diagnostic;

  constructor(message: string, help: string) {
    super(`${message}. ${help}`);
    this.diagnostic = { code: 'cli/not-utf8', severity: 'error', message, help };
  }
}

/**
 * Returns the text of a file of the controller, without a byte order mark. Every text file is decoded here. Throws
 * `NotUtf8`, because a guessed encoding would send garbled text to the hosts.
 */
export function decodeText(path: string, bytes: Uint8Array, from: 'file' | 'vault' = 'file'): string {
  try {
    return utf8.decode(bytes);
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    const convert = `"file ${path}" shows its encoding, and "iconv -f ENCODING -t UTF-8 ${path}" prints it converted`;
    throw from === 'file'
      ? new NotUtf8(`"${path}" is not UTF-8`, `Save it as UTF-8: ${convert}`)
      : new NotUtf8(
          `The text in the vault "${path}" is not UTF-8`,
          `Run "hlb vault decrypt ${path}", save it as UTF-8, and encrypt it again: ${convert}`,
        );
  }
}

/** Runs code that reads text files, and returns the error of the first one that is not UTF-8. */
export function readingText<T>(read: () => T): Result<T, NotUtf8> {
  try {
    return ok(read());
  } catch (error) {
    if (error instanceof NotUtf8) return err(error);
    throw error;
  }
}

/**
 * Converts a script that was saved on Windows: a byte order mark hides its "#!", and a shell takes CR for a part of a
 * word. The first line decides, since a script for Unix may contain CRLF as data.
 */
export function unixScript(script: string): string {
  const text = script.replace(/^\uFEFF/, '');
  return /^[^\n\0]*\r\n/.test(text) ? text.replaceAll('\r\n', '\n') : text;
}
