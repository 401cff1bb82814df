import { err, ok, type Result } from '../../../core/result.ts';
import { type Location, placeText, type Source } from '../../../core/source.ts';

/** One word of an haproxy configuration, without quotes and escapes. */
export interface Word {
  readonly text: string;
  readonly at: Location;
}

/** The words of one line; never empty. */
export type Line = readonly [Word, ...Word[]];

/** Why the servers of a configuration cannot be determined. */
export interface Problem {
  readonly message: string;
  readonly at: Location;
}

export const problem = (message: string, at: Location) => err({ message, at });
export const problemText = ({ message, at }: Problem): string => `${message} (${placeText(at)})`;

/**
 * Splits an haproxy configuration into words by haproxy's rules (section "Quoting and escaping" of its manual): an
 * unquoted, unescaped `#` starts a comment, quotes may occur within a word, and a line never continues on the next one.
 * https://docs.haproxy.org/3.2/configuration.html#2.2
 */
export function linesOf(source: Source): Result<readonly Line[], Problem> {
  const lines: Line[] = [];
  let start = 0;
  for (const raw of source.text.split('\n')) {
    const words = wordsOf(source, start, raw.replace(/\r$/, ''));
    if (!words.ok) return words;
    const [first, ...rest] = words.value;
    if (first !== undefined) lines.push([first, ...rest]);
    start += raw.length + 1;
  }
  return ok(lines);
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

function wordsOf(source: Source, offset: number, line: string): Result<readonly Word[], Problem> {
  const place = (start: number, end: number): Location => ({ source, start: offset + start, end: offset + end });
  const words: Word[] = [];
  let text = '';
  let wordStart: number | undefined;
  let quote: { readonly char: string; readonly at: number } | undefined;
  const endWord = (end: number): void => {
    if (wordStart !== undefined) words.push({ text, at: place(wordStart, end) });
    text = '';
    wordStart = undefined;
  };
  let at = 0;
  while (at < line.length) {
    const char = line.charAt(at);
    if (quote === undefined && char === '#') break;
    if (quote === undefined && (char === ' ' || char === '\t')) {
      endWord(at);
      at++;
      continue;
    }
    wordStart ??= at;
    if (quote === undefined ? char === '"' || char === "'" : char === quote.char) {
      quote = quote === undefined ? { char, at } : undefined;
      at++;
    } else if (char === '\\' && quote?.char !== "'") {
      const escape = escapeAt(line, at, quote !== undefined);
      if (escape === undefined) {
        const message = 'A backslash ends the line, and haproxy does not continue lines';
        return problem(message, place(at, at + 1));
      }
      text += escape.text;
      at += escape.length;
    } else if (char === '$' && quote?.char === '"') {
      const message = 'This value comes from the environment of the haproxy process, so it cannot be known';
      return problem(message, place(at, line.length));
    } else {
      text += char;
      at++;
    }
  }
  if (quote !== undefined) return problem(`Expected ${quote.char} before the end of the line`, place(quote.at, at));
  endWord(at);
  return ok(words);
}

interface Escape {
  readonly text: string;
  readonly length: number;
}

/** Within double quotes, a backslash before an ordinary character is kept. */
function escapeAt(line: string, at: number, quoted: boolean): Escape | undefined {
  const next = line.charAt(at + 1);
  if (next === '') return undefined;
  if (quoted) return '"\\$'.includes(next) ? { text: next, length: 2 } : { text: '\\', length: 1 };
  const hex = /^x([0-9a-fA-F]{2})/.exec(line.slice(at + 1));
  if (hex !== null) return { text: String.fromCharCode(Number.parseInt(hex[1] ?? '', 16)), length: 4 };
  return { text: escapes[next] ?? next, length: 2 };
}
