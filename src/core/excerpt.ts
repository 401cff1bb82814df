import type { Paint, Style } from './paint.ts';
import { printable } from './printable.ts';
import { type Location, lineText, positionOf } from './source.ts';
import { textWidth } from './width.ts';

const tabStop = 4;
/** The maximum width of an excerpt, also on wider terminals. Of longer lines, only the part around the range is shown. */
const maxColumns = 120;
const contextColumns = 30;

/**
 * Returns the source line of a place and a line with a squiggle under the range. Both stay aligned with tabs and wide
 * characters. Control characters are replaced by symbols, so that a file cannot control the terminal.
 */
export function excerpt(at: Location, paint: Paint, style: Style, indent = '  '): readonly string[] {
  const start = positionOf(at.source, at.start);
  const line = lineText(at.source, start.line);
  if (line.trim() === '') return [];
  const from = Math.min(start.column - 1, line.length);
  const to = Math.max(from, Math.min(from + Math.max(0, at.end - at.start), line.length));
  const head = expanded(line.slice(0, from), 0);
  const body = expanded(line.slice(from, to), textWidth(head));
  const tail = expanded(line.slice(to), textWidth(head) + textWidth(body));
  const columns = (paint.page?.columns?.() ?? Number.POSITIVE_INFINITY) - indent.length;
  const shown = clip(head, body, tail, Math.min(maxColumns, Math.max(2 * contextColumns, columns)));
  const squiggle = '~'.repeat(Math.max(1, textWidth(shown.body)));
  return [
    `${indent}${shown.head}${shown.body}${shown.tail}`.trimEnd(),
    `${indent}${' '.repeat(textWidth(shown.head))}${paint(style, squiggle)}`,
  ];
}

/** Expands tabs to spaces. */
function expanded(text: string, column: number): string {
  let out = '';
  for (const char of printable(text)) {
    if (char === '\t') out += ' '.repeat(tabStop - ((column + textWidth(out)) % tabStop));
    else out += char;
  }
  return out;
}

interface Parts {
  readonly head: string;
  readonly body: string;
  readonly tail: string;
}

function clip(head: string, body: string, tail: string, columns: number): Parts {
  if (textWidth(head + body + tail) <= columns) return { head, body, tail };
  const shortHead = textWidth(head) > contextColumns ? `…${takeLast(head, contextColumns)}` : head;
  const shortBody = take(body, columns - textWidth(shortHead));
  const room = columns - textWidth(shortHead) - textWidth(shortBody);
  const shortTail = shortBody === body ? take(tail, Math.max(0, room)) : '';
  const cut = shortBody !== body || shortTail !== tail;
  return { head: shortHead, body: shortBody, tail: cut ? `${shortTail}…` : shortTail };
}

function take(text: string, columns: number): string {
  let out = '';
  let width = 0;
  for (const char of text) {
    width += textWidth(char);
    if (width > columns) break;
    out += char;
  }
  return out;
}

function takeLast(text: string, columns: number): string {
  const reversed = (one: string): string => Array.from(one).reverse().join('');
  return reversed(take(reversed(text), columns));
}
