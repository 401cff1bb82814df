import type { Value } from '../../core/value.ts';
import { compareText } from './characters.ts';
import { fail } from './error.ts';
import { floatText } from './float-text.ts';
import { isListLevel, type Level, levelOf } from './level.ts';
import { compareNumbers } from './numbers.ts';

export interface JsonStyle {
  /** The indentation of each level. Without it the output has one line. */
  readonly indent: string | undefined;
  readonly sortKeys: boolean;
  /** Escapes all non-ASCII characters as `\uXXXX`. */
  readonly ascii: boolean;
  readonly itemSeparator: string;
  readonly keySeparator: string;
}

const plainStyle: JsonStyle = {
  indent: undefined,
  sortKeys: false,
  ascii: true,
  itemSeparator: ', ',
  keySeparator: ': ',
};

/** Formats a value like Python's `json.dumps`. */
export function dumpJson(value: Value, style: Partial<JsonStyle> = {}): string {
  return dumpJsonOf(value, { ...plainStyle, ...style }, levelOf);
}

/** Formats a value like `dumpJson`, with `open` to read each of its levels. */
export function dumpJsonOf<V>(value: V, style: JsonStyle, open: (value: V) => Level<V>): string {
  return write(value, '');

  function write(given: V, margin: string): string {
    const level = open(given);
    if (typeof level === 'string') return quoted(level, style.ascii);
    if (level === null || typeof level !== 'object') return scalarText(level);
    const inner = margin + (style.indent ?? '');
    if (isListLevel(level)) {
      const items = level.map((item) => write(item, inner));
      return framed('[', ']', items, style, margin);
    }
    const entries = [...level].map(([key, item]) => ({ key: open(key), item }));
    if (style.sortKeys) entries.sort((a, b) => compareKeys(a.key, b.key));
    const rows = entries.map(
      ({ key, item }) => quoted(keyText(key), style.ascii) + style.keySeparator + write(item, inner),
    );
    return framed('{', '}', rows, style, margin);
  }
}

function scalarText(value: null | boolean | bigint | number): string {
  if (typeof value !== 'number') return String(value);
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? 'Infinity' : '-Infinity';
  return floatText(value);
}

function framed(open: string, close: string, rows: readonly string[], style: JsonStyle, margin: string): string {
  if (rows.length === 0) return open + close;
  if (style.indent === undefined) return open + rows.join(style.itemSeparator) + close;
  const line = `\n${margin}${style.indent}`;
  return `${open}${line}${rows.join(style.itemSeparator.trimEnd() + line)}\n${margin}${close}`;
}

function keyText(key: Level<unknown>): string {
  if (typeof key === 'string') return key;
  return key === null || typeof key !== 'object'
    ? scalarText(key)
    : fail('type', 'A list or dict cannot be a key in JSON');
}

/** Compares keys of a dict for `sorted`. Strings and numbers cannot be mixed. */
export function compareKeys(a: unknown, b: unknown): number {
  if (typeof a === 'string' && typeof b === 'string') return compareText(a, b);
  const isNumeric = (key: unknown): key is boolean | bigint | number =>
    typeof key === 'boolean' || typeof key === 'bigint' || typeof key === 'number';
  if (isNumeric(a) && isNumeric(b)) return compareNumbers(a, b);
  return fail('type', 'Keys of different types cannot be sorted', 'Convert the keys to strings');
}

/**
 * Quotes a string and escapes what JSON requires, and optionally all non-ASCII characters. Surrogate pairs become two
 * escapes.
 */
function quoted(text: string, ascii: boolean): string {
  const pattern = ascii ? /["\\\x00-\x1f\x7f-\uffff]/g : /["\\\x00-\x1f]/g;
  const escaped = text.replaceAll(pattern, (char) => {
    const short = shorts.get(char);
    if (short !== undefined) return short;
    return char === '\x7f' ? char : `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  });
  return `"${escaped}"`;
}

const shorts: ReadonlyMap<string, string> = new Map([
  ['"', '\\"'],
  ['\\', '\\\\'],
  ['\b', '\\b'],
  ['\f', '\\f'],
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
]);
