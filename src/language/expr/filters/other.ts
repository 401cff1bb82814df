import { compareVersions } from '../../python/version.ts';
import { defineFilter, type Filter } from '../define.ts';
import { methodOf, undefinedBecause } from '../runtime/access.ts';
import { asOption, asText } from '../runtime/coerce.ts';
import { known, settle } from '../runtime/force.ts';
import { itemsOf } from '../runtime/iterate.ts';
import { optional, required } from '../runtime/signature.ts';
import { repr } from '../runtime/text.ts';
import { typeName } from '../runtime/type-name.ts';
import { isDict, type Val } from '../runtime/value.ts';

export const otherFilters: readonly Filter[] = [
  defineFilter({
    name: 'attr',
    summary: 'Gives an attribute or method, never an item of a dict',
    params: [required('name')],
    run(value, [name], rt) {
      const wanted = asText(name, 'The name of the attribute');
      const object = settle(value);
      if (!isDict(object) || methodOf(object, wanted) !== undefined) return rt.attribute(object, wanted);
      return undefinedBecause(
        () => `This ${typeName(object)} has no attribute "${wanted}"`,
        () => `For an item write ["${wanted}"]`,
        undefined,
      );
    },
  }),
  defineFilter({
    name: 'version_sort',
    collection: 'community.general',
    summary: 'Sorts versions, so that 1.10 comes after 1.9',
    params: [optional('reverse', false)],
    run(value, [reverse], rt) {
      const sign = asOption(reverse) ? -1 : 1;
      const versions = itemsOf(value, rt).map((one) => asText(one, 'Each version'));
      return versions.sort((a, b) => sign * compareVersions(a, b, 'loose'));
    },
  }),
  defineFilter({
    name: 'pprint',
    summary: 'Writes the value as Python would, a long text broken into pieces',
    run: (value) => prettyPrint(value),
  }),
];

const WIDTH = 80;

/**
 * Formats a value like Python's `pprint.pformat` in ansible-core: lists and dicts on one line, and a long string in
 * pieces.
 */
function prettyPrint(given: Val): string {
  const value = known(given);
  const flat = repr(value);
  if (typeof value !== 'string' || flat.length <= WIDTH) return flat;
  const pieces = piecesOf(value);
  return pieces.length === 1 ? (pieces[0] ?? flat) : `(${pieces.join('\n ')})`;
}

/** Splits a string after line breaks, and at spaces if a line is still too long. */
function piecesOf(text: string): string[] {
  const room = WIDTH - 2;
  const lines = text.match(/[^\n]*\n|[^\n]+$/g) ?? [];
  return lines.flatMap((line) => {
    if (repr(line).length <= room) return [repr(line)];
    const pieces: string[] = [];
    let current = '';
    for (const word of line.match(/\S*\s*/g)?.filter((part) => part !== '') ?? []) {
      if (current !== '' && repr(current + word).length > room) {
        pieces.push(repr(current));
        current = word;
      } else current += word;
    }
    return current === '' ? pieces : [...pieces, repr(current)];
  });
}
