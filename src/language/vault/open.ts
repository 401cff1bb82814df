import { bytesOf, plainUtf8 } from '../../core/bytes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { openVault, vaultIdOf } from './cipher.ts';

export interface VaultPassword {
  /** The label in `label@source`. */
  readonly id: string;
  /** The bytes of the password, as `textOf` returns them. */
  readonly password: string;
  /** The file or program that it is from. */
  readonly path?: string | undefined;
}

/** The content of a vault, and the password that opened it. */
export interface Opened {
  readonly content: Buffer;
  readonly by: VaultPassword;
}

/**
 * Decrypts a vault. Tries passwords with the label of the vault first, then all others: as in Ansible, a label is only
 * a hint.
 */
export function openWith(text: string, passwords: readonly VaultPassword[]): Result<Opened, string> {
  const id = vaultIdOf(text);
  const inOrder = [...passwords.filter((one) => one.id === id), ...passwords.filter((one) => one.id !== id)];
  for (const by of inOrder) {
    const result = openVault(text, by.password);
    if (result.ok) return ok({ content: result.value, by });
    if (result.error === 'not-a-vault') return err('The text of the vault is damaged');
  }
  if (passwords.length === 0) return err('No vault password was given');
  const wrong =
    passwords.length === 1 ? 'The vault password is wrong' : `None of the ${passwords.length} vault passwords is right`;
  const path = passwords.find(({ password }) => plainUtf8(bytesOf(password)) === undefined)?.path;
  return err(
    path === undefined ? wrong : `${wrong}. The password in "${path}" is not UTF-8; see "hlb explain cli/not-utf8"`,
  );
}
