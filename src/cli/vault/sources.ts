import type { Diagnostic } from '../../core/diagnostic.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { VaultInput } from '../option-values.ts';
import { problem } from '../problem.ts';
import { defaultId } from '../../language/vault/cipher.ts';

export interface PasswordFile {
  readonly kind: 'file';
  readonly path: string;
  /** The label of the password. */
  readonly id: string;
  /** The option or environment variable that names the file. */
  readonly by: string;
}

/** The source of a vault password: a file or program, or a prompt. */
export type PasswordSource = PasswordFile | { readonly kind: 'prompt'; readonly id: string; readonly by: string };

/**
 * Returns the password sources in Ansible's order: labelled ones, then files, then the prompt. For labels, the
 * environment comes before the command line; for files, it comes after.
 */
export function passwordSources(
  { vaultId = [], vaultPasswordFile = [], askVaultPass }: VaultInput,
  env: NodeJS.ProcessEnv,
): Result<readonly PasswordSource[], Diagnostic> {
  const ids = [
    ...(env['ANSIBLE_VAULT_IDENTITY_LIST'] ?? '')
      .split(',')
      .map((text) => text.trim())
      .filter((text) => text !== '')
      .map((text) => labelled(text, 'ANSIBLE_VAULT_IDENTITY_LIST')),
    ...vaultId.map((text) => labelled(text, '--vault-id')),
  ];
  const files = vaultPasswordFile.map((path) => file(path, '--vault-password-file'));
  for (const name of ['HLB_VAULT_PASSWORD_FILE', 'ANSIBLE_VAULT_PASSWORD_FILE']) {
    const path = env[name] ?? '';
    if (path !== '') files.push(file(path, name));
  }
  const asked: readonly PasswordSource[] =
    askVaultPass === true ? [{ kind: 'prompt', id: defaultId, by: '--ask-vault-pass' }] : [];
  const sources = [...ids, ...files, ...asked];
  const wrong = sources.find(({ id }) => id.includes(';'));
  if (wrong === undefined) return ok(sources);
  return err(problem('cli/vault-id', `${wrong.by} has the label "${wrong.id}", and a label cannot hold ";"`));
}

/** Parses `label@source`. The label is optional. */
export function labelled(text: string, by: string): PasswordSource {
  const at = text.indexOf('@');
  const label = at === -1 ? '' : text.slice(0, at);
  const source = text.slice(at + 1);
  const id = label === '' ? defaultId : label;
  return source === 'prompt' ? { kind: 'prompt', id, by } : { kind: 'file', id, path: source, by };
}

export function file(path: string, by: string): PasswordSource {
  return { kind: 'file', id: defaultId, path, by };
}
