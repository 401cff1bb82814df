import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Redactor } from '../../core/redact.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { meantPath } from '../../project/inventory/text.ts';
import { localFiles } from '../../system/files.ts';
import { problem } from '../problem.ts';
import type { Ask } from '../../system/prompt.ts';

/** The options that supply passwords. */
export interface PasswordOptions {
  readonly askPass?: true;
  readonly askBecomePass?: true;
  readonly becomePasswordFile?: string;
}

export interface Passwords {
  readonly login?: string | undefined;
  readonly become?: string | undefined;
}

/** Reads or asks for the requested passwords, unless they are known, and registers them as secrets. */
export async function readPasswords(
  options: PasswordOptions,
  ask: Ask,
  redactor: Redactor,
  known?: Passwords,
): Promise<Result<Passwords, Diagnostic>> {
  if (known !== undefined) {
    for (const secret of [known.login, known.become]) if (secret !== undefined) redactor.register(secret);
    return ok(known);
  }
  const login = options.askPass === true ? await ask('SSH password:', false) : undefined;
  if (options.askPass === true && login === undefined) return err(nobody('-k'));
  const become = await becomePassword(options, ask, login);
  if (!become.ok) return become;
  for (const secret of [login, become.value]) if (secret !== undefined) redactor.register(secret);
  return ok({ login, become: become.value });
}

async function becomePassword(
  { askBecomePass, becomePasswordFile: path }: PasswordOptions,
  ask: Ask,
  login: string | undefined,
): Promise<Result<string | undefined, Diagnostic>> {
  if (path !== undefined) {
    const text = localFiles.readFile(path);
    if (text !== undefined) return ok(text.replace(/\r?\n$/, ''));
    const message = `--become-password-file names "${path}", which is not there`;
    return err(problem('cli/unreadable-file', message, meantPath(path)));
  }
  if (askBecomePass !== true) return ok(undefined);
  const hint = login === undefined ? '' : ' [the same as the SSH password]';
  const answer = await ask(`BECOME password${hint}:`, false);
  if (answer === undefined) return err(nobody('-K'));
  return ok(answer === '' && login !== undefined ? login : answer);
}

function nobody(option: string): Diagnostic {
  const help = option === '-K' ? 'Give --become-password-file' : 'Use a key, or an agent that holds one';
  return problem('cli/no-terminal', `${option} asks for a password, and there is no terminal to ask on`, help);
}
