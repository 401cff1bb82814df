import { lineAfter, type SourceLine } from './line.ts';

/**
 * A change to the text that keeps every offset, so that the parser can continue after a mistake and find the next one.
 * The mistake itself is reported where the fix is created.
 */
export interface Fix {
  readonly from: number;
  readonly to: number;
  /**
   * `plain`: read the range as a plain scalar. `comment`: skip the lines. `spaces`: read each tab as one space.
   * `joined`: read the lines of a quoted string as one line and take its value from the source.
   */
  readonly as: 'plain' | 'comment' | 'spaces' | 'joined';
}

/** Applies fixes to a text. They must be sorted and must not overlap. */
export function applyFixes(text: string, fixes: readonly Fix[]): string {
  const parts: string[] = [];
  let done = 0;
  for (const { from, to, as } of fixes) {
    parts.push(text.slice(done, from), fillers[as](text.slice(from, to)));
    done = to;
  }
  return parts.join('') + text.slice(done);
}

const fillers: Readonly<Record<Fix['as'], (part: string) => string>> = {
  plain: (part) => 'x'.repeat(part.length),
  comment,
  spaces: (part) => ' '.repeat(part.length),
  joined: (part) => part.replaceAll(/\r?\n[ \t]*/g, (blank) => ' '.repeat(blank.length)),
};

function comment(lines: string): string {
  return lines.replaceAll(/^([ \t]*)[^\s]/gm, '$1#');
}

/**
 * Returns a fix that skips a line and all following lines with at least the same indentation, so that they count as one
 * mistake.
 */
export function linesFrom(text: string, first: SourceLine): Fix {
  let last = first;
  for (let next = lineAfter(text, first); next !== undefined; next = lineAfter(text, next)) {
    const isBlank = next.first === next.end;
    if (!isBlank && next.indent < first.indent) break;
    if (!isBlank) last = next;
  }
  return { from: first.start, to: last.end, as: 'comment' };
}
