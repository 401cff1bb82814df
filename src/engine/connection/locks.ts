import type { Clock } from '../../core/clock.ts';
import { textOf } from '../../core/bytes.ts';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { type LockAnswer, type LockHolder, lockAnswer, readJobCode, readLock, takeLock } from '../../host/lock.ts';
import type { Session, Step, StepResult } from '../../host/session.ts';
import { sleepUnlessAborted, stopped } from './sleep.ts';

/** The settings of a run's locks. */
export interface LockSettings {
  /** The name that other runs see, such as `ann@laptop`. */
  readonly who: string;
  readonly timeoutMs: number;
}

/** `waited` means that another run had the lock until now, so that earlier observations are out of date. */
export type Taken = 'at-once' | 'waited';

/** The lock of one host, for the user that a session works as. */
export interface HostLock {
  /**
   * Returns a step that takes the lock if it is free. It is sent together with observations if a change will certainly
   * follow, which saves a round trip. Returns no step if the run already has the lock.
   */
  readonly ahead: () => readonly Step[];
  readonly answeredAhead: (result: StepResult | undefined) => void;
  /** Takes the lock, unless the run already has it. Waits while another run has it. */
  readonly take: () => Promise<Result<Taken, Failure>>;
  /**
   * Returns a step to send before changes in the same round trip. If another run has taken the lock since, the host skips
   * the changes.
   */
  readonly confirm: () => Step;
  /** Reads the result of that step. */
  readonly check: (result: StepResult | undefined) => Result<void, Failure>;
}

/** The locks of a run. A lock ends with the run's shell on the host. */
export interface HostLocks {
  readonly of: (host: string, session: Session, task: string) => HostLock;
  /** Waits until no other run has the lock of any of these hosts. Skips hosts that do not answer. */
  readonly awaitFree: (hosts: ReadonlyMap<string, Session>) => Promise<Result<Taken, Failure>>;
  /** The hosts whose locks last until the end of the run, also after their last task. */
  readonly kept: Set<string>;
  /** Forgets the locks of a host whose connections are about to be closed. Another run may take them then. */
  readonly leave: (host: string) => void;
  readonly end: () => void;
}

interface Setting extends LockSettings {
  readonly runId: string;
  readonly clock: Clock;
  /** Ends waiting for a lock. */
  readonly signal: AbortSignal;
  readonly halt: AbortSignal;
  readonly warn: (message: string) => void;
}

const betweenTriesMs = 1000;
/** A detached step ends by itself, and most have a shorter time limit than this. */
const longestJobMs = 3_600_000;
const betweenLooksMs = 1000;
const betweenRenewalsMs = 60_000;
const longestReadMs = 30_000;

