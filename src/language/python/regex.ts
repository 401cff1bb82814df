import { err, ok, type Result } from '../../core/result.ts';
import { hasSurrogates } from './characters.ts';
import { fail } from './error.ts';
import { type Budget, type Captures, machine, newBudget } from './regex/machine.ts';
import { parsePattern } from './regex/parse.ts';
import { PatternError } from './regex/pattern-error.ts';
import { compileProgram, type Program } from './regex/program.ts';
import { readReplacement } from './regex/replacement.ts';
import type { Flags } from './regex/tree.ts';

/**
 * A compiled pattern of Python's `re` (https://docs.python.org/3/library/re.html). Every search counts its steps, so a
 * pattern with excessive backtracking throws a `PythonError` with the reason `fuel` instead of blocking the process.
 */
export interface Regex {
  readonly source: string;
  /** The number of groups, without the whole match. */
  readonly groups: number;
  readonly names: ReadonlyMap<string, number>;
  /** Finds the first match at any position, like `re.search`. */
  readonly search: (text: string) => Match | undefined;
  /** Matches at the start of the text, like `re.match`. */
  readonly match: (text: string) => Match | undefined;
  /** Matches the whole text, like `re.fullmatch`. */
  readonly fullMatch: (text: string) => Match | undefined;
  /** Finds all non-overlapping matches, like `re.finditer`. */
  readonly findAll: (text: string) => Generator<Match>;
  /** Replaces the first `count` matches, or all if `count` is 0, like `re.subn`. */
  readonly replace: (
    text: string,
    replacement: Replacement,
    count?: number,
  ) => { readonly text: string; readonly times: number };
}

export interface Match {
  /** The offset in the searched string. */
  readonly start: number;
  readonly end: number;
  /**
   * Returns the text of a group by number, with 0 for the whole match. Returns `undefined` if the group did not match.
   */
  readonly group: (index: number) => string | undefined;
  /** Returns the start and the end of a group. */
  readonly span: (index: number) => readonly [number, number] | undefined;
}

/** Returns the text that replaces a match. */
export type Replacement = (match: Match) => string;

/** The reason why a pattern or a replacement is invalid. */
export interface PatternProblem {
  readonly message: string;
  /** The offset in the pattern. */
  readonly at: number;
}

interface Options extends Partial<Flags> {
  /** Rejects `(?i)` after the beginning, as the Python of Ansible's controller does. That of a host may be older. */
  readonly flagsFirst?: boolean;
}

/** Compiles a pattern. Patterns with the same budget share the limit on steps. By default each pattern has its own. */
export function compileRegex(
  pattern: string,
  { budget = newBudget(), flagsFirst = false, ...flags }: Options & { readonly budget?: Budget } = {},
): Result<Regex, PatternProblem> {
  try {
    return ok(searching(compileProgram(parsePattern(pattern, flags, flagsFirst)), budget));
  } catch (error) {
    if (error instanceof PatternError) return err({ message: error.message, at: error.at });
    throw error;
  }
}

/** Compiles a pattern that is known to be valid. Throws a `PythonError` if it is not. */
export function regexOf(pattern: string, options: Options = {}): Regex {
  const regex = compileRegex(pattern, options);
  return regex.ok
    ? regex.value
    : fail('value', `"${pattern}" is not a regular expression: ${problemText(regex.error)}`);
}

/** Returns a message with the position of the problem in the pattern. */
export function problemText({ message, at }: PatternProblem): string {
  return `${message} (character ${at + 1})`;
}

/** Compiles a replacement with `\1`, `\g<name>` and escapes such as `\n`. The error explains an invalid one. */
export function compileReplacement(template: string, regex: Regex): Result<Replacement, PatternProblem> {
  try {
    const parts = readReplacement(template, regex);
    return ok((match) => parts.map((part) => (typeof part === 'string' ? part : (match.group(part) ?? ''))).join(''));
  } catch (error) {
    if (error instanceof PatternError) return err({ message: error.message, at: error.at });
    throw error;
  }
}

/**
 * Returns the problem of a replacement for a pattern. Returns `undefined` if there is none or if the pattern itself is
 * invalid.
 */
export function replacementProblem(template: string, pattern: string): string | undefined {
  const regex = compileRegex(pattern);
  const replacement = regex.ok ? compileReplacement(template, regex.value) : undefined;
  return replacement?.ok === false ? replacement.error.message : undefined;
}

/** Compiles a replacement that is known to be valid. Throws a `PythonError` if it is not. */
export function replacementOf(template: string, regex: Regex): Replacement {
  const replacement = compileReplacement(template, regex);
  return replacement.ok ? replacement.value : fail('value', replacement.error.message);
}

function searching(program: Program, budget: Budget): Regex {
  const { source, groups, names } = program.pattern;
  const once = (mode: 'search' | 'match' | 'full') => (text: string) => {
    const subject = subjectOf(text);
    const captures = machine(program, subject.codes, budget).search(0, mode);
    return captures && matchOf(captures, subject);
  };
  return {
    source,
    groups,
    names,
    search: once('search'),
    match: once('match'),
    fullMatch: once('full'),
    findAll,
    replace(text, replacement, count = 0) {
      const parts: string[] = [];
      let at = 0;
      let times = 0;
      for (const match of findAll(text)) {
        if (count > 0 && times >= count) break;
        const made = replacement(match);
        budget.left -= made.length;
        if (budget.left < 0) fail('fuel', `Replacing "${source}" makes a text that is too long`);
        parts.push(text.slice(at, match.start), made);
        at = match.end;
        times++;
      }
      return { text: parts.join('') + text.slice(at), times };
    },
  };

  /** Finds all matches. An empty match can directly follow another match, but no match is found twice. */
  function* findAll(text: string): Generator<Match> {
    const subject = subjectOf(text);
    const { search } = machine(program, subject.codes, budget);
    let at = 0;
    let advance = false;
    while (at <= subject.codes.length) {
      const captures = search(at, 'search', advance);
      if (captures === undefined) return;
      yield matchOf(captures, subject);
      const [start = 0, end = 0] = captures;
      at = end;
      advance = end === start;
    }
  }
}

/** A text as code points, which are the units that Python's patterns match. */
interface Subject {
  readonly text: string;
  readonly codes: Uint32Array | Uint16Array;
  /** Converts the index of a code point to an offset in the text. */
  readonly offset: (index: number) => number;
}

function subjectOf(text: string): Subject {
  if (!hasSurrogates(text)) {
    const codes = new Uint16Array(text.length);
    for (let at = 0; at < text.length; at++) codes[at] = text.charCodeAt(at);
    return { text, codes, offset: (index) => index };
  }
  const codes = new Uint32Array(text.length);
  const offsets = new Uint32Array(text.length + 1);
  let length = 0;
  for (let at = 0; at < text.length; length++) {
    const code = text.codePointAt(at) ?? 0;
    codes[length] = code;
    offsets[length] = at;
    at += code > 0xffff ? 2 : 1;
  }
  offsets[length] = text.length;
  return { text, codes: codes.subarray(0, length), offset: (index) => offsets[index] ?? text.length };
}

function matchOf(captures: Captures, { text, offset }: Subject): Match {
  const span = (index: number): readonly [number, number] | undefined => {
    const from = captures[index * 2] ?? -1;
    const to = captures[index * 2 + 1] ?? -1;
    return from < 0 || to < 0 ? undefined : [offset(from), offset(to)];
  };
  const [start, end] = span(0) ?? [0, 0];
  return {
    start,
    end,
    span,
    group(index) {
      const found = span(index);
      return found && text.slice(...found);
    },
  };
}
