import type { Result } from '../../core/result.ts';
import type { Location } from '../../core/source.ts';

/**
 * Decrypts a text that begins with `$ANSIBLE_VAULT;`. The implementation must register the result with the redactor.
 * The error is one sentence, such as `None of the 2 vault passwords opens it`.
 */
export type Decrypt = (text: string, at: Location) => Result<string, string>;

export function isVaultText(text: string): boolean {
  return /^\s*\$ANSIBLE_VAULT;/.test(text);
}

/**
 * Recognizes a vault by the first bytes of a file, also behind a byte order mark or in UTF-16. Otherwise such a vault
 * would reach a host still encrypted.
 */
export function isVaultFile(bytes: Uint8Array): boolean {
  return isVaultText(String.fromCharCode(...bytes.subarray(0, 64).filter((byte) => byte > 0 && byte < 0xbb)));
}
