import type { Change } from './change.ts';
import type { Condition } from './condition.ts';
import type { Question } from './observation.ts';
import type { Step } from './session.ts';

// Modules state their time limits for an ordinary machine. These functions multiply them by `timeout_factor`.

const longer = <T extends object>(one: T, factor: number): T =>
  'timeoutMs' in one && typeof one.timeoutMs === 'number' ? { ...one, timeoutMs: one.timeoutMs * factor } : one;

function scaledCondition(condition: Condition, factor: number): Condition {
  if (condition.kind === 'successive') return { ...condition, of: scaledCondition(condition.of, factor) };
  if ('of' in condition) return { ...condition, of: condition.of.map((one) => scaledCondition(one, factor)) };
  return longer(condition, factor);
}

const scaledWait = <T extends { readonly until: Condition }>(wait: T, factor: number): T => ({
  ...longer(wait, factor),
  until: scaledCondition(wait.until, factor),
});

export function scaledChange(change: Change, factor: number): Change {
  if (factor === 1) return change;
  if (change.kind === 'wait-until') return scaledWait(change, factor);
  if (change.kind !== 'transaction') return longer(change, factor);
  const all = (changes: readonly Change[]) => changes.map((one) => scaledChange(one, factor));
  return {
    ...change,
    do: all(change.do),
    verify: change.verify.map((one) => scaledWait(one, factor)),
    undo: all(change.undo),
  };
}

/** Scales the limits that become part of a script. Any other question has only the limit of its step. */
export function scaledQuestion(question: Question, factor: number): Question {
  if (factor === 1) return question;
  if (question.kind === 'wait') return scaledWait(question, factor);
  return question.kind === 'http' ? longer(question, factor) : question;
}

export const scaledStep = (step: Step, factor: number): Step =>
  step.hangMs === undefined ? longer(step, factor) : { ...step, hangMs: step.hangMs * factor };
