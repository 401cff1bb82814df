import { readFileSync, statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import { textOf } from '../../core/bytes.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import { decodeText } from '../../core/text-file.ts';
import { isExecutable } from '../../project/inventory/sources.ts';
import { isVaultFile } from '../../language/vars/vault.ts';
import { lineEndHelp, meantPath } from '../../project/inventory/text.ts';
import { problem } from '../problem.ts';
import { runOnTerminal } from '../../system/run-on-terminal.ts';
import { defaultId } from '../../language/vault/cipher.ts';
import { openWith, type VaultPassword } from '../../language/vault/open.ts';
import type { PasswordFile } from './sources.ts';

/**
 * Reads a password from a file or from the output of a program. The file may be a vault that an earlier password opens.
 * As in Ansible, a password is bytes in any encoding, and a program whose name ends with `-client` receives the label.
 */
export async function readPasswordFile(
  source: PasswordFile,
  before: readonly VaultPassword[],
): Promise<Result<string, Diagnostic>> {
  const { path, by } = source;
  const full = resolve(path);
  if (statSync(full, { throwIfNoEntry: false })?.isFile() !== true)
    return err(problem('cli/unreadable-file', `${by} names "${path}", which cannot be read`, meantPath(path)));
  const password = isExecutable(full) ? await printed(full, source) : plain(readFileSync(full), source, before);
  if (!password.ok || password.value !== '') return password;
  return err(problem('cli/vault-password', `${by} names "${path}", which gives an empty password`));
}

function plain(
  bytes: Buffer,
  { path, by }: PasswordFile,
  before: readonly VaultPassword[],
): Result<string, Diagnostic> {
  if (!isVaultFile(bytes)) return ok(textOf(bytes).trim());
  const opened = openWith(decodeText(path, bytes), before);
  if (opened.ok) return ok(textOf(opened.value.content).trim());
  return err(
    problem(
      'cli/vault-password',
      `${by} names "${path}", which is a vault itself: ${opened.error}`,
      'Give the password that opens it before it',
    ),
  );
}

async function printed(full: string, { path, id, by }: PasswordFile): Promise<Result<string, Diagnostic>> {
  const isClient = basename(full, extname(full)).endsWith('-client');
  const result = await runOnTerminal(full, isClient ? ['--vault-id', id] : [], { catches: true }).catch(messageOf);
  if (typeof result === 'string') {
    const help = lineEndHelp(full) ?? 'If it is not a program, remove its executable bit';
    return err(
      problem('cli/vault-password', `${by} names the program "${path}", which does not start: ${result}`, help),
    );
  }
  if (result.code === 0) return ok(result.stdout.replace(/^[\r\n]+|[\r\n]+$/g, ''));
  const what = isClient && id !== defaultId ? ` for the label "${id}"` : '';
  const why = isClient && result.code === 2 ? 'it has no password' : `it ended with exit code ${result.code}`;
  return err(problem('cli/vault-password', `${by} names the program "${path}", and ${why}${what}`, lineEndHelp(full)));
}
