import type { Clock } from '../../core/clock.ts';
import { textOf } from '../../core/bytes.ts';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { type LockAnswer, type LockHolder, lockAnswer, readJobCode, takeLock } from '../../host/lock.ts';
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

  return {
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
      const reportEnd = async ({
        job,
        holder,
      }: {
        readonly job: string;
        readonly holder: LockHolder;
      }): Promise<void> => {
        const results = await session.run([readJobCode(job)], { signal: halt });
        const [result] = results.ok ? results.value : [];
        const code = result?.status === 'done' ? textOf(result.stdout).trim() : '';
        warn(
          `"${holder.task}" of the interrupted run has ended on ${host} ${code === '' ? 'without a result' : `with exit code ${code}`}`,
        );
      };
      const take = async (): Promise<Result<Taken, Failure>> => {
        const began = clock.monotonic();
        let awaited: Parameters<typeof reportEnd>[0] | undefined;
        for (let reported: string | undefined; ; ) {
          const results = await session.run([confirm()], { signal: halt });
          if (!results.ok) return results;
          const answer = lockAnswer(results.value[0]);
          if (note(answer)) {
            if (awaited !== undefined) await reportEnd(awaited);
            return ok(disturbed.delete(key) || reported !== undefined ? 'waited' : 'at-once');
          }
          if (answer?.kind !== 'busy') return err(lostFailure(host, answer));
          const { holder, job } = answer;
          // If two runs wait for each other's locks, the later one stops. Run ids begin with the start time.
          const givesWay = job === undefined && held.size > 0 && holder.run < runId;
          const limitMs = job === undefined ? timeoutMs : Math.max(timeoutMs, longestJobMs);
          if (givesWay || clock.monotonic() - began >= limitMs) return err(lockedFailure(host, holder));
          const waiting = waitingText(host, answer);
          if (reported !== waiting) warn(waiting);
          reported = waiting;
          if (job !== undefined) awaited = { job, holder };
          if (!(await sleepUnlessAborted(clock, betweenTriesMs, signal))) return err(stopped);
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

interface Held {
  readonly host: string;
  /** Absent if the host cannot store state, so that it has no locks. */
  readonly number: number | undefined;
  readonly session: Session;
  readonly confirm: () => Step;
  /** The time of the next renewal; never while one is running. */
  renewAt: number;
}

function waitingText(host: string, { holder, job }: Extract<LockAnswer, { kind: 'busy' }>): string {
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
    message: `Nothing was changed by this task. Another run has ${holderText(host, holder)}`,
    retry: 'transient',
    help: 'Repeat the command when that run has ended, or wait for it with --lock-timeout. If it hangs, see "hlb lock --help"',
  };
}

/** Formats a lock: its host, its holder, the time and the task. */
export function holderText(host: string, { who, since, run, task }: LockHolder): string {
  const time = new Date(since).toISOString().replace('T', ' ').slice(0, 19);
  return `the lock of ${host}: ${who} since ${time} UTC, at "${task}" (run ${run})`;
}
