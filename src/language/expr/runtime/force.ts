import type { Deferred } from '../api.ts';
import { spendSteps, stepsOf } from './budget.ts';
import { EvaluationError, NeedsAnswer } from './failure.ts';
import { isLazy, isSpecial, type OwnCopy, type Pending, type Special, type Undefined, type Val } from './value.ts';

/** A value that is neither undefined nor pending. */
export type Known = Exclude<Settled, Undefined | Pending>;
export type Settled = Exclude<Val, Deferred | OwnCopy>;

/** Evaluates the outermost layer of a value. An undefined or pending value ends the evaluation. */
export function known(value: Val | undefined): Known {
  return isSpecial(value) ? knownSpecial(value) : (value ?? null);
}

function knownSpecial(value: Special): Known {
  if (value.kind === 'undefined') throw undefinedError(value);
  if (value.kind === 'pending') throw new NeedsAnswer();
  return value.kind === 'deferred' || value.kind === 'copy' ? known(open(value)) : value;
}

/** Evaluates the outermost layer of a deferred value and leaves its parts deferred. */
export function settle(value: Val): Settled {
  return isLazy(value) ? open(value) : value;
}

/** Returns a list or dict with deferred parts, or any other value completely. */
function open(value: Deferred | OwnCopy): Settled {
  if (value.kind === 'copy') return value.open();
  return recover(() => {
    const whole = value.atOnce?.();
    if (whole !== undefined) return whole;
    const keys = value.keys();
    spendSteps(stepsOf.opening + stepsOf.part * (keys?.length ?? 0));
    if (keys !== undefined) return new Map<Val, Val>(keys.map((key) => [key, recover(() => value.part(key) ?? null)]));
    const items: Val[] = [];
    for (;;) {
      spendSteps(stepsOf.part);
      const item = recoverPart(() => value.part(BigInt(items.length)));
      if (item === undefined) break;
      items.push(item);
    }
    return items.length > 0 ? items : value.force();
  });
}

/** Reads a part like `recover`. Returns `undefined` if it does not exist. */
export function recoverPart(find: () => Val | undefined): Val | undefined {
  let absent = false;
  const found = recover<Val>(() => {
    const part = find();
    absent = part === undefined;
    return part ?? null;
  });
  return absent ? undefined : found;
}

/**
 * Returns an undefined value if the computation fails because of an undefined variable. A variable that contains an
 * undefined one is then undefined too, and `default` can replace it.
 */
export function recover<T extends Val>(compute: () => T): T | Undefined {
  try {
    return compute();
  } catch (error) {
    if (!(error instanceof EvaluationError) || error.reason !== 'undefined') throw error;
    const { message, at, help } = error;
    return {
      kind: 'undefined',
      silent: false,
      describe: () => ({ message, ...(at && { at }), ...(help && { help }) }),
    };
  }
}

function undefinedError(value: Undefined): EvaluationError {
  const { message, at, help } = value.describe();
  return new EvaluationError('undefined', message, at, help);
}
