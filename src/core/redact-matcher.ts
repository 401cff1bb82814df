import { addTo } from './lists-by-key.ts';
import type { Needle } from './redact-needles.ts';

/** A range in a text; `end` is exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** Searches for many texts in one pass. */
export interface Matcher {
  readonly add: (needle: Needle) => void;
  readonly spansIn: (text: string) => readonly Span[];
}

/**
 * The number of characters that the rolling hash covers, and its bit mask. Each step shifts the hash by 4 of 16 bits,
 * so a character has no effect after four steps.
 */
const window = 4;
const bits = 0xffff;

interface Known extends Needle {
  readonly folded: string;
}

/**
 * Creates a matcher whose cost depends on the length of the text and hardly on the number of needles. It computes a
 * rolling hash of the last four characters, and compares texts only where a needle begins with that hash. A run with a
 * vault of 200 lines searches all output for about 2,000 needles.
 */
export function createMatcher(): Matcher {
  const beginsHere = new Uint8Array(bits + 1);
  const byHash = new Map<number, Known[]>();
  const words = new Set<string>();
  const known = new Set<string>();

  function add({ text, match }: Needle): void {
    const key = `${match} ${text}`;
    if (known.has(key)) return;
    known.add(key);
    if (match === 'word') {
      words.add(text);
      return;
    }
    const folded = fold(text);
    let hash = 0;
    for (let at = 0; at < window; at += 1) hash = next(hash, folded, at);
    beginsHere[hash] = 1;
    addTo(byHash, hash, { text, match, folded });
  }

  function spansIn(text: string): readonly Span[] {
    const found: Span[] = [];
    if (byHash.size > 0 && text.length >= window) {
      const folded = fold(text);
      let hash = 0;
      for (let at = 0; at < folded.length; at += 1) {
        hash = next(hash, folded, at);
        if (beginsHere[hash] === 1 && at >= window - 1) {
          const start = at - window + 1;
          for (const needle of byHash.get(hash) ?? []) {
            const isThere =
              needle.match === 'exact' ? text.startsWith(needle.text, start) : folded.startsWith(needle.folded, start);
            if (isThere) found.push({ start, end: start + needle.text.length });
          }
        }
      }
    }
    for (const word of words) found.push(...wordsIn(text, word));
    return found;
  }

  return { add, spansIn };
}

function next(hash: number, text: string, at: number): number {
  return ((hash << 4) ^ text.charCodeAt(at)) & bits;
}

/** Converts a text to lower case without changing its length. */
function fold(text: string): string {
  const lower = text.toLowerCase();
  const same = lower.length === text.length ? lower : Array.from(text, lowerOrSame).join('');
  // Sigma has a different lower-case letter at the end of a word.
  return same.includes('ς') ? same.replaceAll('ς', 'σ') : same;
}

function lowerOrSame(char: string): string {
  const lower = char.toLowerCase();
  return lower.length === char.length ? lower : char;
}

const wordCharacter = /[\p{L}\p{N}_]/u;

function wordsIn(text: string, word: string): readonly Span[] {
  const found: Span[] = [];
  for (let start = text.indexOf(word); start !== -1; start = text.indexOf(word, start + 1)) {
    const end = start + word.length;
    if (!wordCharacter.test(text.charAt(start - 1)) && !wordCharacter.test(text.charAt(end)))
      found.push({ start, end });
  }
  return found;
}
