import { createReadStream } from 'node:fs';
import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Failure } from '../../core/failure.ts';
import { messageOf, ok, type Result } from '../../core/result.ts';
import { lastLines } from '../../core/last-lines.ts';
import { quote, quotePath } from '../quote.ts';
import { aborted, fail, isAborted } from './failures.ts';
import type { GreetedPipe } from './greet.ts';

/** Starts a program on a separate channel. */
export type StartProgram = (program: string) => Promise<Result<GreetedPipe, Failure>>;

/**
 * Uploads lie in a folder that all users can write to, and are run or renamed into place later. So the file must be new:
 * another user could keep a descriptor of one that exists. `set -C` opens with O_EXCL, but accepts a pipe or a device.
 */
const createScript = (path: string): string =>
  `umask 077; rm -f -- ${path}; set -C; exec 3>${path}; [ -f ${path} ] && [ ! -L ${path} ] && [ -O ${path} ] && exec cat >&3`;

/** Uploads a file. Only the user can read it, because its content may be secret. */
export async function upload(
  host: string,
  start: StartProgram,
  from: Uint8Array | { readonly localPath: string },
  path: string,
  signal: AbortSignal | undefined,
): Promise<Result<void, Failure>> {
  const input = 'localPath' in from ? createReadStream(from.localPath, { highWaterMark: 1024 * 1024 }) : from;
  const done = await transfer(host, start, createScript(quote(path)), input, signal);
  if (!done.ok) return done;
  return done.value.code === 0 ? ok(undefined) : refused(`Cannot write "${path}" on "${host}"`, done.value);
}

export async function download(
  host: string,
  start: StartProgram,
  path: string,
  signal: AbortSignal | undefined,
  into?: Writable,
): Promise<Result<Uint8Array, Failure>> {
  const program = `cat <${quotePath(path)} && printf ${ended}`;
  const done = await transfer(host, start, program, new Uint8Array(), signal, into);
  if (done.ok && done.value.code === 0 && !done.value.isWhole) return lost(host);
  if (!done.ok) return done;
  return done.value.code === 0 ? ok(done.value.stdout) : refused(`Cannot read "${path}" on "${host}"`, done.value);
}

interface Transferred {
  readonly code: number;
  readonly stdout: Buffer;
  /** True if the output has ended with `ended`. */
  readonly isWhole: boolean;
  readonly stderr: string;
}

function refused(what: string, { code, stderr }: Transferred) {
  // The shell's message starts with the position in its own script; only the reason after it is useful.
  const why = lastLines(stderr, 1)?.replace(/^.*: (?=[^:]+$)/, '') ?? 'no reason given';
  return fail('command-failed', `${what}: ${why}`, { exitCode: code });
}

/** Separates the errors of a transfer from those of the login, such as a warning of sudo. */
const begun = 'hlb-transfer';

/** Follows a download. sshd may send the exit code before the last bytes, so that code does not say that they have arrived. */
const ended = 'hlb-transfer-ended';

const lost = (host: string) => fail('connection-lost', `The connection to "${host}" was lost`, { retry: 'transient' });

async function transfer(
  host: string,
  start: StartProgram,
  program: string,
  input: Uint8Array | Readable,
  signal: AbortSignal | undefined,
  into?: Writable,
): Promise<Result<Transferred, Failure>> {
  if (isAborted(signal)) return aborted(host);
  const started = await start(`echo ${begun} >&2; ${program}`);
  if (!started.ok) return started;
  const pipe = started.value;
  const stdout: Buffer[] = [];
  const stderr: Buffer[] = [Buffer.from(pipe.earlyStderr)];
  const pass = (piece: Buffer): void => {
    if (into === undefined) stdout.push(piece);
    else if (!into.write(piece) && !into.destroyed) pipe.stdout.pause();
  };
  /** The bytes that are held back, since they may contain `ended`. */
  let last: Buffer = Buffer.alloc(0);
  // Not `pipe`: the loop over read() below must reach the listener even while the stream is paused.
  pipe.stdout.on('data', (chunk: Buffer) => {
    const kept = Math.max(0, ended.length - chunk.length);
    const passed = Math.max(0, last.length - kept);
    if (passed > 0) pass(last.subarray(0, passed));
    last = kept === 0 ? chunk : Buffer.concat([last.subarray(passed), chunk]);
  });
  pipe.stdout.resume();
  if (into !== undefined) {
    into.on('drain', () => pipe.stdout.resume());
    into.once('error', () => {
      pipe.destroy();
      pipe.stdout.resume();
    });
  }
  pipe.stderr.on('data', (chunk: Buffer) => stderr.push(chunk)).resume();
  signal?.addEventListener('abort', pipe.destroy, { once: true });
  let problem: string | undefined;
  if (input instanceof Uint8Array) pipe.stdin.end(input);
  else {
    // A program that exits early closes its stdin. Its own error message is more useful than the write error.
    await pipeline(input, pipe.stdin).catch((error: unknown) => {
      problem = messageOf(error);
      pipe.stdin.end();
    });
  }
  const { code } = await pipe.ended;
  // A short program may have ended before its streams were resumed. read() gives what waits in them to the listeners.
  for (const stream of [pipe.stdout, pipe.stderr]) while (stream.read() !== null);
  signal?.removeEventListener('abort', pipe.destroy);
  if (isAborted(signal)) return aborted(host);
  if (code === undefined) return lost(host);
  const isWhole = last.subarray(-ended.length).toString('latin1') === ended;
  if (isWhole) pass(last.subarray(0, -ended.length));
  if (code === 0 && problem !== undefined) return fail('command-failed', `Cannot send to "${host}": ${problem}`);
  const [, ...own] = Buffer.concat(stderr).toString('utf8').split(`${begun}\n`);
  return ok({ code, stdout: Buffer.concat(stdout), isWhole, stderr: own.join('') });
}
