import { limits, limitText } from '../../../core/limits.ts';
import { type Budget as SearchBudget, newBudget } from '../../python/regex/machine.ts';
import { fail } from './failure.ts';
import { isDict, isList, type Runtime, type Val } from './value.ts';

/** What is left to an evaluation, together with the evaluations of all variables that it reads. */
interface Budget {
  steps: number;
  size: number;
  readonly searching: SearchBudget;
}

/**
 * The budget of the evaluation in progress. It is not passed as an argument, because variables are evaluated from inside
 * every comparison and conversion. Evaluation is synchronous, so two budgets are never in use at once.
 */
let current: Budget | undefined;

/** Runs `work` on the budget of the evaluation in progress, or on a new one if there is none. */
export function withBudget<T>(work: () => T): T {
  if (current !== undefined) return work();
  current = { steps: limits.evaluationSteps, size: limits.evaluationSize, searching: newBudget() };
  try {
    return work();
  } finally {
    current = undefined;
  }
}

/** Returns the steps that are left for regular expressions. */
export function searchBudget(): SearchBudget {
  return current?.searching ?? newBudget();
}

/** The steps for work that takes longer than one iteration of a loop, in proportion to its time. */
export const stepsOf = {
  evaluation: 10,
  /** Opening a list or mapping that contains templates, and looking up one of its parts. */
  opening: 30,
  part: 2,
  /** An evaluation that waits for a lookup or fails has no value to cache, so each read of its variable repeats it. */
  waiting: 150,
  failure: 600,
} as const;

const help = 'Look for a value that contains another one several times, as in "a: [b, b]", level after level';

export function spendSteps(count: number): void {
  if (current === undefined) return;
  current.steps -= count;
  if (current.steps < 0)
    fail('fuel', `The template and its variables take more than ${limitText('evaluationSteps')} steps`, help);
}

export function spendSize(size: number): void {
  if (current === undefined) return;
  current.size -= size;
  if (current.size < 0)
    fail('fuel', `The template and its variables make more than ${limitText('evaluationSize')} characters`, help);
}

/** Returns the size that is left to the evaluation in progress. */
export const sizeLeft = (): number => current?.size ?? 0;

/**
 * Counts one level of a value that is about to be walked through, and returns the value. A list can contain the same list
 * many times, so a value that was cheap to create may have billions of items.
 */
export function visited<T extends Val>(value: T): T {
  spendSize(levelSize(value));
  return value;
}

/** Counts what a filter or a method has added to a text. Each of a chain may add only a third, as `b64encode` does. */
export function grown(input: unknown, result: Val, rt: Pick<Runtime, 'reserve'>): Val {
  if (typeof input === 'string' && typeof result === 'string') rt.reserve(Math.max(0, result.length - input.length));
  return result;
}

function levelSize(value: Val): number {
  if (isList(value)) return value.reduce((sum: number, item) => sum + textSize(item), listSize(value.length));
  if (!isDict(value)) return 0;
  let size = listSize(2 * value.size);
  for (const [key, item] of value) size += textSize(key) + textSize(item);
  return size;
}

const textSize = (value: Val): number => (typeof value === 'string' ? value.length : 0);

/** Returns the size of a new list: an item takes the memory of eight characters, and so does each word of its header. */
export function listSize(items: number): number {
  return 8 * (items + 4);
}
