import { constants } from 'node:buffer';
import { textOf } from '../../core/bytes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { isVaultText } from '../../vars/vault.ts';
import type { RunOptions } from '../options.ts';

/** Returns the text of a file of the controller, decrypted if the whole file is an Ansible Vault. */
export type Opener = (path: string, bytes: Uint8Array) => Result<string, string>;

/** Registers every line of decrypted files as a secret. */
export function createOpener({ decrypt, onSecret }: Pick<RunOptions, 'decrypt' | 'onSecret'>): Opener {
  return (path, bytes) => {
    if (bytes.length > constants.MAX_STRING_LENGTH)
      return err(`"${path}" has ${bytes.length} bytes, more than a text can hold; send it with "copy" and "src"`);
    const text = textOf(bytes);
    if (!isVaultText(text)) return ok(text);
    if (decrypt === undefined) return err(`"${path}" is an Ansible Vault, and no password for it is given`);
    const plain = decrypt(text, { source: { path, text }, start: 0, end: 0 });
    if (!plain.ok) return err(`Cannot decrypt "${path}": ${plain.error}`);
    for (const line of plain.value.split('\n')) onSecret(line.trim());
    return plain;
  };
}
