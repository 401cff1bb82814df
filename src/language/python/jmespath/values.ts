import { isMapping, type Value } from '../../../core/value.ts';
import { compareNumbers } from '../numbers.ts';

export const isArray = (value: Value): value is readonly Value[] => Array.isArray(value);

export const isNumeric = (value: Value): value is bigint | number =>
  typeof value === 'bigint' || typeof value === 'number';

/** In JMESPath empty texts, lists and mappings are false, and 0 is true. */
export function isFalse(value: Value): boolean {
  if (isArray(value)) return value.length === 0;
  return isMapping(value) ? value.size === 0 : value === null || value === false || value === '';
}

/** Compares any values. A boolean never equals a number, unlike in Python. */
export function same(a: Value, b: Value): boolean {
  if (isNumeric(a) && isNumeric(b)) return compareNumbers(a, b) === 0;
  if (isArray(a) && isArray(b)) return a.length === b.length && a.every((item, index) => same(item, b[index] ?? null));
  if (isMapping(a) && isMapping(b))
    return a.size === b.size && [...a].every(([key, item]) => b.has(key) && same(item, b.get(key) ?? null));
  return a === b;
}

export function typeOf(value: Value): string {
  if (value === null) return 'null';
  if (isArray(value)) return 'array';
  if (isMapping(value)) return 'object';
  return isNumeric(value) ? 'number' : typeof value;
}
