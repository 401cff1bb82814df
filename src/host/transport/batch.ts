import type { Clock } from '../../core/clock.ts';
import type { Failure } from '../../core/failure.ts';
import type { Result } from '../../core/result.ts';
import type { Step } from '../session.ts';
import { endShellText, endStepText, stopText } from './ending-text.ts';
import type { FramedShell, FrameOutcome } from './framed-shell.ts';
import { frameOf, jobOf } from './step-frames.ts';

export interface BatchOptions {
  readonly clock: Clock;
  /** Runs a script in a separate shell as the same user. Ends by itself if the host does not answer. */
  readonly runApart: (text: string) => Promise<Result<void, Failure>>;
  readonly signal: AbortSignal | undefined;
  /** Makes the host skip the steps from the next stop point on. */
  readonly stop: AbortSignal | undefined;
  /** Shell text to send before the steps. */
  readonly text: string;
  /** The ids of detached steps that started over an earlier connection. */
  readonly begun: readonly string[];
}

export interface BatchOutcome {
  readonly outcomes: readonly FrameOutcome[];
  /** The index of a step that exceeded its time limit and could only be ended together with its shell. */
  readonly overrun: number | undefined;
  /** True if the caller's abort ended the shell. */
  readonly aborted: boolean;
}

/** A shell that has not reported its process group within this time is considered dead. */
const identityMs = 2_000;
/** The maximum delay of a Node.js timer, about 24 days. */
const longestSleepMs = 2 ** 31 - 1;

/**
 * Sends the steps in one write and waits for all of them. A step that exceeds its time limit is ended on the host. An
 * abort ends the whole shell there; the promise resolves after that.
 */
export async function runBatch(
  shell: FramedShell,
  steps: readonly Step[],
  options: BatchOptions,
): Promise<BatchOutcome> {
  const { clock, runApart, signal, stop } = options;
  const { registration } = shell;
  /** The step that started last on the host. `group` is undefined if it runs in the shell's own process group. */
  let running: { readonly index: number; readonly group: number | undefined } | undefined;
  let overrun: number | undefined;
  let ending: Promise<void> | undefined;

  const endShell = async (): Promise<void> => {
    const identity = await Promise.race([shell.identity, clock.sleep(identityMs)]);
    if (identity !== undefined) {
      const { directory } = identity;
      const { runId, incarnation, key } = registration;
      const { group } = running ?? {};
      const detach = steps[running?.index ?? 0]?.detach;
      const note = directory === undefined ? undefined : `${directory}/shell.${runId}.${incarnation}.${key}`;
      const job =
        directory === undefined || detach === undefined ? undefined : `${directory}/job.${jobOf(detach.id)}/pid`;
      await runApart(endShellText(group === undefined ? [identity.group] : [identity.group, group], note, job));
    }
    shell.destroy();
  };

  const endStep = async (index: number, id: number): Promise<void> => {
    const directory = (await shell.identity)?.directory;
    if (running?.index !== index) return;
    if (running.group !== undefined && directory !== undefined) {
      const ended = await runApart(endStepText(running.group, `${directory}/over.${registration.key}.${id}`));
      if (ended.ok) return;
    }
    overrun = index;
    ending ??= endShell();
    await ending;
  };

  const frames = steps.map((step, index) => {
    let resolve: (outcome: FrameOutcome) => void = () => undefined;
    const outcome = new Promise<FrameOutcome>((done) => {
      resolve = done;
    });
    const limitMs = step.timeoutMs ?? step.hangMs;
    let cancel: (() => void) | undefined;
    const frame = frameOf(
      shell,
      step,
      { begun: options.begun, isFirst: index === 0 },
      {
        onBegin: (group) => {
          running = { index, group };
          if (group !== undefined || limitMs === undefined) return;
          cancel = clock.startTimer(Math.min(limitMs, longestSleepMs), () => void endStep(index, frame.id));
        },
        onEnd: (how) => {
          cancel?.();
          resolve(how);
        },
      },
    );
    return { frame, outcome };
  });

  let aborted = false;
  const onAbort = (): void => {
    aborted = true;
    ending ??= endShell();
  };
  // The shell reads nothing while a step runs, so the request to stop takes a shell of its own.
  let stopping: Promise<unknown> | undefined;
  const onStop = (): void => {
    const hasStopPoint = steps.slice((running?.index ?? 0) + 1).some((step) => step.isStopPoint === true);
    if (hasStopPoint && signal?.aborted !== true)
      stopping = shell.identity.then(
        (identity) => identity && runApart(stopText(identity.directory, registration.key)),
      );
  };
  signal?.addEventListener('abort', onAbort, { once: true });
  stop?.addEventListener('abort', onStop, { once: true });
  shell.send(
    frames.map((one) => one.frame),
    options.text,
  );
  const outcomes = await Promise.all(frames.map((one) => one.outcome));
  signal?.removeEventListener('abort', onAbort);
  stop?.removeEventListener('abort', onStop);
  await Promise.all([ending, stopping]);
  return { outcomes, overrun, aborted: aborted && outcomes.some((one) => one.kind === 'lost') };
}
