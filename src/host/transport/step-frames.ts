import { createHash } from 'node:crypto';
import type { Step, StepResult } from '../session.ts';
import type { Frame, FramedShell, FrameOutcome } from './framed-shell.ts';
import { detachedStepText, plainStepText, stopPointText, timedStepText } from './shell-text.ts';

/** Returns the name of a detached step's files on the host. */
export function jobOf(id: string): string {
  return createHash('sha256').update(id).digest('hex').slice(0, 24);
}

/** Reports whether a step with this result stops the run. */
export function stops(step: Step, code: number, over: boolean): boolean {
  if (!step.fatal) return false;
  const allowed = step.allowed ?? [0];
  return over || (allowed !== 'any' && !allowed.includes(code));
}

/**
 * Returns the frame of a step. The process group passed to `onBegin` is valid until `onEnd`. `begun` are the detached
 * steps that started over an earlier connection. `isFirst` is true for the first step of a write.
 */
export function frameOf(
  shell: FramedShell,
  step: Step,
  { begun, isFirst }: { readonly begun: readonly string[]; readonly isFirst: boolean },
  { onBegin, onEnd }: Pick<Frame, 'onBegin' | 'onEnd'>,
): Frame {
  const id = shell.nextId();
  const codes = step.allowed ?? [0];
  const allowed = !step.fatal ? '-' : codes === 'any' ? 'any' : codes.join(' ');
  const words = { marker: shell.marker, id, allowed, script: step.script };
  // `timeoutMs` must not count the time in which the text of the step arrives. `hangMs` is long enough for that.
  const follows = !isFirst && step.detach === undefined && step.timeoutMs === undefined;
  const text =
    step.detach !== undefined
      ? detachedStepText(words, jobOf(step.detach.id), begun.includes(step.detach.id))
      : step.timeoutMs === undefined
        ? plainStepText(words, follows)
        : timedStepText(words);
  return {
    id,
    follows,
    mostBytes: step.mostBytes,
    onBegin,
    onEnd,
    onWait: step.detach?.onWait,
    text: step.isStopPoint === true && !isFirst ? stopPointText(words) + text : text,
    stops: (code, over) => stops(step, code, over),
  };
}

export function resultOf(outcome: Extract<FrameOutcome, { kind: 'ended' }>): StepResult {
  const { code, over, stdout, stderr, durationMs } = outcome;
  return over
    ? { status: 'timed-out', stdout, stderr, durationMs }
    : { status: 'done', code, stdout, stderr, durationMs };
}
