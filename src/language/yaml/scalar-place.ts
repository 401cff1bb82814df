import type { Location, Source } from '../../core/source.ts';
import type { YamlScalar } from './node.ts';

/** The value of a scalar, with the ranges of the source from which its parts were read. */
interface Mapped {
  value: string;
  readonly parts: Part[];
}

/** A part of a value, from `offset` up to the next part. */
interface Part {
  readonly offset: number;
  readonly start: number;
  end: number;
  /** True if each UTF-16 unit is one of the source. Otherwise all have the whole range, because an escape cannot be split. */
  readonly isCopied: boolean;
}

/**
 * Returns the `place` function of a scalar. Locations are exact if the value can be traced through the source,
 * otherwise they cover the whole scalar. The trace is made at the first call, because most scalars have no template.
 */
export function placeIn(
  source: Source,
  at: Location,
  style: YamlScalar['style'],
  value: YamlScalar['value'],
): YamlScalar['place'] {
  let trace: YamlScalar['place'] | undefined;
  return (from, to) => {
    trace ??= typeof value === 'string' ? traceOf(source, at, style, value) : () => at;
    return trace(from, to);
  };
}

function traceOf(source: Source, at: Location, style: YamlScalar['style'], value: string): YamlScalar['place'] {
  const quotes = style === 'plain' ? 0 : 1;
  const begin = at.start + quotes;
  const { length } = value;
  // Most values are written in the source without escapes.
  if (length > 0 && begin + length + quotes === at.end && source.text.startsWith(value, begin)) {
    return (from, to) => {
      const start = begin + Math.min(from, length);
      return { source, start, end: Math.max(start, begin + Math.min(to, length)) };
    };
  }
  const found = mapScalar(source.text, at.start, at.end, style, value);
  if (found === undefined) return () => at;
  const { parts } = found;
  return (from, to) => {
    const start = Math.min(from < length ? rangeOf(parts, from).start : (parts.at(-1)?.end ?? at.start), at.end);
    const end = to > from && length > 0 ? rangeOf(parts, Math.min(to, length) - 1).end : start;
    return { source, start, end: Math.min(end, at.end) };
  };
}

/** Returns the range of the source from which the unit at an offset of the value was read. */
function rangeOf(parts: readonly Part[], offset: number): { readonly start: number; readonly end: number } {
  let [low, high] = [0, parts.length - 1];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((parts[middle]?.offset ?? 0) <= offset) low = middle;
    else high = middle - 1;
  }
  const part = parts[low] ?? { offset: 0, start: 0, end: 0, isCopied: false };
  const start = part.start + offset - part.offset;
  return part.isCopied ? { start, end: start + 1 } : part;
}

/** Returns the value of a quoted string, read from the source. */
export function foldedText(text: string, { start, end }: Location, style: 'single' | 'double'): string {
  return readFlow(text, start + 1, end - 1, style === 'single' ? apostrophe : escape).value;
}

/**
 * Reads a scalar again from its source and records the range of each unit. `from` and `to` include the quotes or the
 * block header. The result is valid only if its value equals the parser's. For a block scalar, each indentation that
 * its first line allows is tried.
 */
function mapScalar(
  text: string,
  from: number,
  to: number,
  style: YamlScalar['style'],
  value: string,
): Mapped | undefined {
  for (const mapped of readings(text, from, to, style)) {
    if (mapped.value === value) return mapped;
  }
  return undefined;
}

function* readings(text: string, from: number, to: number, style: YamlScalar['style']): Generator<Mapped> {
  switch (style) {
    case 'plain':
      yield readFlow(text, from, to, () => undefined);
      return;
    case 'single':
      yield readFlow(text, from + 1, to - 1, apostrophe);
      return;
    case 'double':
      yield readFlow(text, from + 1, to - 1, escape);
      return;
    case 'literal':
    case 'folded':
      yield* readBlock(text, from, to, style);
  }
}

function empty(): Mapped {
  return { value: '', parts: [] };
}

/** Appends text that stands for a range of the source, such as an escape. */
function push(mapped: Mapped, written: string, start: number, end: number): void {
  if (written !== '') mapped.parts.push({ offset: mapped.value.length, start, end, isCopied: false });
  mapped.value += written;
}

/** Appends a part of the source as it is. */
function copy(mapped: Mapped, text: string, start: number, end: number): void {
  const last = mapped.parts.at(-1);
  if (last?.isCopied === true && last.end === start) last.end = end;
  else if (end > start) mapped.parts.push({ offset: mapped.value.length, start, end, isCopied: true });
  mapped.value += text.slice(start, end);
}

/** Decodes the escape at an offset and returns its end. */
type Unescape = (text: string, at: number) => { readonly written: string; readonly end: number } | undefined;

const apostrophe: Unescape = (text, at) => (text.startsWith("''", at) ? { written: "'", end: at + 2 } : undefined);

const escapes: Readonly<Record<string, string>> = {
  '0': '\0',
  a: '\u0007',
  b: '\b',
  t: '\t',
  '\t': '\t',
  n: '\n',
  v: '\v',
  f: '\f',
  r: '\r',
  e: '\u001b',
  ' ': ' ',
  '"': '"',
  '/': '/',
  '\\': '\\',
  N: '\u0085',
  _: '\u00a0',
  L: '\u2028',
  P: '\u2029',
};
const hexDigits: Readonly<Record<string, number>> = { x: 2, u: 4, U: 8 };

