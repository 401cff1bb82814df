import { randomBytes } from 'node:crypto';
import type { Clock } from '../../core/clock.ts';
import { createFrameScanner } from './frame-scanner.ts';
import { createOutput, type Output } from './output.ts';
import type { Pipe } from './pipe.ts';
import { goodbyeText, preludeText, type Registration } from './shell-text.ts';

/** The identity that the shell reports. */
export interface ShellIdentity {
  readonly pid: number;
  readonly group: number;
  /** The user's directory for the state of sessions; undefined if there is none. */
  readonly directory: string | undefined;
}

/** A step that is sent to the shell. */
export interface Frame {
  readonly id: number;
  /** The shell text of the step, which already contains `marker` and `id`. */
  readonly text: string;
  /** True if the step has no begin frames: it begins where the step before it ends. */
  readonly follows: boolean;
  readonly mostBytes?: number | undefined;
  /** Called when the step starts on the host. `group` is undefined if it runs in the shell's own process group. */
  readonly onBegin: (group: number | undefined) => void;
  readonly onWait?: ((lastError: string) => void) | undefined;
  /** Reports whether the step's result stops the run. `over` is true if the step was ended by its time limit. */
  readonly stops: (code: number, over: boolean) => boolean;
  readonly onEnd: (outcome: FrameOutcome) => void;
}

export type FrameOutcome =
  | {
      readonly kind: 'ended';
      readonly code: number;
      /** True if the step was ended by its time limit. */
      readonly over: boolean;
      readonly stdout: Buffer;
      readonly stderr: Buffer;
      readonly durationMs: number;
    }
  /** An earlier frame stopped the run, or the host has stopped at this one. */
  | { readonly kind: 'skipped' }
  /** The shell was lost. `begun` is true if the step is known to have started. */
  | {
      readonly kind: 'lost';
      readonly begun: boolean;
      readonly stdout: Buffer;
      readonly stderr: Buffer;
      readonly durationMs: number;
    };

export interface FramedShell {
  readonly marker: string;
  readonly registration: Registration;
  /** Resolves to the identity that the shell reports, or to undefined if the shell ends first. */
  readonly identity: Promise<ShellIdentity | undefined>;
  readonly nextId: () => number;
  /** Sends `text` and all frames in one write. Calls must not overlap. */
  readonly send: (frames: readonly Frame[], text: string) => void;
  readonly isGone: () => boolean;
  /** Sends `text`, which ends the shell, and releases the pipe. Resolves when the shell has ended. */
  readonly close: (text: string) => Promise<unknown>;
  /** Releases the pipe immediately. */
  readonly destroy: () => void;
}

interface Pending {
  readonly frame: Frame;
  readonly stdout: Output;
  readonly stderr: Output;
  begunAt: number | undefined;
  code: number;
  over: boolean;
  outEnded: boolean;
  errEnded: boolean;
  errBegun: boolean;
}

