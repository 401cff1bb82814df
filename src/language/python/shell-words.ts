import { err, ok, type Result } from '../../core/result.ts';

/** An unquoted word with the original position of each character. */
export interface Word {
  readonly text: string;
  /** Offsets in the text: one for each character, and one for the end of the word. */
  readonly offsets: readonly number[];
}

export interface QuotingProblem {
  readonly message: string;
  /** The offset in the text. */
  readonly at: number;
}

/**
 * Splits a text like Python's `shlex.split`, which is how a POSIX shell splits words without expansions. With
 * `comments`, an unquoted `#` ends the text, even inside a word.
 */
export function splitWords(
  text: string,
  { comments = false }: { readonly comments?: boolean } = {},
): Result<readonly Word[], QuotingProblem> {
  const words: Word[] = [];
  let at = 0;
  while (at < text.length) {
    const char = text[at] ?? '';
    if (comments && char === '#') break;
    if (isSpace(char)) {
      at += 1;
      continue;
    }
    const word = readWord(text, at, comments);
    if (!word.ok) return word;
    words.push(word.value);
    at = word.value.offsets.at(-1) ?? text.length;
  }
  return ok(words);
}

/** Splits a command into its words. */
export function wordsOf(text: string): Result<readonly string[], string> {
  const words = splitWords(text);
  return words.ok ? ok(words.value.map((word) => word.text)) : err(words.error.message);
}

function readWord(whole: string, start: number, comments: boolean): Result<Word, QuotingProblem> {
  let text = '';
  const offsets: number[] = [];
  let quote = '';
  let opened = start;
  let at = start;
  for (; at < whole.length; at++) {
    const char = whole[at] ?? '';
    if (quote === '' && (isSpace(char) || (comments && char === '#'))) break;
    if (char === quote) {
      quote = '';
    } else if (quote === '' && (char === '"' || char === "'")) {
      quote = char;
      opened = at;
    } else if (char === '\\' && quote !== "'") {
      const next = whole[at + 1];
      if (next === undefined) return err({ message: 'The backslash at the end escapes nothing', at });
      // Within double quotes, a backslash only escapes itself and the quote.
      const kept = quote === '' || next === '"' || next === '\\' ? next : char + next;
      for (const one of kept) {
        text += one;
        offsets.push(at);
      }
      at += 1;
    } else {
      text += char;
      offsets.push(at);
    }
  }
  if (quote !== '') return err({ message: `The quote ${quote} is never closed`, at: opened });
  return ok({ text, offsets: [...offsets, at] });
}

function isSpace(char: string): boolean {
  return char === ' ' || char === '\t' || char === '\r' || char === '\n';
}