const escape: Unescape = (text, at) => {
  if (text.charAt(at) !== '\\') return undefined;
  const kind = text.charAt(at + 1);
  const digits = hexDigits[kind];
  if (digits !== undefined) {
    const hex = text.slice(at + 2, at + 2 + digits);
    const code = Number.parseInt(hex, 16);
    return code <= 0x10ffff ? { written: String.fromCodePoint(code), end: at + 2 + digits } : undefined;
  }
  const joined = /^\\\r?\n[ \t]*/.exec(text.slice(at, at + 1024));
  if (joined !== null) return { written: '', end: at + joined[0].length };
  const written = escapes[kind];
  return written === undefined ? undefined : { written, end: at + 2 };
};

/**
 * Reads plain and quoted scalars. White space around line breaks is dropped. A single line break becomes a space, and
 * each further one a line break.
 */
function readFlow(text: string, from: number, to: number, unescape: Unescape): Mapped {
  const mapped = empty();
  let at = from;
  while (at < to) {
    const special = unescape(text, at);
    if (special !== undefined) {
      push(mapped, special.written, at, special.end);
      at = special.end;
      continue;
    }
    const fold = foldAt(text, at, to);
    if (fold !== undefined) {
      push(mapped, fold.breaks === 1 ? ' ' : '\n'.repeat(fold.breaks - 1), at, fold.end);
      at = fold.end;
      continue;
    }
    copy(mapped, text, at, at + 1);
    at += 1;
  }
  return mapped;
}

/** Matches white space that contains at least one line break. */
function foldAt(text: string, at: number, to: number): { readonly breaks: number; readonly end: number } | undefined {
  let end = at;
  let breaks = 0;
  for (; end < to; end++) {
    const char = text.charAt(end);
    if (char === '\n') breaks += 1;
    else if (char !== ' ' && char !== '\t' && !(char === '\r' && text.charAt(end + 1) === '\n')) break;
  }
  return breaks === 0 ? undefined : { breaks, end };
}

interface Line {
  readonly start: number;
  /** The end of the line, before its line break. */
  readonly end: number;
}

function* readBlock(text: string, from: number, to: number, style: 'literal' | 'folded'): Generator<Mapped> {
  const headerEnd = text.indexOf('\n', from);
  if (headerEnd === -1 || headerEnd >= to) {
    yield empty();
    return;
  }
  const chomp = /[+-]/.exec(text.slice(from, headerEnd).replace(/\s#.*/, ''))?.[0] ?? '';
  const lines = linesOf(text, headerEnd + 1, to);
  const first = lines.find((line) => text.slice(line.start, line.end).trim() !== '');
  const deepest = first === undefined ? 0 : /^ */.exec(text.slice(first.start, first.end))?.[0].length;
  for (let indent = deepest ?? 0; indent >= 0; indent--) yield blockWith(text, lines, indent, style, chomp);
}

function linesOf(text: string, from: number, to: number): readonly Line[] {
  const lines: Line[] = [];
  for (let start = from; start < to; ) {
    const found = text.indexOf('\n', start);
    const next = found === -1 || found >= to ? to : found + 1;
    const bare = text.slice(start, next).replace(/\r?\n$/, '');
    lines.push({ start, end: start + bare.length });
    start = next;
  }
  return lines;
}

function blockWith(
  text: string,
  lines: readonly Line[],
  indent: number,
  style: 'literal' | 'folded',
  chomp: string,
): Mapped {
  const mapped = empty();
  const contents = lines.map(({ start, end }) => ({ start: Math.min(start + indent, end), end }));
  let last = -1;
  // After the first text, spaces beyond the indentation are content: https://yaml.org/spec/1.2.2/#rule-s-nb-spaced-text
  const isBlank = ({ start, end }: Line): boolean =>
    last === -1 ? /^ *$/.test(text.slice(start, end)) : start === end;
  for (const [index, line] of contents.entries()) {
    if (isBlank(line)) continue;
    const previous = contents[last];
    const blankLines = contents.slice(last + 1, index);
    if (previous === undefined || style === 'literal') {
      if (previous !== undefined) push(mapped, '\n', previous.end, previous.end + 1);
      for (const blank of blankLines) pushLine(mapped, text, blank);
    } else {
      push(mapped, joint(text, previous, line, blankLines.length), previous.end, line.start);
    }
    copy(mapped, text, line.start, line.end);
    last = index;
  }
  const previous = contents[last];
  if (chomp === '+') {
    if (previous !== undefined) push(mapped, '\n', previous.end, previous.end + 1);
    for (const blank of contents.slice(last + 1)) pushLine(mapped, text, blank);
  } else if (chomp === '' && previous !== undefined) {
    push(mapped, '\n', previous.end, previous.end + 1);
  }
  return mapped;
}

/**
 * Returns the text between two lines of a folded block: a space, or line breaks if there are blank or more indented
 * lines.
 */
function joint(text: string, previous: Line, line: Line, blanks: number): string {
  if (isDeeper(text, previous) || isDeeper(text, line)) return '\n'.repeat(blanks + 1);
  return blanks === 0 ? ' ' : '\n'.repeat(blanks);
}

/** Appends a line of spaces and its line break, which literal blocks keep. */
function pushLine(mapped: Mapped, text: string, line: Line): void {
  copy(mapped, text, line.start, line.end);
  push(mapped, '\n', line.end, line.end + 1);
}

function isDeeper(text: string, line: Line): boolean {
  return /[ \t]/.test(text.charAt(line.start));
}
