import type { Location, Source } from '../../core/source.ts';

/** A line of an INI inventory without surrounding spaces. */
export interface Line {
  readonly text: string;
  /** Returns the location of a range of characters in the text, or of the whole line without arguments. */
  readonly at: (from?: number, to?: number) => Location;
}

/** Returns all lines except empty ones and comments. */
export function linesOf(source: Source): readonly Line[] {
  const lines: Line[] = [];
  for (const match of source.text.matchAll(/[^\r\n]+/g)) {
    const text = match[0].trim();
    if (text === '' || text.startsWith('#') || text.startsWith(';')) continue;
    const start = match.index + match[0].indexOf(text);
    lines.push({
      text,
      at: (from = 0, to = text.length) => ({ source, start: start + from, end: start + to }),
    });
  }
  return lines;
}
