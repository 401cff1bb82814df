import { limits } from '../../../core/limits.ts';
import type { Value } from '../../../core/value.ts';
import { momentText, spanText } from '../../python/datetime.ts';
import { OMIT } from '../api.ts';
import { sizeLeft, spendSize, visited } from './budget.ts';
import { fail } from './failure.ts';
import { type Known, known } from './force.ts';
import { typeName } from './type-name.ts';
import { isDict, isList, Tuple, type Val } from './value.ts';

/**
 * Converts a result to a plain `Value`: tuples become lists, omitted items are removed, and deferred parts are
 * evaluated.
 */
export function finish(given: Val, depth = 0): Value {
  return isPlain(given, depth) ? given : converted(given, depth);
}

/** The same for the result of a whole evaluation, which no template changes any more. */
export function finishResult(given: Val): Value {
  return isPlain(given, 0, isPlainItem) ? given : converted(given, 0);
}

/** The sizes of the plain items of results. A list that grows in a loop has the same items in each result. */
const itemSizes = new WeakMap<object, number>();

function isPlainItem(item: Val, depth: number): boolean {
  if (item === null || typeof item !== 'object') return true;
  const size = itemSizes.get(item);
  if (size !== undefined) {
    spendSize(size);
    return true;
  }
  const before = sizeLeft();
  if (!isPlain(item, depth)) return false;
  itemSizes.set(item, before - sizeLeft());
  return true;
}

function converted(given: Val, depth: number): Value {
  const value = known(given);
  checkDepth(depth);
  if (value === OMIT) return OMIT;
  if (value === null || typeof value !== 'object') return value;
  const inner = (part: Val): Value => finish(part, depth + 1);
  if (isList(value))
    return visited(value)
      .map(inner)
      .filter((item) => item !== OMIT);
  if (isDict(value)) {
    const entries = [...visited(value)].map(([key, item]) => [inner(key), inner(item)] as const);
    return new Map(entries.filter(([, item]) => item !== OMIT));
  }
  return finishSpecial(value);
}

/** Returns true if a value needs no conversion, which is the usual case. */
function isPlain(value: Val, depth: number, holdsFor: typeof isPlainItem = isPlain): value is Value {
  if (value === null || typeof value !== 'object') return true;
  checkDepth(depth);
  const isPlainPart = (part: Val): boolean => part !== OMIT && holdsFor(part, depth + 1);
  if (isList(value)) return !(value instanceof Tuple) && visited(value).every(isPlainPart);
  if (!isDict(value)) return false;
  for (const [key, item] of visited(value)) if (!isPlainPart(key) || !isPlainPart(item)) return false;
  return true;
}

function checkDepth(depth: number): void {
  if (depth > limits.nesting)
    fail(
      'fuel',
      `The value is nested more than ${limits.nesting} levels deep`,
      'Look for a value that contains itself',
    );
}

function finishSpecial(value: Known): Value {
  if (value === null || typeof value !== 'object' || !('kind' in value)) return null;
  switch (value.kind) {
    case 'moment':
      return momentText(value);
    case 'span':
      return spanText(value);
    case 'range':
      return fail('type', 'A range is not a value of its own', 'Make a list of it with "| list"');
    case 'callable':
      return fail('type', `"${value.name}" is a function, not a value`, `Call it: ${value.name}()`);
    case 'namespace':
    case 'loop':
    case 'cycler':
    default:
      return fail('type', `A ${typeName(value)} cannot leave the template`);
  }
}
