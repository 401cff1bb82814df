import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { connect } from 'node:net';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { endpointText } from '../../core/address.ts';
import type { Failure } from '../../core/failure.ts';
import { messageOf, ok, type Result } from '../../core/result.ts';
import { lastLines } from '../../core/last-lines.ts';
import { fail } from './failures.ts';
import type { Link, Pipe, PipeEnd } from './pipe.ts';

/** A master connection of the system's ssh. */
export interface Master {
  /** The host's name in the inventory. */
  readonly name: string;
  readonly address: string;
  readonly socket: string;
  /** A folder for the sockets that are forwarded. */
  readonly dir: string;
  readonly env: NodeJS.ProcessEnv;
  /** Returns why the connection was lost; undefined while it is up. */
  readonly lost: () => string | undefined;
  /** Options with which a command connects by itself if the master refuses it. Without them it fails. */
  readonly alone?: readonly string[];
  /** Ends the clients. */
  readonly signal?: AbortSignal;
}

/** Starts an ssh client that uses the master connection. */
type StartClient = (args: readonly string[]) => ChildProcessWithoutNullStreams;

/** Options for a command without a terminal and without ssh's own messages. */
const quietly = ['-T', '-a', '-x', '-o', 'RemoteCommand=none', '-o', 'LogLevel=ERROR'];
/** If the master is gone, a client must fail instead of opening its own connection. */
const neverAlone = ['-o', 'ProxyCommand=false'];

interface Channels extends Pick<Link, 'exec' | 'forward'> {
  /** Resolves when all commands that were started have ended. */
  readonly idle: () => Promise<unknown>;
  /** Returns whether a command that is running has printed something. */
  readonly hasAnswered: () => boolean;
  /** Resolves when the host has answered, also if it refused another session. */
  readonly answer: () => Promise<unknown>;
}

/**
 * Opens each channel as a client of a master connection. A master also has a mode without a process for each channel
 * (`ssh -O proxy`), but in that mode it ends, for all who use it, as soon as the host refuses a session.
 */
export function createChannels(master: Master): Channels {
  const { name, address, socket, dir, env, lost, signal } = master;
  const client = (args: readonly string[]): ChildProcessWithoutNullStreams =>
    spawn('ssh', ['-S', socket, '-o', 'ControlMaster=no', ...args], {
      env,
      detached: true,
      stdio: 'pipe',
      killSignal: 'SIGKILL',
      ...(signal === undefined ? {} : { signal }),
    });
  const dependent: StartClient = (args) => client([...neverAlone, ...args]);
  const gone = () =>
    fail('connection-lost', `The connection to "${name}" was lost: ${lost() ?? 'it ended'}`, { retry: 'transient' });
  const running = new Set<Pipe>();
  let sockets = 0;

  return {
    idle: async () => Promise.all([...running].map(({ ended }) => ended)),
    hasAnswered: () => [...running].some(({ stdout }) => stdout.readableDidRead),
    answer: async () => {
      const { stdin, stdout, stderr, ended } = pipeOf(dependent([...quietly, '--', address, 'exit']));
      stdin.end();
      stdout.resume();
      stderr.resume();
      return ended;
    },
    exec: async (command) => {
      if (lost() !== undefined) return gone();
      const pipe = pipeOf(client([...quietly, ...(master.alone ?? neverAlone), '--', address, command]));
      running.add(pipe);
      void pipe.ended.then(() => running.delete(pipe));
      return ok(pipe);
    },
    forward: async (to) => {
      if (lost() !== undefined) return gone();
      if ('socket' in to) return forwardSocket(name, dependent, join(dir, `f${++sockets}`), to.socket, address);
      return forwardPort(name, dependent(['-v', '-W', endpointText(to.host, to.port), '--', address]), to);
    },
  };
}

/** Returns the pipe of a client that runs a command on the host. */
function pipeOf(child: ChildProcessWithoutNullStreams): Pipe {
  const ended = new Promise<PipeEnd>((resolve) => {
    child.once('error', () => resolve({}));
    child.once('close', (code, signal) =>
      resolve({ ...(code === null ? {} : { code }), ...(signal === null ? {} : { signal }) }),
    );
  });
  const { stdin, stdout, stderr } = child;
  return { stdin, stdout, stderr, ended, destroy: () => child.kill('SIGKILL') };
}

/**
 * Returns the stream of a client that forwards to a port. Only the client's debug output shows that the port was
 * reached.
 */
async function forwardPort(
  name: string,
  child: ChildProcessWithoutNullStreams,
  to: { readonly host: string; readonly port: number },
): Promise<Result<Duplex, Failure>> {
  return new Promise((resolve) => {
    let stderr = '';
    child.stderr.on('data', (chunk: Buffer) => {
      stderr = (stderr + chunk.toString('utf8')).slice(-16_384);
      if (!stderr.includes('mux_client_request_stdio_fwd: master session id')) return;
      const stream = Duplex.from({ writable: child.stdin, readable: child.stdout });
      stream.once('close', () => child.kill());
      resolve(ok(stream));
    });
    const failed = (why: string): void =>
      resolve(
        fail('unreachable', `Cannot reach ${endpointText(to.host, to.port)} from "${name}": ${why}`, {
          retry: 'transient',
        }),
      );
    child.once('error', (error) => failed(messageOf(error)));
    child.once('close', () => failed(lastLines(stderr, 1) ?? 'ssh ended'));
  });
}

/**
 * Forwards to a socket on the host. ssh cannot do this with its own stdin and stdout, so it listens on a local socket
 * that is forwarded.
 */
async function forwardSocket(
  name: string,
  start: StartClient,
  local: string,
  remote: string,
  address: string,
): Promise<Result<Duplex, Failure>> {
  const asked = start(['-O', 'forward', '-L', `${local}:${remote}`, '--', address]);
  let stderr = '';
  asked.stderr.on('data', (chunk: Buffer) => {
    stderr += chunk.toString('utf8');
  });
  asked.stdin.end();
  asked.stdout.resume();
  const { code } = await pipeOf(asked).ended;
  const failed = (why: string) =>
    fail('unreachable', `Cannot reach "${remote}" from "${name}": ${why}`, { retry: 'transient' });
  if (code !== 0) return failed(lastLines(stderr, 1) ?? 'ssh refused to forward');
  const socket = connect(local);
  return new Promise((resolve) => {
    socket.once('connect', () => {
      // The forwarding is needed only for this stream.
      start(['-O', 'cancel', '-L', `${local}:${remote}`, '--', address]).on('error', () => undefined);
      resolve(ok(socket));
    });
    socket.once('error', (error) => resolve(failed(messageOf(error))));
  });
}
