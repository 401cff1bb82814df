import { constants } from 'node:buffer';
import { bytesOf, textOf } from '../../core/bytes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { decodeText, readingText } from '../../core/text-file.ts';
import { isVaultFile } from '../../language/vars/vault.ts';
import type { RunOptions } from '../options.ts';

/**
 * Returns the content of a file of the controller, decrypted if the whole file is an Ansible Vault. A `text` must be
 * UTF-8. `bytes` are returned without loss, as by `textOf`.
 */
export type Opener = (path: string, bytes: Uint8Array, as: 'text' | 'bytes') => Result<string, string>;

/** Registers every line of decrypted files as a secret. */
export function createOpener({ decrypt, onSecret }: Pick<RunOptions, 'decrypt' | 'onSecret'>): Opener {
  const open: Opener = (path, bytes, as) => {
    if (bytes.length > constants.MAX_STRING_LENGTH)
      return err(`"${path}" has ${bytes.length} bytes, more than a text can hold; send it with "copy" and "src"`);
    if (!isVaultFile(bytes)) return ok(as === 'text' ? decodeText(path, bytes) : textOf(bytes));
    if (decrypt === undefined) return err(`"${path}" is an Ansible Vault, and no password for it is given`);
    const text = decodeText(path, bytes);
    const plain = decrypt(text, { source: { path, text }, start: 0, end: 0 });
    if (!plain.ok) return err(`Cannot decrypt "${path}": ${plain.error}`);
    for (const line of plain.value.split('\n')) onSecret(line.trim());
    return as === 'text' ? ok(decodeText(path, bytesOf(plain.value), 'vault')) : plain;
  };
  return (path, bytes, as) => {
    const opened = readingText(() => open(path, bytes, as));
    return opened.ok ? opened.value : err(opened.error.message);
  };
}
