import { connect as dial, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Algorithms, ServerHostKeyAlgorithm } from 'ssh2';
import { endpointText } from '../../core/address.ts';
import type { Clock } from '../../core/clock.ts';
import { messageOf, ok, type Result } from '../../core/result.ts';
import type { Target } from '../session.ts';
import { codeOf, fail, type SshConnectFailure } from './failures.ts';
import type { HostKeyCheck } from './host-keys.ts';
import type { Patience } from './patience.ts';
import type { Link } from './pipe.ts';
import type { SshAuth } from './ssh-auth.ts';
import { createSshLink } from './ssh-link.ts';
import type { SshSettings } from './ssh-settings.ts';

export interface SshConnectOptions {
  readonly target: Target;
  readonly settings: SshSettings;
  readonly check: HostKeyCheck;
  readonly auth: SshAuth;
  readonly patience: Patience;
  readonly clock: Clock;
  readonly keepaliveMs: number;
  readonly signal: AbortSignal;
  /** The stream through the last jump host. */
  readonly through?: Duplex;
  /** Waits until the controller has time for another login. */
  readonly turn: <T>(logIn: () => Promise<T>) => Promise<T>;
}

/** Connects with ssh2. Makes one attempt. */
export async function connectSsh(options: SshConnectOptions): Promise<Result<Link, SshConnectFailure>> {
  const stream = options.through === undefined ? await dialHost(options) : ok(options.through);
  if (!stream.ok) return stream;
  // The host may close the connection while the login waits for its turn.
  stream.value.on('error', () => undefined);
  return options.turn(() => logIn(stream.value, options));
}

async function logIn(stream: Duplex, options: SshConnectOptions): Promise<Result<Link, SshConnectFailure>> {
  const { target, settings, check, clock, signal } = options;
  const name = target.name;
  const stopped = (): ReturnType<typeof fail> => {
    stream.destroy();
    return fail('aborted', `Stopped on request while connecting to "${name}"`);
  };
  if (signal.aborted) return stopped();
  if (stream.destroyed) return explain(new Error('it waited for too long'), options);
  const { NodeSSH } = await import('node-ssh');
  const ssh = new NodeSSH();
  let refused: SshConnectFailure | undefined;
  const onAbort = (): void => {
    stream.destroy();
  };
  signal.addEventListener('abort', onAbort, { once: true });
  let late = false;
  const cancel = options.patience.start(() => {
    late = true;
    stream.destroy();
  });
  try {
    await ssh.connect({
      sock: stream,
      username: settings.user,
      // ssh2's own time limit is disabled, because hlb's pauses while the user is asked a question.
      readyTimeout: 0,
      keepaliveInterval: options.keepaliveMs,
      keepaliveCountMax: 3,
      authHandler: options.auth.handler,
      ...algorithmsOf(check),
      hostVerifier: (key: Buffer, verify: (valid: boolean) => void) => {
        const verdict = check.verify(key);
        if (!verdict.ok) refused = verdict.error;
        verify(verdict.ok);
      },
    });
    return ok(createSshLink(name, settings.user, ssh, clock, stream));
  } catch (error) {
    if (signal.aborted) return stopped();
    stream.destroy();
    if (refused !== undefined) return { ok: false, error: refused };
    return late ? tooLate(options) : explain(error, options);
  } finally {
    cancel();
    signal.removeEventListener('abort', onAbort);
  }
}

function algorithmsOf(check: HostKeyCheck): { readonly algorithms?: Algorithms } {
  const serverHostKey = (check.algorithms() ?? []).filter(isHostKeyAlgorithm);
  return serverHostKey.length === 0 ? {} : { algorithms: { serverHostKey } };
}

/** Reports whether ssh2 can verify this key algorithm. */
function isHostKeyAlgorithm(name: string): name is ServerHostKeyAlgorithm {
  return /^(ssh-ed25519|ecdsa-sha2-nistp(256|384|521)|rsa-sha2-(256|512)|ssh-rsa)$/.test(name);
}