export function createHostLocks({ runId, who, timeoutMs, clock, signal, halt, warn }: Setting): HostLocks {
  const held = new Map<string, Held>();
  /** Locks that another run had while this one observed the host, so that its observations are out of date. */
  const disturbed = new Set<string>();
  const ending = new AbortController();
  const since = clock.now();
  let renewing: Promise<void> | undefined;

  /**
   * Confirms each lock a minute after it was last confirmed, so that a run that works on other hosts keeps it. No lock waits
   * for a busy host, and thousands are not confirmed at the same moment.
   */
  const renew = async (): Promise<void> => {
    while (await sleepUnlessAborted(clock, betweenLooksMs, ending.signal)) {
      for (const lock of held.values()) {
        if (clock.monotonic() < lock.renewAt) continue;
        lock.renewAt = Number.POSITIVE_INFINITY;
        void lock.session.run([lock.confirm()], { signal: halt }).then(() => {
          lock.renewAt = clock.monotonic() + betweenRenewalsMs;
        });
      }
    }
  };

  /** Reports the result of a detached step of an interrupted run that this run has waited for. */
  const reportEnd = async (host: string, session: Session, { job, holder }: Busy): Promise<void> => {
    if (job === undefined) return;
    const results = await session.run([readJobCode(job)], { signal: halt });
    const [result] = results.ok ? results.value : [];
    const code = result?.status === 'done' ? textOf(result.stdout).trim() : '';
    warn(
      `"${holder.task}" of the interrupted run has ended on ${host} ${code === '' ? 'without a result' : `with exit code ${code}`}`,
    );
  };

  /** Creates the pause between two attempts at a lock. It fails when the run must give up. */
  const createPause = (): ((host: string, busy: Busy) => Promise<Result<void, Failure>>) => {
    const began = clock.monotonic();
    let reported: string | undefined;
    return async (host, busy) => {
      const { holder, job } = busy;
      // If two runs wait for each other's locks, the later one stops. Run ids begin with the start time.
      const givesWay = job === undefined && held.size > 0 && holder.run < runId;
      const limitMs = job === undefined ? timeoutMs : Math.max(timeoutMs, longestJobMs);
      if (givesWay || clock.monotonic() - began >= limitMs) return err(lockedFailure(host, holder));
      const waiting = waitingText(host, busy);
      if (reported !== waiting) warn(waiting);
      reported = waiting;
      return (await sleepUnlessAborted(clock, betweenTriesMs, signal)) ? ok(undefined) : err(stopped);
    };
  };

  return {
    kept: new Set(),
    awaitFree: async (hosts) => {
      const pause = createPause();
      for (let awaited: (Busy & { readonly host: string; readonly session: Session }) | undefined; ; ) {
        const answers = await Promise.all(
          [...hosts].map(async ([host, session]) => {
            const results = await session.run([{ ...readLock, hangMs: longestReadMs }], { signal: halt });
            const answer = results.ok ? lockAnswer(results.value[0]) : undefined;
            return answer?.kind === 'busy' && answer.holder.run !== runId ? [{ ...answer, host, session }] : [];
          }),
        );
        const [busy] = answers.flat();
        if (awaited !== undefined && awaited.job !== busy?.job) await reportEnd(awaited.host, awaited.session, awaited);
        if (busy === undefined) return ok(awaited === undefined ? 'at-once' : 'waited');
        awaited = busy;
        const paused = await pause(busy.host, busy);
        if (!paused.ok) return paused;
      }
    },
    end: () => ending.abort(),
    leave: (host) => {
      for (const [key, lock] of held) if (lock.host === host) held.delete(key);
    },
    of: (host, session, task) => {
      const key = JSON.stringify([host, session.user]);
      const confirm = (): Step => {
        const number = held.get(key)?.number;
        return takeLock({ run: runId, who, since, task, ...(number === undefined ? {} : { number }) });
      };
      /** Stores the answer of a host. Returns whether changes may be made. */
      const note = (answer: LockAnswer | undefined): boolean => {
        if (answer?.kind !== 'held' && answer?.kind !== 'none') return false;
        const number = answer.kind === 'held' ? answer.number : undefined;
        held.set(key, { host, number, session, confirm, renewAt: clock.monotonic() + betweenRenewalsMs });
        renewing ??= renew();
        return true;
      };
      const take = async (): Promise<Result<Taken, Failure>> => {
        const pause = createPause();
        let awaited: Busy | undefined;
        for (let hasWaited = false; ; hasWaited = true) {
          const results = await session.run([confirm()], { signal: halt });
          if (!results.ok) return results;
          const answer = lockAnswer(results.value[0]);
          if (note(answer)) {
            if (awaited !== undefined) await reportEnd(host, session, awaited);
            return ok(disturbed.delete(key) || hasWaited ? 'waited' : 'at-once');
          }
          if (answer?.kind !== 'busy') return err(lostFailure(host, answer));
          if (answer.job !== undefined) awaited = answer;
          const paused = await pause(host, answer);
          if (paused.ok) continue;
          const { reason, message } = paused.error;
          return reason === 'locked'
            ? err({ ...paused.error, message: `Nothing was changed by this task. ${message}` })
            : paused;
        }
      };
      return {
        ahead: () => (held.has(key) ? [] : [{ ...confirm(), fatal: false }]),
        answeredAhead: (result) => {
          if (!note(lockAnswer(result))) disturbed.add(key);
        },
        take: async () => (held.has(key) ? ok('at-once') : take()),
        confirm,
        check: (result) => {
          const answer = lockAnswer(result);
          return note(answer) ? ok(undefined) : err(lostFailure(host, answer));
        },
      };
    },
  };
}

type Busy = Extract<LockAnswer, { kind: 'busy' }>;

interface Held {
  readonly host: string;
  /** Absent if the host cannot store state, so that it has no locks. */
  readonly number: number | undefined;
  readonly session: Session;
  readonly confirm: () => Step;
  /** The time of the next renewal; never while one is running. */
  renewAt: number;
}

function waitingText(host: string, { holder, job }: Busy): string {
  return job === undefined
    ? `Waiting for ${holderText(host, holder)}`
    : `Waiting for "${holder.task}", which still runs on ${host} although its run has ended (${holder.who}, run ${holder.run})`;
}

function lostFailure(host: string, answer: LockAnswer | undefined): Failure {
  const by =
    answer?.kind === 'lost' || answer?.kind === 'busy' ? ` to ${answer.holder.who} (${answer.holder.task})` : '';
  return {
    reason: 'locked',
    message: `This run has lost the lock of ${host}${by}, so it may not change anything there any more`,
    retry: 'permanent',
    help: 'Look at what the other run did, then run the playbook again',
  };
}

function lockedFailure(host: string, holder: LockHolder): Failure {
  return {
    reason: 'locked',
    message: `Another run has ${holderText(host, holder)}`,
    retry: 'transient',
    help: 'Repeat the command when that run has ended, or wait longer with --lock-timeout. If it hangs, see "hlb lock --help"',
  };
}

/** Formats a lock: its host, its holder, the time and the task. */
export function holderText(host: string, { who, since, run, task }: LockHolder): string {
  const time = new Date(since).toISOString().replace('T', ' ').slice(0, 19);
  return `the lock of ${host}: ${who} since ${time} UTC, at "${task}" (run ${run})`;
}
