import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result, tried } from '../../core/result.ts';
import { isVaultFile } from '../../language/vars/vault.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import { runOnTerminal } from '../../system/run-on-terminal.ts';
import type { System } from '../../system/system.ts';
import { vaultIdOf } from '../../language/vault/cipher.ts';
import { unwritable } from '../write-files.ts';
import { readVault, readVaultText, writeContents, wrongFiles } from './content.ts';
import { seal } from './files.ts';
import type { VaultOptions } from './options.ts';
import { wipeFile } from '../../language/vault/replace-file.ts';
import { encryptingPassword, vaultPasswords } from './passwords.ts';

/** Runs `hlb vault edit`. Writes a file only if its content changed, with the same password and label as before. */
export async function edit(names: readonly string[], options: VaultOptions, system: System): Promise<number> {
  const wrong = await wrongFiles(names, (name) => readVaultText(name, system));
  if (wrong.length > 0) return refuse(wrong, system, options);
  const passwords = await vaultPasswords(options, system, false);
  if (!passwords.ok) return refuse([passwords.error], system, options);
  for (const name of names) {
    const opened = await readVault(name, passwords.value, system);
    if (!opened.ok) return refuse([opened.error], system, options);
    const { content, text, by } = opened.value;
    const edited = await editContent(content, name, system);
    if (!edited.ok) return refuse([edited.error], system, options);
    if (edited.value.equals(content)) {
      system.err.write(`"${name}" is unchanged\n`);
      continue;
    }
    const sealed = seal(edited.value, { id: vaultIdOf(text), password: by.password });
    const code = writeContents([{ name, content: sealed }], options, system);
    if (code !== exitCodes.ok) return code;
  }
  return exitCodes.ok;
}

/** Runs `hlb vault create`, which creates a file that only its owner can read. */
export async function create(name: string, options: VaultOptions, system: System): Promise<number> {
  if (existsSync(name))
    return refuse(
      [problem('cli/unwritable-file', `"${name}" already exists`, `Write "hlb vault edit ${name}"`)],
      system,
      options,
    );
  const password = await encryptingPassword(options, system);
  if (!password.ok) return refuse([password.error], system, options);
  const edited = await editContent(Buffer.alloc(0), name, system);
  if (!edited.ok) return refuse([edited.error], system, options);
  mkdirSync(dirname(name), { recursive: true });
  return writeContents([{ name, content: seal(edited.value, password.value) }], options, system);
}

/**
 * Opens content in an editor and returns the result. The temporary folder is accessible only to the user, and is always
 * wiped.
 */
async function editContent(content: Buffer, name: string, system: System): Promise<Result<Buffer, Diagnostic>> {
  const noCopy = (error: unknown): Result<never, Diagnostic> =>
    err(
      unwritable(tmpdir(), error, `"${name}" is unchanged. Set TMPDIR to another folder for the copy that is edited`),
    );
  let folder: string;
  try {
    folder = mkdtempSync(join(tmpdir(), 'hlb-vault-'));
  } catch (error) {
    return noCopy(error);
  }
  const path = join(folder, `edit${extname(name)}`);
  // The editor handles Ctrl-C itself. Other signals end hlb, so wipe the text first.
  system.onSignal('SIGINT', () => {});
  for (const signal of ['SIGTERM', 'SIGHUP'] as const)
    system.onSignal(signal, () => {
      wipeFolder(folder);
      system.exit(exitCodes.interrupted);
    });
  try {
    writeFileSync(path, content, { mode: 0o600, flag: 'wx' });
    return await editFile(path, system);
  } catch (error) {
    return noCopy(error);
  } finally {
    wipeFolder(folder);
  }
}

async function editFile(path: string, { env }: System): Promise<Result<Buffer, Diagnostic>> {
  const editor = [env['EDITOR'], env['VISUAL']].find((one) => one !== undefined && one.trim() !== '') ?? 'vi';
  // EDITOR may contain arguments, such as "code --wait".
  const { code } = await runOnTerminal('/bin/sh', ['-c', `${editor} "$@"`, editor, path]);
  if (code !== 0) {
    const message = `The editor "${editor}" ended with exit code ${code}, so nothing was written`;
    return err(problem('cli/editor', message, code === 127 ? 'Set EDITOR to a program that is there' : undefined));
  }
  const edited = readFileSync(path);
  return isVaultFile(edited)
    ? err(problem('cli/not-a-vault', 'The edited text is a vault itself, so nothing was written'))
    : ok(edited);
}

/** Wipes all files in a folder, since editors may leave copies beside the edited file. */
function wipeFolder(folder: string): void {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) tried(() => wipeFile(path));
  }
  rmSync(folder, { recursive: true, force: true });
}
