import type { Value } from '../../core/value.ts';
import { floatText } from './float-text.ts';
import { isListLevel, type Level, levelOf } from './level.ts';

/** A part that the caller has already formatted. */
export interface Written {
  readonly written: string;
}

/** Formats a value like Python's `str()`. */
export function str(value: Value): string {
  return typeof value === 'string' ? value : repr(value);
}

/** Formats a value like Python's `repr()`. */
export function repr(value: Value): string {
  return reprOf(value, levelOf);
}

/** Formats a value like `repr()`, with `open` to read each of its levels. */
export function reprOf<V>(value: V, open: (value: V) => Level<V> | Written): string {
  const level = open(value);
  if (typeof level === 'string') return quoted(level);
  if (typeof level === 'bigint') return level.toString();
  if (typeof level === 'number') return floatText(level);
  if (typeof level === 'boolean') return level ? 'True' : 'False';
  if (level === null) return 'None';
  if ('written' in level) return level.written;
  if (isListLevel(level)) return `[${level.map((item) => reprOf(item, open)).join(', ')}]`;
  return `{${[...level].map(([key, item]) => `${reprOf(key, open)}: ${reprOf(item, open)}`).join(', ')}}`;
}

/**
 * Quotes a string like Python: in double quotes if it contains single quotes but no double ones, otherwise in single
 * quotes. Non-printable characters are escaped.
 */
function quoted(text: string): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  if (plain.test(text)) return quote + text + quote;
  let out = '';
  for (const char of text) out += char === quote ? `\\${char}` : escaped(char);
  return quote + out + quote;
}
const plain = /^[ !#-&(-[\]-~\u00a1-\u00ac\u00ae-\u02ff]*$/;
const unprintable = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Cn}\p{Zl}\p{Zp}\p{Zs}]/u;

function escaped(char: string): string {
  switch (char) {
    case '\\':
      return '\\\\';
    case '\n':
      return '\\n';
    case '\r':
      return '\\r';
    case '\t':
      return '\\t';
    case ' ':
      return char;
    default:
      return unprintable.test(char) ? hexEscape(char.codePointAt(0) ?? 0) : char;
  }
}

function hexEscape(code: number): string {
  const hex = code.toString(16);
  if (code < 0x100) return `\\x${hex.padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${hex.padStart(4, '0')}` : `\\U${hex.padStart(8, '0')}`;
}
