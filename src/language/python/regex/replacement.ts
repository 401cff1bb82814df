import { controls } from './escape.ts';
import { PatternError } from './pattern-error.ts';

const form = /\\(?:g<([^>]*)>|(0[0-7]{0,2}|[1-3][0-7]{2})|([1-9]\d?)|([\s\S])|$)/g;

/** Lists the groups in a replacement, by number or name. */
export function groupsOfReplacement(template: string): readonly string[] {
  return [...template.matchAll(form)].flatMap(([, name, , number]) => name ?? number ?? []);
}

/**
 * Parses a replacement with `\1`, `\g<name>` and escapes into strings and group numbers. Throws a `PatternError` if it
 * is invalid.
 */
export function readReplacement(
  template: string,
  pattern: { readonly groups: number; readonly names: ReadonlyMap<string, number> },
): readonly (string | number)[] {
  const parts: (string | number)[] = [];
  let at = 0;
  for (const match of template.matchAll(form)) {
    parts.push(template.slice(at, match.index));
    at = match.index + match[0].length;
    const [, name, octal, number, letter] = match;
    const group = name ?? number;
    if (group !== undefined) parts.push(groupOf(group, match.index));
    else if (octal !== undefined) parts.push(String.fromCharCode(Number.parseInt(octal, 8)));
    else parts.push(escaped(letter, match.index));
  }
  parts.push(template.slice(at));
  return parts;

  function groupOf(name: string, offset: number): number {
    const index = /^\d+$/.test(name) ? Number(name) : pattern.names.get(name);
    if (index === undefined || index > pattern.groups)
      throw new PatternError(`The pattern has no group "${name}"`, offset);
    return index;
  }
}

function escaped(letter: string | undefined, offset: number): string {
  if (letter === undefined) throw new PatternError('The replacement ends after "\\"', offset);
  if (letter === '\\') return letter;
  const control = controls[letter];
  if (control !== undefined) return String.fromCharCode(control);
  if (/[A-Za-z]/.test(letter))
    throw new PatternError(`Unknown escape "\\${letter}" in the replacement; write "\\\\" for a backslash`, offset);
  return `\\${letter}`;
}
