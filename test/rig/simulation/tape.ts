import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';
import { ok } from '../../../src/core/result.ts';
import { hashOf } from '../../../src/host/content.ts';
import { readLock } from '../../../src/host/lock.ts';
import type { Session, Step, StepResult, Transport } from '../../../src/host/session.ts';
import { isChange, keyOf } from './recording.ts';
import { done, simulatedHosts, usualAnswer } from './replay.ts';
import type { SkippingClock } from './skipping-clock.ts';

// A tape holds the answers of each host during one run, for a replay with the same hosts. A recording, in contrast, lets one
// worker answer for many.

export const Answer = z.object({
  host: z.string(),
  /** A hash of the script, which may contain secrets. */
  question: z.string(),
  /** When the question was sent, in milliseconds since the epoch. */
  at: z.number(),
  /** The number of tasks that had changed the cluster before. */
  tasks: z.number(),
  /** The number of changes that this host had received before. */
  changes: z.number(),
  /** Absent after a time-out. */
  code: z.number().optional(),
  /** Each character is one byte. */
  stdout: z.string(),
  stderr: z.string(),
});
export type Answer = z.infer<typeof Answer>;
export type Tape = readonly Answer[];

const questionOf = (host: string, { script }: Step, project: string): string =>
  hashOf('sha256', keyOf(host, script.replaceAll(project, 'PROJECT'))).slice(0, 16);

const readsLock = ({ script }: Step): boolean => script === readLock.script;

/** Counts the changes of a run. A task that changes several hosts at once reaches them in any order, so it counts once. */
function createProgress() {
  const changes = new Map<string, number>();
  let tasks = 0;
  let lastTask: string | undefined;
  return {
    of: (host: string) => ({ tasks, changes: changes.get(host) ?? 0 }),
    follow: (host: string, steps: readonly Step[]): void => {
      if (!isChange(steps)) return;
      // This line of the lock names the task.
      const task = /^hlb_m=.*/m.exec(steps[0]?.script ?? '')?.[0];
      if (task !== lastTask) tasks += 1;
      lastTask = task;
      changes.set(host, (changes.get(host) ?? 0) + 1);
    },
  };
}

/** Returns a transport in which `run` takes the round trips of all remote hosts, with the real session. */
export function intercepting(real: Transport, run: (host: string, session: Session) => Session['run']): Transport {
  const sessions = new WeakMap<Session, Session>();
  return {
    connect: async (target, signal) => {
      const connection = await real.connect(target, signal);
      if (!connection.ok || target.connection === 'local') return connection;
      return ok({
        ...connection.value,
        session: async (become, purpose) => {
          const session = await connection.value.session(become, purpose);
          if (!session.ok) return session;
          const own = sessions.get(session.value) ?? { user: session.value.user, run: run(target.name, session.value) };
          sessions.set(session.value, own);
          return ok(own);
        },
      });
    },
  };
}

/** Passes everything on to the real hosts, and adds their answers to `tape`. */
export function taping(tape: Answer[], project: string, real: Transport): Transport {
  const progress = createProgress();
  const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');
  return intercepting(real, (host, session) => async (steps, options) => {
    const asked = { host, at: Date.now(), ...progress.of(host) };
    progress.follow(host, steps);
    // What this host said before the task reached it belongs to the state before that task.
    const before = progress.of(host).tasks - 1;
    if (isChange(steps))
      for (const one of [...tape, asked]) if (one.host === host) one.tasks = Math.min(one.tasks, before);
    const results = await session.run(steps, options);
    for (const [at, step] of steps.entries()) {
      const result = results.ok ? results.value[at] : undefined;
      if (result === undefined || result.status === 'skipped' || usualAnswer(step) !== undefined || readsLock(step))
        continue;
      tape.push({
        ...asked,
        question: questionOf(host, step, project),
        ...(result.status === 'done' && { code: result.code }),
        stdout: textOf(result.stdout),
        stderr: textOf(result.stderr),
      });
    }
    return results;
  });
}

export interface Player {
  readonly network: (real: Transport) => Transport;
  /** The questions that the tape has no answer to. Each has failed with exit code 1. */
  readonly unanswered: readonly string[];
}

/** The recorded clusters have no Helm release and no CustomResourceDefinition, and the tapes lack these two questions. */
function withoutAddons({ script }: Step): StepResult | undefined {
  if (script.includes("'--selector=owner=helm,status=deployed'")) return done(0, '{"items": []}');
  return script.includes('.spec.conversion.webhook') ? done(0, '') : undefined;
}

/** Answers for all remote hosts from a tape, and moves the clock to the time of each answer. */
export function playing(tape: Tape, project: string, clock: SkippingClock): Player {
  const progress = createProgress();
  const unanswered: string[] = [];
  const isDryRun = tape.every(({ changes }) => changes === 0);
  const used = new Set<Answer>();

  /** A run with changes also polls by the clock, so only the last answer in each state is replayed. */
  const find = (host: string, question: string): Answer | undefined => {
    const { tasks, changes } = progress.of(host);
    const all = tape.filter((one) => one.host === host && one.question === question);
    if (isDryRun) return all.find((one) => !used.has(one)) ?? all.at(-1);
    const inState = all.filter((one) => one.changes === changes);
    const candidates = inState.length > 0 ? inState : all;
    return candidates.findLast((one) => one.tasks <= tasks) ?? candidates[0];
  };

  const answer = (host: string, step: Step, askedAt: number): StepResult => {
    const usual = readsLock(step) ? done(0, 'free\n') : (usualAnswer(step) ?? withoutAddons(step));
    if (usual !== undefined) return usual;
    const found = find(host, questionOf(host, step, project));
    if (found === undefined) {
      unanswered.push(`${host}:\n${step.script}`);
      return done(1, '', 'not recorded');
    }
    used.add(found);
    clock.advanceTo(found.at);
    // The answers of a replay come at other intervals, which would count as an offset of the host's clock.
    const isClock = /date'? '\+%s'$/.test(step.script);
    const result = done(found.code ?? 0, isClock ? `${Math.floor(askedAt / 1000)}\n` : found.stdout, found.stderr);
    return found.code === undefined ? { ...result, status: 'timed-out' } : result;
  };

  return {
    unanswered,
    network: (real) =>
      simulatedHosts(real, async (host, steps) => {
        const askedAt = clock.now();
        await setImmediate();
        const results = steps.map((step) => answer(host, step, askedAt));
        progress.follow(host, steps);
        return results;
      }),
  };
}
