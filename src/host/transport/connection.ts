import { randomBytes } from 'node:crypto';
import { type Clock, waitAtMost } from '../../core/clock.ts';
import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import type { Become, Connection } from '../session.ts';
import { fail } from './failures.ts';
import { createFramedShell, type FramedShell } from './framed-shell.ts';
import { type GreetedPipe, greet } from './greet.ts';
import { launchOf, shellProgram } from './launch.ts';
import type { Link, Pipe } from './pipe.ts';
import { createSession, type OwnedSession } from './session.ts';
import { createSlots, type SlotPurpose } from './slots.ts';
import { download, type StartProgram, upload } from './transfer.ts';

export interface ConnectionOptions {
  readonly host: string;
  readonly link: Link;
  /** Reopens the link after it was lost. */
  readonly reopen: (signal: AbortSignal) => Promise<Result<Link, Failure>>;
  readonly clock: Clock;
  readonly runId: string;
  readonly incarnation: string;
  readonly becomeTimeoutMs: number;
  readonly graceMs: number;
  readonly reconnectMs: number;
}

/** The time limit for ending processes on a host. Longer than the time after which the host kills them. */
const endingMs = 10_000;

/** The time for shells to end when a connection is closed. */
const goodbyeMs = 1_000;

/** The time within which a lost connection is detected. */
const lossMs = 100;

/** Manages sessions, transfers and forwarded streams over one link. Reopens a lost link when it is needed. */
export function createConnection(options: ConnectionOptions): Connection {
  const { host, clock } = options;
  const slots = createSlots();
  const sessions = new Map<string, OwnedSession>();
  let roundTrips = 0;
  let link: Promise<Result<Link, Failure>> = Promise.resolve(ok(options.link));
  let last = options.link;
  let closed = false;
  let isFull = false;

  const ready = async (signal: AbortSignal | undefined): Promise<Result<Link, Failure>> => {
    if (closed) return fail('connection-lost', `The connection to "${host}" is closed`);
    for (;;) {
      const seen = link;
      const now = await seen;
      if (now.ok && now.value.lost() === undefined) return now;
      // The first caller reopens the link; the others wait for it.
      if (link !== seen) continue;
      link = options.reopen(signal ?? new AbortController().signal);
      const opened = await link;
      if (opened.ok) last = opened.value;
      return opened;
    }
  };

  /**
   * Runs a command over the link, or over one of its own where the host allows no more sessions on a connection
   * (MaxSessions), as ssh does with a ControlMaster.
   */
  const exec = async (
    shared: Link,
    command: string,
    signal: AbortSignal | undefined,
  ): Promise<Result<Pipe, Failure>> => {
    if (!isFull) {
      const opened = await shared.exec(command);
      if (opened.ok || opened.error.reason !== 'unreachable') return opened;
      isFull = true;
    }
    const own = await options.reopen(signal ?? new AbortController().signal);
    if (!own.ok) return own;
    const opened = await own.value.exec(command);
    if (opened.ok) void opened.value.ended.then(own.value.close);
    else await own.value.close();
    return opened;
  };

  /** Starts a program as a user and waits until it answers. The channel's slot is released when the program ends. */
  const start = async (
    become: Become | undefined,
    program: string,
    purpose: SlotPurpose,
    signal: AbortSignal | undefined,
  ): Promise<Result<GreetedPipe, Failure>> => {
    const launch = launchOf(become, program);
    for (let again = true; ; again = false) {
      const slot = await slots.take(purpose);
      const open = await ready(signal);
      const opened = open.ok ? await exec(open.value, launch.command, signal) : open;
      if (!opened.ok) {
        slot.release();
        return opened;
      }
      void opened.value.ended.then(slot.release);
      const timeoutMs = options.becomeTimeoutMs;
      const greeted = await greet(opened.value, launch, { host, become, clock, timeoutMs, signal });
      if (greeted.ok) return greeted;
      // The end of a channel may be reported before the end of its connection.
      await clock.sleep(lossMs);
      const isLost = open.ok && open.value.lost() !== undefined;
      if (!again || !isLost || greeted.error.reason === 'aborted') return greeted;
    }
  };

  const openShell = async (
    become: Become | undefined,
    lost: readonly string[],
    signal: AbortSignal | undefined,
  ): Promise<Result<FramedShell, Failure>> => {
    const pipe = await start(become, shellProgram, 'work', signal);
    if (!pipe.ok) return pipe;
    const { runId, incarnation, graceMs } = options;
    const key = randomBytes(6).toString('hex');
    return ok(createFramedShell(pipe.value, { runId, incarnation, key, lost, graceMs }, clock));
  };

  const runApart = async (become: Become | undefined, text: string): Promise<Result<void, Failure>> => {
    if (last.lost() !== undefined) return fail('connection-lost', `The connection to "${host}" was lost`);
    const late = new AbortController();
    const run = async (): Promise<Result<void, Failure>> => {
      const pipe = await start(become, shellProgram, 'kill', late.signal);
      if (!pipe.ok) return pipe;
      if (late.signal.aborted) pipe.value.destroy();
      late.signal.addEventListener('abort', pipe.value.destroy, { once: true });
      pipe.value.stdout.resume();
      pipe.value.stderr.resume();
      pipe.value.stdin.end(text);
      await pipe.value.ended;
      return ok(undefined);
    };
    const over = clock.sleep(endingMs, late.signal).then(
      () => fail('timeout', `"${host}" did not end what runs there within ${endingMs / 1000} s`),
      () => fail('aborted', ''),
    );
    const result = await Promise.race([run(), over]);
    late.abort();
    return result;
  };

  /** Returns a function that starts a program for a transfer and counts it as a round trip. */
  const starter =
    (become: Become | undefined, signal: AbortSignal | undefined): StartProgram =>
    async (program) => {
      roundTrips += 1;
      return start(become, program, 'work', signal);
    };

  return {
    host,
    roundTrips: () => roundTrips,
    session: async (become, purpose) => {
      const key = JSON.stringify([become, purpose]);
      const known = sessions.get(key);
      if (known !== undefined) return ok(known);
      const session = createSession({
        host,
        user: become?.user ?? last.user,
        clock,
        openShell: (lost, signal) => openShell(become, lost, signal),
        runApart: (text) => runApart(become, text),
        offer: (shell) => slots.offer(() => void shell.close('')),
        lost: () => last.lost(),
        reconnectMs: options.reconnectMs,
        countRoundTrip: () => {
          roundTrips += 1;
        },
      });
      sessions.set(key, session);
      return ok(session);
    },
    upload: (from, path, signal, become) => upload(host, starter(become, signal), from, path, signal),
    download: (path, signal, become, into) => download(host, starter(become, signal), path, signal, into),
    forward: async (to) => {
      const open = await ready(undefined);
      return open.ok ? open.value.forward(to) : open;
    },
    close: async () => {
      closed = true;
      // Close the shells first: if the connection ended before, sshd might drop the text that removes their files.
      await waitAtMost(clock, goodbyeMs, Promise.all([...sessions.values()].map((session) => session.close())));
      const open = await link;
      if (open.ok) await open.value.close();
    },
  };
}
