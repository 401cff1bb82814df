import { readFileSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { ParsedKey } from 'ssh2';
import { getOrAdd } from '../../core/memo.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import { decodeText } from '../../core/text-file.ts';
import { codeOf } from './failures.ts';
import type { Prompt } from './options.ts';

/** A private key, or the reason why it cannot be used. */
export type KeyResult = Result<ParsedKey, string>;

export interface SshKeys {
  /** Reads a private key, once per file. Asks for the passphrase if it is needed and not given. */
  readonly load: (path: string, passphrase: string | undefined) => Promise<KeyResult>;
  /** Returns the public key from `path.pub`, if that file exists. */
  readonly publicOf: (path: string) => Promise<Buffer | undefined>;
}

/** A copy from a terminal adds spaces after base64 and dashes. The space after "Comment:" in PuTTY's format must stay. */
const pastedSpaces = /(?<=[-\w+/=])[ \t]+$/gm;

const expectedFormat =
  'expected lines between "-----BEGIN OPENSSH PRIVATE KEY-----" and its end. "ssh-keygen -p -f FILE" converts a key of another format';

export function createSshKeys(prompt: Prompt | undefined): SshKeys {
  const keys = new Map<string, Promise<KeyResult>>();
  const publics = new Map<string, Promise<Buffer | undefined>>();

  const read = async (path: string, passphrase: string | undefined): Promise<KeyResult> => {
    const { default: ssh2 } = await import('ssh2');
    let text: string;
    try {
      // Every login waits for this, and an asynchronous read takes four turns of a busy event loop. A pipe may block.
      text = decodeText(path, statSync(path).isFile() ? readFileSync(path) : await readFile(path));
    } catch (error) {
      return err(
        codeOf(error) === 'ENOENT' ? `"${path}" does not exist` : `Cannot read "${path}": ${messageOf(error)}`,
      );
    }
    const parse = (word: string | undefined): KeyResult => {
      const parsed = ssh2.utils.parseKey(text.replace(pastedSpaces, ''), word);
      if (parsed instanceof Error) {
        const why = parsed.message === 'Unsupported key format' ? expectedFormat : parsed.message;
        return err(`Cannot use the key "${path}": ${why}`);
      }
      const key = Array.isArray(parsed) ? parsed[0] : parsed;
      if (key === undefined || !key.isPrivateKey()) return err(`"${path}" holds no private key`);
      return ok(key);
    };
    const first = parse(passphrase);
    if (first.ok || passphrase !== undefined || !/encrypted|passphrase/i.test(first.error)) return first;
    if (prompt === undefined)
      return err(`The key "${path}" needs a passphrase; add it to ssh-agent, or set ansible_private_key_passphrase`);
    const word = await prompt({ text: `Passphrase for ${path}: `, echo: false });
    return word === undefined ? err(`The key "${path}" needs a passphrase, and none was given`) : parse(word);
  };

  return {
    load: (path, passphrase) => getOrAdd(keys, JSON.stringify([path, passphrase]), () => read(path, passphrase)),
    publicOf: (path) =>
      getOrAdd(publics, path, async () => {
        try {
          const [, base64] = decodeText(`${path}.pub`, await readFile(`${path}.pub`))
            .trim()
            .split(/\s+/);
          return base64 === undefined ? undefined : Buffer.from(base64, 'base64');
        } catch {
          return undefined;
        }
      }),
  };
}
