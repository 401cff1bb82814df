import { randomInt } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { decodeText } from '../../core/text-file.ts';
import type { KeptPassword, PasswordRequest } from '../../engine/options.ts';
import { replaceFile } from '../../language/vault/replace-file.ts';

const saltCharacters = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

/**
 * Creates the password store for Ansible's `password` lookup, which keeps passwords in files on the controller. Reads
 * existing files, and generates and writes missing passwords. In check mode, generated passwords are kept only in
 * memory.
 */
export function createPasswords(): (request: PasswordRequest) => KeptPassword {
  const made = new Map<string, KeptPassword>();
  return ({ path, length, alphabet, initial, saltSize, write }) => {
    const draw = (signs: string, count: number): string =>
      Array.from({ length: count }, () => signs[randomInt(signs.length)] ?? '').join('');
    const keeps = path !== '/dev/null';
    const before = keeps
      ? existsSync(path)
        ? parse(decodeText(path, readFileSync(path)))
        : made.get(path)
      : undefined;
    const text = before?.text ?? initial ?? draw(alphabet, length);
    const salt = before?.salt ?? (saltSize === undefined ? undefined : draw(saltCharacters, saltSize));
    const password: KeptPassword = { text, ...(salt === undefined ? {} : { salt }) };
    if (!keeps) return password;
    const isNew = !existsSync(path);
    if (write && (isNew || before?.salt !== salt)) {
      makeFolder(dirname(path));
      try {
        if (isNew) writeFileSync(path, lineOf(password), { mode: 0o600, flag: 'wx' });
        else replaceFile(path, lineOf(password));
      } catch (error) {
        if (!isNew || !existsSync(path)) throw error;
        // Another run may have created the file in the meantime; its password then applies.
        if (error instanceof Error && 'code' in error && error.code === 'EEXIST')
          return parse(decodeText(path, readFileSync(path)));
        // A full disk leaves an empty file, which would count as an empty password.
        rmSync(path);
        throw error;
      }
      chmodSync(path, 0o600);
    }
    made.set(path, password);
    return password;
  };
}

function lineOf({ text, salt }: KeptPassword): string {
  return `${text}${salt === undefined ? '' : ` salt=${salt}`}\n`;
}

/** Creates a folder and its parents one by one, since Node's recursive mkdir never returns below /proc. */
function makeFolder(path: string): void {
  if (existsSync(path)) return;
  if (dirname(path) !== path) makeFolder(dirname(path));
  mkdirSync(path, { mode: 0o700 });
}

/** Parses `password salt=…`, the format of Ansible. */
function parse(content: string): KeptPassword {
  const [, text = '', salt] = /^(.*?)(?: salt=(\S+))?(?: ident=\S+)?$/s.exec(content.trimEnd()) ?? [];
  return { text, ...(salt === undefined ? {} : { salt }) };
}
