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
import { err, ok, type Result } from '../../core/result.ts';
import { isVaultText } from '../../vars/vault.ts';
import { problem } from '../problem.ts';
import { runOnTerminal } from '../../system/run-on-terminal.ts';
import type { System } from '../../system/system.ts';
import { vaultIdOf } from '../../vault/cipher.ts';
import { readVault, readVaultText, wrongFiles } from './content.ts';
import { endCommand } from './end-command.ts';
import { seal } from './files.ts';
import type { VaultOptions } from './options.ts';
import { wipeFile } from '../../vault/replace-file.ts';
import { encryptingPassword, vaultPasswords } from './secrets.ts';
import { writeContents } from './write-content.ts';

/** Runs `hlb vault edit`. Writes a file only if its content changed, with the same password and label as before. */
export async function edit(names: readonly string[], options: VaultOptions, system: System): Promise<number> {
  const wrong = await wrongFiles(names, (name) => readVaultText(name, system));
  if (wrong.length > 0) return endCommand(wrong, options, system);
  const passwords = await vaultPasswords(options, system, false);
  if (!passwords.ok) return endCommand([passwords.error], options, system);
  for (const name of names) {
    const opened = await readVault(name, passwords.value, system);
    if (!opened.ok) return endCommand([opened.error], options, system);
    const { content, text, by } = opened.value;
    const edited = await editContent(content, name, system);
    if (!edited.ok) return endCommand([edited.error], options, system);
    if (edited.value.equals(content)) {
      system.err.write(`"${name}" is unchanged\n`);
      continue;
    }
    const sealed = seal(edited.value, { id: vaultIdOf(text), password: by.password });
    const unwritten = writeContents([{ name, content: sealed }], { output: undefined, wipes: false }, system);
    if (unwritten.length > 0) return endCommand(unwritten, options, system);
  }
  return exitCodes.ok;
}

/** Runs `hlb vault create`, which creates a file that only its owner can read. */
export async function create(name: string, options: VaultOptions, system: System): Promise<number> {
  if (existsSync(name))
    return endCommand(
      [problem('cli/unwritable-file', `"${name}" already exists`, `Write "hlb vault edit ${name}"`)],
      options,
      system,
    );
  const password = await encryptingPassword(options, system);
  if (!password.ok) return endCommand([password.error], options, system);
  const edited = await editContent(Buffer.alloc(0), name, system);
  if (!edited.ok) return endCommand([edited.error], options, system);
  mkdirSync(dirname(name), { recursive: true });
  const written = { name, content: seal(edited.value, password.value) };
  return endCommand(writeContents([written], { output: undefined, wipes: false }, system), options, system);
}

/**
 * Opens content in an editor and returns the result. The temporary folder is accessible only to the user, and is always
 * wiped.
 */
async function editContent(content: Buffer, name: string, system: System): Promise<Result<Buffer, Diagnostic>> {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-vault-'));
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
  return isVaultText(edited.toString('latin1'))
    ? err(problem('cli/not-a-vault', 'The edited text is a vault itself, so nothing was written'))
    : ok(edited);
}

/** Wipes all files in a folder, since editors may leave copies beside the edited file. */
function wipeFolder(folder: string): void {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    if (statSync(path, { throwIfNoEntry: false })?.isFile() === true) wipeFile(path);
  }
  rmSync(folder, { recursive: true, force: true });
}
