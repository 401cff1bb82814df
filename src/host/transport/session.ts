import type { Clock } from '../../core/clock.ts';
import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import type { RunSignals, Session, Step, StepResult } from '../session.ts';
import { runBatch } from './batch.ts';
import { aborted, fail, isAborted } from './failures.ts';
import type { FramedShell } from './framed-shell.ts';
import { forgetJobsText, resyncText } from './shell-text.ts';
import { jobOf, resultOf, stops } from './step-frames.ts';

/** The functions that a connection provides to its sessions. */
export interface SessionSupport {
  readonly host: string;
  readonly user: string;
  readonly clock: Clock;
  /** Opens a shell and reconnects if necessary. `lost` names shells of this session that may still run on the host. */
  readonly openShell: (
    lost: readonly string[],
    signal: AbortSignal | undefined,
  ) => Promise<Result<FramedShell, Failure>>;
  /** Runs a script in a separate shell as the same user. */
  readonly runApart: (text: string) => Promise<Result<void, Failure>>;
  /** Offers the channel of an idle shell to others. Returns a function that withdraws the offer. */
  readonly offer: (shell: FramedShell) => () => void;
  /** Returns why the connection was lost; undefined while it is up. */
  readonly lost: () => string | undefined;
  readonly countRoundTrip: () => void;
  readonly reconnectMs: number;
}

export interface OwnedSession extends Session {
  /** Resolves when the session's shell has ended. */
  readonly close: () => Promise<unknown>;
}

type Results = Result<readonly StepResult[], Failure>;

const skipped: StepResult = { status: 'skipped' };

