import { OMIT } from '../api.ts';
import { spendSize, visited } from '../runtime/budget.ts';
import { known, settle } from '../runtime/force.ts';
import { toText } from '../runtime/text.ts';
import { isDict, isList, isSpecial, Tuple, type Val } from '../runtime/value.ts';
import type { Program } from './frame.ts';

/**
 * Combines printed values as ansible-core does: no value gives none, a single one is returned unchanged, and several
 * become a string. None is skipped.
 */
export function concat(nodes: readonly Val[]): Val {
  const printed = nodes.filter((node) => node !== null);
  const [only] = printed;
  if (only === undefined) return null;
  if (printed.length === 1) return only;
  const texts = printed.map(printedText);
  spendSize(texts.reduce((sum, text) => sum + text.length, 0));
  return texts.join('');
}

/** Returns the result of a whole template. If it is a string, it ends with the same line breaks as the source. */
export function resultOf(nodes: readonly Val[], { trailing, newline, verbatim }: Program): Val {
  if (verbatim !== undefined) return verbatim;
  const printed = concat(nodes);
  if (trailing === 0) return printed;
  const value = settle(printed);
  if (typeof value !== 'string') return value;
  let has = 0;
  while (has < trailing && value.at(-1 - has) === '\n') has++;
  return has < trailing ? value + newline.repeat(trailing - has) : value;
}

/** Returns the text of one `{{ }}` among others. */
export function printedText(node: Val): string {
  if (typeof node === 'string') return node;
  const value = settle(node);
  if (value === null || value === OMIT) return '';
  if (isSpecial(value) && value.kind === 'undefined' && value.silent) return '';
  return toText(listed(known(value)));
}

/** Converts tuples to lists and removes omitted items, at all levels. */
function listed(given: Val): Val {
  const value = visited(settle(given));
  // Ansible does not know the named tuples of "groupby", and prints them as they are.
  if (value instanceof Tuple && value.names.length > 0) return value;
  if (isList(value)) return value.filter((item) => item !== OMIT).map(listed);
  if (isDict(value))
    return new Map([...value].filter(([, item]) => item !== OMIT).map(([key, item]) => [key, listed(item)]));
  return value;
}
