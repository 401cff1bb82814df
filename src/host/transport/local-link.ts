import { connect } from 'node:net';
import { userInfo } from 'node:os';
import type { Duplex } from 'node:stream';
import { endpointText } from '../../core/address.ts';
import { messageOf, ok } from '../../core/result.ts';
import { quote } from '../quote.ts';
import { codeOf, fail } from './failures.ts';
import type { ForwardTarget, Link, Pipe, PipeEnd } from './pipe.ts';

/**
 * Discards the output that zx would store for each process. A session lasts for the whole run and reads its output
 * itself.
 */
const nothing: (string | Buffer)[] = [];
nothing.push = () => 0;

/**
 * Opens a link to the local machine through zx. Each program has its own process group, so that it can be ended like a
 * remote one.
 */
export async function openLocalLink(host: string): Promise<Link> {
  const { $ } = await import('zx/core');
  let closed = false;

  const start = $({
    // zx's default is the working directory at its import, which a program that uses the library may have left.
    cwd: process.cwd(),
    shell: '/bin/sh',
    prefix: '',
    postfix: '',
    quote,
    detached: true,
    quiet: true,
    verbose: false,
    nothrow: true,
    stdio: ['pipe', 'pipe', 'pipe'],
    store: { stdout: nothing, stderr: nothing, stdall: nothing },
  });

  return {
    user: userInfo().username,
    exec: async (command) => {
      const process = start`eval ${command}`;
      const { child } = process;
      if (!child?.stdin || !child.stdout || !child.stderr) {
        return fail('internal-error', `Cannot start /bin/sh on "${host}"`);
      }
      const ended = process.then(
        (output): PipeEnd => ({
          ...(output.exitCode === null ? {} : { code: output.exitCode }),
          ...(output.signal === null ? {} : { signal: output.signal }),
        }),
        (): PipeEnd => ({}),
      );
      const pipe: Pipe = {
        stdin: child.stdin,
        stdout: child.stdout,
        stderr: child.stderr,
        ended,
        destroy: () => {
          child.stdin?.destroy();
          child.stdout?.destroy();
          child.stderr?.destroy();
        },
      };
      return ok(pipe);
    },
    forward: async (to) => openSocket(host, to),
    lost: () => (closed ? 'it was closed' : undefined),
    close: async () => {
      closed = true;
    },
  };
}

async function openSocket(host: string, to: ForwardTarget) {
  const socket = 'socket' in to ? connect(to.socket) : connect(to.port, to.host);
  return new Promise<ReturnType<typeof fail> | { readonly ok: true; readonly value: Duplex }>((resolve) => {
    socket.once('connect', () => resolve(ok(socket)));
    socket.once('error', (error) => {
      const what = 'socket' in to ? `"${to.socket}"` : endpointText(to.host, to.port);
      resolve(
        fail('unreachable', `Cannot reach ${what} from "${host}": ${codeOf(error) ?? messageOf(error)}`, {
          retry: 'transient',
        }),
      );
    });
  });
}