/** Adds the session's frames to a `/bin/sh` that reads its commands from `pipe`. */
export function createFramedShell(pipe: Pipe, registration: Registration, clock: Clock): FramedShell {
  const marker = randomBytes(16).toString('hex');
  let pending: Pending[] = [];
  let report: (identity: ShellIdentity | undefined) => void = () => undefined;
  const identity = new Promise<ShellIdentity | undefined>((resolve) => {
    report = resolve;
  });
  let known = false;
  let lastId = 0;
  let gone = false;
  let greeted = false;

  const currentOut = (): Pending | undefined => pending.find((one) => !one.outEnded);
  const currentErr = (): Pending | undefined => pending.find((one) => !one.errEnded);

  const seenOf = (one: Pending) => ({
    stdout: one.stdout.bytes(),
    stderr: one.stderr.bytes(),
    durationMs: clock.monotonic() - (one.begunAt ?? clock.monotonic()),
  });

  const settle = (): void => {
    for (let one = pending[0]; one !== undefined && one.outEnded && one.errEnded; one = pending[0]) {
      pending = pending.slice(1);
      one.frame.onEnd({
        kind: 'ended',
        code: one.code,
        over: one.over,
        ...seenOf(one),
      });
    }
  };

  const begin = (one: Pending): void => {
    one.begunAt = clock.monotonic();
    one.frame.onBegin(undefined);
  };

  const onOut = (words: readonly string[]): boolean => {
    const [type, id, ...rest] = words;
    if (type === 'S' && !known) {
      known = true;
      const [group = '', , , ...path] = rest;
      const directory = path.join(' ');
      report({ pid: Number(id), group: Number(group), directory: directory === '' ? undefined : directory });
      return true;
    }
    const one = currentOut();
    if (one === undefined || id !== String(one.frame.id)) return false;
    if (type === 'Q') {
      skipFrom(pending.indexOf(one));
      return true;
    }
    if (type === 'B' && one.begunAt === undefined) {
      begin(one);
      return true;
    }
    if (one.begunAt === undefined) return false;
    const [word = ''] = rest;
    if (type === 'P') {
      // Accept only valid process groups: with 0 or 1, stopping the step would kill other processes.
      if (!/^([2-9]|[1-9]\d{1,9})$/.test(word)) return false;
      one.frame.onBegin(Number(word));
      return true;
    }
    // The shell still waits for a detached step.
    if (type === 'H') {
      one.frame.onWait?.(rest.join(' '));
      return true;
    }
    if (type !== 'E' || !/^\d{1,3}$/.test(word)) return false;
    one.outEnded = true;
    one.code = Number(word);
    one.over = rest[1] === 'T';
    if (one.frame.stops(one.code, one.over)) skipFrom(pending.indexOf(one) + 1);
    settle();
    const next = currentOut();
    if (next?.frame.follows === true) begin(next);
    return true;
  };

  const skipFrom = (at: number): void => {
    const skipped = pending.slice(at);
    pending = pending.slice(0, at);
    for (const one of skipped) one.frame.onEnd({ kind: 'skipped' });
  };

  const onErr = (words: readonly string[]): boolean => {
    const [type, id] = words;
    const one = currentErr();
    if (one === undefined || id !== String(one.frame.id)) return false;
    if (type === 'B' && !one.errBegun) {
      one.errBegun = true;
      return true;
    }
    if (type !== 'E' || !one.errBegun) return false;
    one.errEnded = true;
    settle();
    return true;
  };

  // Bytes between the end of a step and the begin frame of the next come from background processes of earlier steps and are
  // discarded.
  pipe.stdout.on(
    'data',
    createFrameScanner(marker, {
      bytes: (bytes) => {
        const one = currentOut();
        if (one?.begunAt !== undefined) one.stdout.push(bytes);
      },
      frame: onOut,
    }),
  );
  pipe.stderr.on(
    'data',
    createFrameScanner(marker, {
      bytes: (bytes) => {
        const one = currentErr();
        if (one?.errBegun === true) one.stderr.push(bytes);
      },
      frame: onErr,
    }),
  );
  pipe.stdout.resume();
  pipe.stderr.resume();
  // Writing to a shell that has ended fails. Its end is handled below.
  pipe.stdin.on('error', () => undefined);

  const leave = (): void => {
    if (gone) return;
    gone = true;
    report(undefined);
    const left = pending;
    pending = [];
    for (const one of left) one.frame.onEnd({ kind: 'lost', begun: one.begunAt !== undefined, ...seenOf(one) });
  };
  void pipe.ended.then(leave);

  return {
    marker,
    registration,
    identity,
    nextId: () => ++lastId,
    send: (frames, text) => {
      if (gone) {
        for (const frame of frames) frame.onEnd({ kind: 'lost', begun: false, ...seenOf(newPending(frame)) });
        return;
      }
      for (const frame of frames) pending.push(newPending(frame));
      const prelude = greeted ? '' : preludeText(marker, registration);
      greeted = true;
      pipe.stdin.write(prelude + text + frames.map((frame) => frame.text).join(''));
    },
    isGone: () => gone,
    close: async (text) => {
      if (!gone) {
        if (greeted) pipe.stdin.write(text + goodbyeText);
        pipe.stdin.end();
        leave();
      }
      return pipe.ended;
    },
    destroy: () => {
      pipe.destroy();
      leave();
    },
  };
}

function newPending(frame: Frame): Pending {
  return {
    frame,
    stdout: createOutput(frame.mostBytes),
    stderr: createOutput(frame.mostBytes),
    begunAt: undefined,
    code: 0,
    over: false,
    outEnded: false,
    errEnded: false,
    errBegun: frame.follows,
  };
}
