import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { Target } from '../session.ts';
import { quoteAll } from '../quote.ts';
import { createGate } from './retry.ts';
import { targetArguments } from './target-arguments.ts';

/** The output of `ssh -G`: keywords in lower case, each with its values in order. */
export type SshConfig = ReadonlyMap<string, readonly string[]>;

export interface SshConfigReader {
  /** Returns the configuration for a host; undefined if ssh is not installed. */
  readonly read: (target: Target) => Promise<Result<SshConfig | undefined, string>>;
}

/** Reports whether a file exists. Called repeatedly for the same few files, so the caller should cache the results. */
export type FileExists = (path: string) => boolean;

/** Returns whether the user has a Kerberos ticket. Without one, GSSAPI has no effect. */
export function hasTicket(env: NodeJS.ProcessEnv, exists: FileExists): boolean {
  return env['KRB5CCNAME'] !== undefined || exists(`/tmp/krb5cc_${userInfo().uid}`);
}

/** The maximum number of shells that ask ssh at the same time, and of hosts that each of them asks about. */
const concurrency = 4;
const together = 16;

export function createSshConfigReader(
  env: NodeJS.ProcessEnv,
  onWarning: (message: string) => void,
  exists: FileExists,
): SshConfigReader {
  const ask = createAsker(env);
  const known = new Map<string, Promise<Result<SshConfig, string>>>();
  let warned = false;
  return {
    read: async (target) => {
      const args = targetArguments(target);
      const key = JSON.stringify([args, target.address]);
      const asked = known.get(key) ?? ask(args, target.address);
      known.set(key, asked);
      const config = await asked;
      if (config.ok || config.error !== noSsh) return config;
      if (!(target.sshArgs ?? []).every((word) => readByHlb.test(word)))
        return err(
          `${noSsh}, and only it reads ansible_ssh_common_args and ansible_ssh_extra_args. Install OpenSSH's client`,
        );
      if (!warned && exists(join(homedir(), '.ssh', 'config')))
        onWarning(`${noSsh}, so ~/.ssh/config is not read. Install OpenSSH's client`);
      warned = true;
      return ok(undefined);
    },
  };
}

const noSsh = 'ssh is not installed here';

/** The words of the two options that a target has as fields of its own. */
const readByHlb = /^-o$|^(-o)?\s*(StrictHostKeyChecking|UserKnownHostsFile)\b/i;

interface Question {
  readonly args: readonly string[];
  readonly address: string;
  readonly answer: (config: Result<SshConfig, string>) => void;
}

/**
 * Returns a function that runs `ssh -G` for a host. Requests at the same time share a shell, because starting a process
 * takes hlb 3 ms.
 */
function createAsker(
  env: NodeJS.ProcessEnv,
): (args: readonly string[], address: string) => Promise<Result<SshConfig, string>> {
  const gate = createGate(concurrency);
  const waiting: Question[] = [];
  const askNext = async (): Promise<void> => {
    const questions = waiting.splice(0, together);
    if (questions.length > 0) await askSsh(questions, env);
  };
  return async (args, address) =>
    new Promise((answer) => {
      waiting.push({ args, address, answer });
      setImmediate(() => void gate('', askNext));
    });
}

async function askSsh(questions: readonly Question[], env: NodeJS.ProcessEnv): Promise<void> {
  const end = `hlb-${randomBytes(8).toString('hex')}`;
  const text = questions
    .map(({ args, address }) => `ssh -G ${quoteAll([...args, '--', address])} 2>&1; printf %s "${end}$?${end}"`)
    .join('\n');
  const child = spawn('/bin/sh', ['-c', text], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const left = [...questions];
  let stdout = '';
  child.stdout.setEncoding('utf8').on('data', (chunk: string) => {
    stdout += chunk;
    for (let parts = stdout.split(end); parts.length > 2; parts = stdout.split(end)) {
      const [config = '', code = ''] = parts;
      stdout = parts.slice(2).join(end);
      left.shift()?.answer(answerOf(config, code));
    }
  });
  const ended = await new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(messageOf(error)));
    child.once('close', () => resolve('it was ended'));
  });
  for (const { answer } of left) answer(err(`ssh -G: ${ended}`));
}

function answerOf(text: string, code: string): Result<SshConfig, string> {
  if (code === '0') return ok(parseSshConfig(text));
  return err(code === '127' ? noSsh : `ssh -G failed: ${text.trim()}`);
}

export function parseSshConfig(text: string): SshConfig {
  const config = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const at = line.indexOf(' ');
    if (at === -1) continue;
    const key = line.slice(0, at).toLowerCase();
    const values = config.get(key) ?? [];
    values.push(line.slice(at + 1).trim());
    config.set(key, values);
  }
  return config;
}