/** Creates a session. It opens its shell on first use, and again after the shell was lost. */
export function createSession(support: SessionSupport): OwnedSession {
  const { host, user, clock } = support;
  let shell: FramedShell | undefined;
  let claim: () => void = () => undefined;
  let queue: Promise<unknown> = Promise.resolve();
  /** Shells that ended without a goodbye. */
  let left: readonly string[] = [];
  /** Detached steps whose results have arrived, so that their files can be removed. */
  let arrived: readonly string[] = [];
  /** The ids of detached steps that started over a connection that was then lost. */
  let begun: readonly string[] = [];

  const ready = async (signal: AbortSignal | undefined): Promise<Result<FramedShell, Failure>> => {
    claim();
    if (shell !== undefined && !shell.isGone()) return ok(shell);
    if (shell !== undefined) left = [...left, shell.registration.key];
    shell = undefined;
    const opened = await support.openShell(left, signal);
    if (!opened.ok) return opened;
    left = [];
    shell = opened.value;
    return opened;
  };

  const lostFailure = () => {
    const why = support.lost();
    const what =
      why === undefined
        ? `The shell of "${user}" on "${host}" ended in the middle of a step`
        : `The connection to "${host}" was lost: ${why}`;
    // The host ends a shell whose run has lost the lock (host/lock.ts).
    const help = why === undefined ? { help: 'Another run may have taken the host: "hlb lock list" shows it' } : {};
    return fail('connection-lost', what, { retry: 'transient', ...help });
  };

  const runSteps = async (steps: readonly Step[], signals: RunSignals): Promise<Results> => {
    const { signal, stop } = signals;
    const opened = await ready(signal);
    if (!opened.ok) return opened;
    const stopsAt = isAborted(stop) ? steps.findIndex((step) => step.isStopPoint === true) : -1;
    if (stopsAt >= 0) {
      const before = await runSteps(steps.slice(0, stopsAt), signals);
      return before.ok ? ok([...before.value, ...steps.slice(stopsAt).map(() => skipped)]) : before;
    }
    const asked = new Set(steps.flatMap((step) => (step.detach === undefined ? [] : [jobOf(step.detach.id)])));
    const text = resyncText + forgetJobsText(arrived.filter((job) => !asked.has(job)));
    const batch = await runBatch(opened.value, steps, { clock, runApart: support.runApart, signal, stop, text, begun });
    const lost = steps.filter((_, index) => {
      const outcome = batch.outcomes[index];
      return outcome?.kind === 'lost' && outcome.begun;
    });
    begun = [...begun, ...lost.flatMap((step) => step.detach?.id ?? [])];
    if (batch.aborted) return aborted(host);
    if (!opened.value.isGone()) {
      claim = support.offer(opened.value);
      arrived = arrived.filter((job) => asked.has(job));
    }
    const results: StepResult[] = [];
    for (const [index, outcome] of batch.outcomes.entries()) {
      if (outcome.kind === 'skipped') results.push(skipped);
      else if (outcome.kind === 'ended') results.push(resultOf(outcome));
      else if (batch.overrun !== index) return lostFailure();
      else {
        // The shell was ended together with the step, so no later step has started. They run in a new shell.
        const { stdout, stderr, durationMs } = outcome;
        results.push({ status: 'timed-out', stdout, stderr, durationMs });
        const rest = steps.slice(index + 1);
        const more = steps[index]?.fatal === true ? ok(rest.map(() => skipped)) : await runParts(rest, signals);
        return more.ok ? ok([...results, ...more.value]) : more;
      }
    }
    return ok(results);
  };

  /**
   * A lost connection does not interrupt a detached step, so the same step is requested again until the time is over.
   */
  const runDetached = async (step: Step, id: string, { stop, ...signals }: RunSignals): Promise<Results> => {
    // Only the first request may be skipped: at a later one, the step may be running.
    if (step.isStopPoint === true && isAborted(stop)) return ok([skipped]);
    const { signal } = signals;
    const until = clock.monotonic() + support.reconnectMs;
    for (let wait = 250; ; wait = Math.min(wait * 2, 5000)) {
      const result = await runSteps([step], signals);
      if (result.ok) {
        arrived = [...arrived.filter((job) => job !== jobOf(id)), jobOf(id)];
        return result;
      }
      const passing = result.error.reason === 'connection-lost' || result.error.reason === 'unreachable';
      if (!passing || clock.monotonic() + wait > until) return result;
      await clock.sleep(wait, signal).catch(() => undefined);
      if (isAborted(signal)) return aborted(host);
    }
  };

  const runParts = async (steps: readonly Step[], signals: RunSignals): Promise<Results> => {
    const results: StepResult[] = [];
    for (const part of partsOf(steps)) {
      if (hasStopped(steps, results)) {
        results.push(...part.map(() => skipped));
        continue;
      }
      const [first] = part;
      const got =
        first?.detach === undefined
          ? await runSteps(part, signals)
          : await runDetached(first, first.detach.id, signals);
      if (!got.ok) return got;
      results.push(...got.value);
    }
    return ok(results);
  };

  const runNow = async (steps: readonly Step[], signals: RunSignals): Promise<Results> => {
    if (isAborted(signals.signal)) return aborted(host);
    if (steps.length === 0) return ok([]);
    support.countRoundTrip();
    return runParts(steps, signals);
  };

  return {
    user,
    run: async (steps, signals = {}) => {
      const mine = queue.then(() => runNow(steps, signals));
      queue = mine.catch(() => undefined);
      return mine;
    },
    close: async () => shell?.close(forgetJobsText(arrived)),
  };
}

/**
 * Splits the steps at detached ones. The steps after a detached step are sent only after its result has arrived, so
 * that nothing runs unobserved.
 */
function partsOf(steps: readonly Step[]): readonly (readonly Step[])[] {
  const parts: Step[][] = [];
  let together: Step[] | undefined;
  for (const step of steps) {
    if (step.detach !== undefined) {
      parts.push([step]);
      together = undefined;
    } else if (together === undefined) {
      together = [step];
      parts.push(together);
    } else together.push(step);
  }
  return parts;
}

function hasStopped(steps: readonly Step[], results: readonly StepResult[]): boolean {
  return results.some((result, index) => {
    const step = steps[index];
    if (step === undefined || result.status === 'skipped') return true;
    return result.status === 'timed-out' ? step.fatal : stops(step, result.code, false);
  });
}