/** Connects with TCP_NODELAY set from the first byte, because Nagle's algorithm adds 40 ms per round trip here. */
async function dialHost({
  target,
  settings,
  patience,
  signal,
}: SshConnectOptions): Promise<Result<Socket, SshConnectFailure>> {
  const { host, port } = settings;
  const socket = dial({
    host,
    port,
    noDelay: true,
    ...(settings.family === undefined ? {} : { family: settings.family }),
  });
  return new Promise((resolve) => {
    const place = endpointText(host, port);
    const where = host === target.name ? place : `"${target.name}" at ${place}`;
    const done = (result: Result<Socket, SshConnectFailure>): void => {
      socket.off('error', onError);
      cancel();
      signal.removeEventListener('abort', onAbort);
      if (!result.ok) socket.destroy();
      resolve(result);
    };
    const onAbort = (): void => done(fail('aborted', `Stopped on request while connecting to "${target.name}"`));
    const onError = (error: Error): void => {
      const code = codeOf(error);
      done(fail('unreachable', `Cannot reach ${where}: ${dialMeanings.get(code) ?? messageOf(error)}`, dialHelp(code)));
    };
    const cancel = patience.start(() => {
      const seconds = Math.round(target.connectTimeoutMs / 1000);
      done(fail('unreachable', `Cannot reach ${where}: no answer within ${seconds} s`, dialHelp('ETIMEDOUT')));
    });
    if (signal.aborted) {
      onAbort();
      return;
    }
    signal.addEventListener('abort', onAbort, { once: true });
    socket.once('error', onError);
    socket.once('connect', () => done(ok(socket)));
  });
}

const dialMeanings: ReadonlyMap<string | undefined, string> = new Map([
  ['ECONNREFUSED', 'connection refused'],
  ['EHOSTUNREACH', 'no route to the host'],
  ['ENETUNREACH', 'no route to its network'],
  ['ETIMEDOUT', 'no answer'],
  ['ENOTFOUND', 'the name is not known'],
  ['EAI_AGAIN', 'the name server does not answer'],
  ['ECONNRESET', 'connection reset'],
]);

function dialHelp(code: string | undefined): { readonly retry: 'transient'; readonly help: string } {
  const help = (text: string) => ({ retry: 'transient' as const, help: text });
  if (code === 'ECONNREFUSED') return help('Check that sshd runs there, and ansible_port');
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return help('Check ansible_host and the name server');
  return help('Check that the host is up, ansible_host and ansible_port, and what filters packets in between');
}

function tooLate({ target, settings }: SshConnectOptions) {
  const seconds = Math.round(target.connectTimeoutMs / 1000);
  const where = `"${target.name}" at ${endpointText(settings.host, settings.port)}`;
  return fail('unreachable', `${where} answers, but accepted no SSH login within ${seconds} s`, {
    retry: 'transient',
    help: 'Check that the port is that of sshd, and the load of the host',
  });
}

/** Converts an error of ssh2 to a failure with a helpful message. */
function explain(
  error: unknown,
  { target, settings, auth }: SshConnectOptions,
): { readonly ok: false; readonly error: SshConnectFailure } {
  const name = target.name;
  const where = `${settings.user}@${endpointText(settings.host, settings.port)}`;
  const message = messageOf(error);
  const level = typeof error === 'object' && error !== null && 'level' in error ? error.level : undefined;
  if (level === 'client-authentication' || level === 'agent' || /Too many authentication failures/.test(message)) {
    const { tried, problems: reported } = auth.story();
    const problems = level === 'agent' ? [...reported, `the agent: ${message}`] : reported;
    const offered = tried.length === 0 ? 'there is no key or password to offer' : `it refused ${tried.join(', ')}`;
    return fail('auth-failed', `Cannot log in to "${name}" as ${where}: ${offered}`, {
      help:
        problems.length > 0 ? problems.join('; ') : 'Check ansible_user, the key and the authorized_keys of that user',
    });
  }
  if (level === 'handshake' || /no matching/i.test(message)) {
    return fail('unreachable', `Cannot agree with "${name}" on how to encrypt: ${message}`, {
      help: 'Set connection: openssh for this host, or allow a common algorithm in its sshd_config',
    });
  }
  // A host that closes the connection before the end of the handshake is busy: sshd drops connections above
  // MaxStartups.
  const failed = fail(
    'unreachable',
    `"${name}" at ${endpointText(settings.host, settings.port)} closed the connection before the login: ${message}`,
    {
      retry: 'transient',
      help: 'Check the log of its sshd; MaxStartups limits how many may log in at once',
    },
  );
  return { ok: false, error: { ...failed.error, again: true } };
}
