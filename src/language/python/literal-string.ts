import { type Cursor, match, space } from './cursor.ts';
import { unescape } from './escapes.ts';

/**
 * Reads one Python string literal, or several adjacent ones, which are joined. Returns `undefined` if there is none or
 * if it is not closed.
 */
export function pythonString(cursor: Cursor): string | undefined {
  let whole: string | undefined;
  for (;;) {
    const before = cursor.at;
    space(cursor);
    const start = match(cursor, /(?:[bBuU]|[rR][bB]?|[bB][rR])?(?:'''|"""|'|")/y);
    if (start === undefined) {
      cursor.at = before;
      return whole;
    }
    const text = body(cursor, start.replace(/^[a-z]*/i, ''), /^[a-z]*r/i.test(start));
    if (text === undefined) return undefined;
    whole = (whole ?? '') + text;
  }
}

function body(cursor: Cursor, quote: string, raw: boolean): string | undefined {
  for (let text = ''; cursor.at < cursor.text.length; ) {
    if (cursor.text.startsWith(quote, cursor.at)) {
      cursor.at += quote.length;
      return text;
    }
    const char = cursor.text[cursor.at] ?? '';
    cursor.at += 1;
    const piece = char !== '\\' ? char : raw ? rawPair(cursor) : escape(cursor);
    if (piece === undefined) return undefined;
    text += piece;
  }
  return undefined;
}

/**
 * Reads a backslash and the next character in a raw string. Both are kept, and an escaped quote does not end the
 * string.
 */
function rawPair(cursor: Cursor): string {
  const next = cursor.text[cursor.at] ?? '';
  cursor.at += 1;
  return `\\${next}`;
}

/** Decodes an escape. An unknown one keeps its backslash, and an incomplete one is refused. */
function escape(cursor: Cursor): string | undefined {
  const code = match(cursor, /[0-7]{1,3}|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U(?:000[0-9a-fA-F]|0010)[0-9a-fA-F]{4}/y);
  if (code !== undefined) return unescape(`\\${code}`);
  const next = cursor.text[cursor.at];
  if (next === undefined || 'xuUN'.includes(next)) return undefined;
  cursor.at += 1;
  return unescape(`\\${next}`);
}
