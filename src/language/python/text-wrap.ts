import { characterCount, characters } from './characters.ts';
import { compileRegex } from './regex.ts';

interface WrapOptions {
  readonly width: number;
  readonly breakLongWords: boolean;
  readonly breakOnHyphens: boolean;
}

/**
 * The pieces between which Python's textwrap can break a text: at spaces, after hyphens within words and around dashes.
 */
const hyphenated = String.raw`[\t\n\v\f\r ]+|(?<=[\w!"'&.,?])-{2,}(?=\w)|[^\t\n\v\f\r ]+?(?:-(?:(?<=[^\d\W]{2}-)|(?<=[^\d\W]-[^\d\W]-))(?=[^\d\W]-?[^\d\W])|(?=[\t\n\v\f\r ]|\Z)|(?<=[\w!"'&.,?])(?=-{2,}\w))`;
const simple = String.raw`[\t\n\v\f\r ]+|[^\t\n\v\f\r ]+`;

/** Wraps a text like Python's `textwrap.wrap`, but keeps tabs and other white space. */
export function wrapText(text: string, { width, breakLongWords, breakOnHyphens }: WrapOptions): string[] {
  const regex = compileRegex(breakOnHyphens ? hyphenated : simple);
  const pieces = regex.ok ? [...regex.value.findAll(text)] : [];
  const chunks = pieces.map((piece) => piece.group(0) ?? '').reverse();
  const lines: string[] = [];
  const isBlank = (chunk: string | undefined): boolean => chunk !== undefined && chunk.trim() === '';
  while (chunks.length > 0) {
    const line: string[] = [];
    let used = 0;
    if (lines.length > 0 && isBlank(chunks.at(-1))) chunks.pop();
    for (let chunk = chunks.at(-1); chunk !== undefined && fits(chunk, width - used); chunk = chunks.at(-1)) {
      line.push(chunk);
      used += characterCount(chunk);
      chunks.pop();
    }
    const long = chunks.at(-1);
    if (long !== undefined && !fits(long, width)) splitLong(long, line, used);
    if (isBlank(line.at(-1))) line.pop();
    if (line.length > 0) lines.push(line.join(''));
  }
  return lines;

  function splitLong(chunk: string, line: string[], used: number): void {
    const space = width < 1 ? 1 : width - used;
    if (!breakLongWords) {
      if (line.length === 0) line.push(chunks.pop() ?? '');
      return;
    }
    // Read only the beginning, since a word can be as long as the text. A character has at most two code units.
    const chars = characters(chunk.slice(0, 2 * space + 2)).slice(0, space);
    const hyphen = breakOnHyphens && !fits(chunk, space) ? chars.lastIndexOf('-') : -1;
    const isBreak = hyphen > 0 && chars.slice(0, hyphen).some((char) => char !== '-');
    const head = chars.slice(0, isBreak ? hyphen + 1 : space).join('');
    line.push(head);
    chunks[chunks.length - 1] = chunk.slice(head.length);
    if (head.length === chunk.length) chunks.pop();
  }
}

/** Returns whether a text has at most `width` characters, without counting those of a long text. */
function fits(text: string, width: number): boolean {
  return text.length <= width || (text.length <= 2 * width && characterCount(text) <= width);
}
