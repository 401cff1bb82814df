import { type ChildProcessByStdio, spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import type { Clock } from '../../core/clock.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import { lastLines } from '../../core/last-lines.ts';
import type { Target } from '../session.ts';
import { fail, type SshConnectFailure } from './failures.ts';
import { createChannels } from './openssh-channels.ts';
import { explainOpenssh } from './openssh-failure.ts';
import { outOfPatience } from './patience.ts';
import type { Link } from './pipe.ts';
import type { SshSettings } from './ssh-settings.ts';
import { targetArguments } from './target-arguments.ts';

export interface OpensshOptions {
  readonly target: Target;
  readonly settings: SshSettings;
  readonly clock: Clock;
  readonly keepaliveMs: number;
  readonly env: NodeJS.ProcessEnv;
  readonly signal: AbortSignal;
}

/** The output of the master connection after the login. */
const readyLine = 'hlb-ready';

/** Answers ssh's questions, because there is no terminal. The secrets are only in the environment of ssh. */
const askpass = `#!/bin/sh
case $1 in *[Pp]assphrase*) printf '%s\\n' "$HLB_PASSPHRASE";; *) printf '%s\\n' "$HLB_PASSWORD";; esac
`;

/**
 * Opens a master connection with the system's ssh. Each channel is a client that uses the master's socket. Makes one
 * attempt.
 */
export async function openOpensshLink(options: OpensshOptions): Promise<Result<Link, SshConnectFailure>> {
  const { target, settings, clock } = options;
  const name = target.name;
  // The path must be short, because the path of a socket is limited to about 100 bytes.
  const dir = await mkdtemp(join(tmpdir(), 'hlb-'));
  const clean = async (): Promise<void> => rm(dir, { recursive: true, force: true });
  const socket = join(dir, 's');
  const env = await environmentOf(options, dir);
  const master = spawn('ssh', [...masterArguments(options, socket), '--', target.address], {
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  let stderr = '';
  master.stderr.on('data', (chunk: Buffer) => {
    stderr = (stderr + chunk.toString('utf8')).slice(-16_384);
  });
  let lost: string | undefined;
  const ended = new Promise<void>((resolve) => {
    const done = (why: string): void => {
      lost ??= why;
      resolve();
      void clean();
    };
    master.once('error', (error) => done(`ssh cannot be started: ${messageOf(error)}`));
    master.once('close', () => done(lastLines(stderr, 1) ?? 'the host closed it'));
  });
  const up = await untilReady(master, ended, options);
  if (!up.ok) {
    master.kill();
    await ended;
    return explainLogin(options, up.error, stderr, lost ?? 'it ended');
  }

  return ok({
    user: settings.user,
    lost: () => lost,
    ...createChannels({ name, address: target.address, socket, dir, env, lost: () => lost }),
    close: async () => {
      lost ??= 'it was closed';
      master.kill();
      await Promise.race([ended, clock.sleep(1000)]);
      await clean();
    },
  });
}

function masterArguments(options: OpensshOptions, socket: string): readonly string[] {
  const words = ['ControlPersist=no', 'PermitLocalCommand=yes', `LocalCommand=echo ${readyLine}`];
  const flags = ['-M', '-N', '-T', '-a', '-x', '-S', socket];
  return [
    ...flags,
    ...words.flatMap((option) => ['-o', option]),
    ...aliveArguments(options),
    ...loginArguments(options),
  ];
}

/** Returns the arguments with which a master ends if the host does not answer any more. */
export function aliveArguments({ keepaliveMs }: OpensshOptions): readonly string[] {
  return ['-o', `ServerAliveInterval=${Math.ceil(keepaliveMs / 1000)}`, '-o', 'ServerAliveCountMax=3'];
}

/** Returns the failure of a login that ended, or that took too long. */
export function explainLogin(
  { target, settings, signal }: OpensshOptions,
  end: 'ended' | 'late',
  stderr: string,
  why: string,
): { readonly ok: false; readonly error: SshConnectFailure } {
  const name = target.name;
  if (signal.aborted) return fail('aborted', `Stopped on request while connecting to "${name}"`);
  if (end === 'ended') return explainOpenssh(name, settings, stderr, why);
  return fail('unreachable', `"${name}" accepted no ssh login within ${Math.round(target.connectTimeoutMs / 1000)} s`, {
    retry: 'transient',
    stderr: lastLines(stderr) ?? 'ssh said nothing',
  });
}

/** Returns the arguments with which ssh logs in to a host, without asking at the terminal. */
export function loginArguments({ target, settings }: OpensshOptions): readonly string[] {
  const words = [
    // hlb needs ssh's messages to find out whether and why a login failed.
    'LogLevel=INFO',
    'RemoteCommand=none',
    'ClearAllForwardings=yes',
    `ConnectTimeout=${Math.ceil(target.connectTimeoutMs / 1000)}`,
    'NumberOfPasswordPrompts=1',
    ...(target.password === undefined && target.passphrase === undefined ? ['BatchMode=yes'] : []),
    `StrictHostKeyChecking=${checking[settings.hostKey]}`,
    ...(target.knownHostsFile === undefined
      ? []
      : [`UserKnownHostsFile="${target.knownHostsFile.replaceAll('%', '%%')}"`]),
  ];
  return [...words.flatMap((option) => ['-o', option]), ...targetArguments(target)];
}

const checking = { strict: 'yes', 'accept-new': 'accept-new', off: 'no' } as const;

/** Returns the environment of ssh, with the answers to its questions if the inventory has them. */
export async function environmentOf({ target, env }: OpensshOptions, dir: string): Promise<NodeJS.ProcessEnv> {
  const { password, passphrase } = target;
  if (password === undefined && passphrase === undefined) return env;
  const file = join(dir, 'askpass');
  await writeFile(file, askpass, { mode: 0o700 });
  return {
    ...env,
    SSH_ASKPASS: file,
    SSH_ASKPASS_REQUIRE: 'force',
    DISPLAY: env['DISPLAY'] ?? ':0',
    HLB_PASSWORD: password ?? '',
    HLB_PASSPHRASE: passphrase ?? '',
  };
}

/** Waits for the output of ssh's LocalCommand, which runs when the login is complete and the socket exists. */
async function untilReady(
  master: ChildProcessByStdio<null, Readable, Readable>,
  ended: Promise<void>,
  { target, clock, signal }: OpensshOptions,
): Promise<Result<void, 'ended' | 'late'>> {
  const done = new AbortController();
  const ready = new Promise<Result<void, never>>((resolve) => {
    let text = '';
    master.stdout.on('data', (chunk: Buffer) => {
      text += chunk.toString('latin1');
      if (text.includes(readyLine)) resolve(ok(undefined));
    });
  });
  const stopped = AbortSignal.any([done.signal, signal]);
  const late = outOfPatience(clock, target.connectTimeoutMs, stopped).then(
    () => err('late' as const),
    () => err('ended' as const),
  );
  const result = await Promise.race([ready, ended.then(() => err('ended' as const)), late]);
  done.abort();
  return result;
}
