import { readFileSync } from 'node:fs';
import { messageOf, ok, type Result } from '../../core/result.ts';
import { closest } from '../../core/suggest.ts';
import { decodeText } from '../../core/text-file.ts';
import { attempt, type PythonError } from '../../language/python/error.ts';
import { globTest } from '../../language/python/glob.ts';
import { regexOf } from '../../language/python/regex.ts';
import { parseAddress } from './address.ts';
import { kindOf, meantPath, shownPath } from './text.ts';

/**
 * Splits a pattern such as `web:&eu:!db` into its parts. If the text has a comma, only commas separate. Otherwise
 * colons do, unless the whole text is an address or a range, which can contain colons.
 */
export function splitPattern(text: string): readonly string[] {
  const parts = text.includes(',')
    ? text.split(',')
    : parseAddress(text) !== undefined
      ? [text]
      : (text.match(/(?:[^\s:[\]]|\[[^\]]*\])+/g) ?? []);
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

/** Finds a bracket without the other one. Regular expressions have brackets of their own. */
export function loneBracket(text: string): { readonly at: number; readonly bracket: '[' | ']' } | undefined {
  if (text.includes('~')) return undefined;
  let open: number | undefined;
  for (const { 0: bracket, index } of text.matchAll(/[[\],]/g)) {
    if (bracket === '[') open ??= index;
    else if (bracket === ']' && open === undefined) return { at: index, bracket };
    else if (bracket === ']') open = undefined;
    else if (open !== undefined) break;
  }
  return open === undefined ? undefined : { at: open, bracket: '[' };
}

/** Replaces each `@file` by the lines of that file. */
export function withFiles(
  parts: readonly string[],
  fail: (part: string, message: string, help?: string) => void,
): readonly string[] {
  return parts.flatMap((part) => {
    if (!part.startsWith('@')) return [part];
    try {
      const lines = decodeText(part.slice(1), readFileSync(part.slice(1)))
        .split(/[\r\n]/)
        .map((line) => line.trim())
        .filter((line) => line !== '');
      // Without any part, the pattern would stand for all hosts.
      if (lines.length === 0) fail(part, `Expected hosts in "${part.slice(1)}", found none`, 'Write one on each line');
      return lines;
    } catch (error) {
      const path = part.slice(1);
      if (kindOf(path) === undefined) {
        const help = closest(path, ['failed']) === undefined ? meantPath(path) : 'Did you mean "@failed"?';
        fail(part, `There is no file "${path}" with hosts`, help);
      } else fail(part, `Cannot read the hosts in "${shownPath(path)}": ${messageOf(error)}`);
      return [];
    }
  });
}

/**
 * Sorts the parts: first those that add hosts, then intersections (`&`), then exclusions (`!`). Starts with `all` if no
 * part adds hosts.
 */
export function inOrder(parts: readonly string[]): readonly string[] {
  const kept = parts.filter((part) => part.startsWith('&'));
  const dropped = parts.filter((part) => part.startsWith('!'));
  const added = parts.filter((part) => !part.startsWith('&') && !part.startsWith('!'));
  return [...(added.length > 0 ? added : ['all']), ...kept, ...dropped];
}

/** A pattern and its subscript. A range includes both ends. */
export interface Subscripted {
  readonly base: string;
  readonly subscript?: { readonly from: number; readonly to: number | 'end' | undefined };
  /** True for the form `[x-y]` of older Ansible releases. */
  readonly dashed: boolean;
}

export function takeSubscript(pattern: string): Subscripted {
  const match = /^(.+)\[(?:(-?[0-9]+)|([0-9]+)([:-])([0-9]*))\]$/s.exec(pattern);
  if (match === null || pattern.startsWith('~')) return { base: pattern, dashed: false };
  const [, base = '', index, from, separator, to] = match;
  const subscript =
    index === undefined
      ? { from: Number(from), to: to === '' ? ('end' as const) : Number(to) }
      : { from: Number(index), to: undefined };
  return { base, subscript, dashed: separator === '-' };
}

/**
 * Returns the names that match a single pattern: a regular expression after `~`, which must match from the start of the
 * name, or else a glob. The error explains an invalid expression.
 */
export function selectNames(pattern: string, names: Iterable<string>): Result<readonly string[], PythonError> {
  if (!pattern.startsWith('~')) return ok([...names].filter(globTest(pattern)));
  return attempt(() => {
    const regex = regexOf(pattern.slice(1), { flagsFirst: true });
    return [...names].filter((name) => regex.match(name) !== undefined);
  });
}
