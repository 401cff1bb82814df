import { characters, compareText } from './characters.ts';

/** `*`, or a test for one character. */
type Piece = '*' | ((char: string) => boolean);

/** Returns true if a name matches a shell pattern with `*`, `?` and `[…]`, by the rules of Python's `fnmatch`. */
export function matchesGlob(pattern: string, name: string): boolean {
  return globTest(pattern)(name);
}

/**
 * Compiles a shell pattern. Only the last `*` is retried, so the time is at most proportional to the product of both
 * lengths.
 */
export function globTest(pattern: string): (name: string) => boolean {
  const pieces = piecesOf(characters(pattern));
  return (name) => {
    const chars = characters(name);
    let piece = 0;
    let star = -1;
    let afterStar = 0;
    for (let at = 0; at < chars.length; ) {
      const next = pieces[piece];
      if (next === '*') {
        star = piece;
        afterStar = at;
        piece += 1;
      } else if (next?.(chars[at] ?? '') === true) {
        piece += 1;
        at += 1;
      } else if (star !== -1) {
        piece = star + 1;
        afterStar += 1;
        at = afterStar;
      } else return false;
    }
    return pieces.slice(piece).every((rest) => rest === '*');
  };
}

/** Returns true if a text is a pattern and not a plain name. */
export function isGlob(text: string): boolean {
  return /[*?[]/.test(text);
}

function piecesOf(chars: readonly string[]): readonly Piece[] {
  const pieces: Piece[] = [];
  for (let at = 0; at < chars.length; at += 1) {
    const char = chars[at] ?? '';
    const end = char === '[' ? endOfSet(chars, at) : -1;
    if (char === '*') pieces.push('*');
    else if (char === '?') pieces.push(() => true);
    else if (end === -1) pieces.push((other) => other === char);
    else {
      pieces.push(setOf(chars.slice(at + 1, end)));
      at = end;
    }
  }
  return pieces;
}

/**
 * Returns the position of the bracket that closes a set, or -1 if it is not closed. A `]` at the start belongs to the
 * set.
 */
function endOfSet(chars: readonly string[], open: number): number {
  const first = chars[open + 1] === '!' ? open + 2 : open + 1;
  return chars.indexOf(']', first + 1);
}

function setOf(inside: readonly string[]): (char: string) => boolean {
  const isNegated = inside[0] === '!';
  const members = isNegated ? inside.slice(1) : inside;
  const ranges: (readonly [string, string])[] = [];
  for (let at = 0; at < members.length; ) {
    const from = members[at] ?? '';
    const to = members[at + 1] === '-' ? members[at + 2] : undefined;
    ranges.push([from, to ?? from]);
    at += to === undefined ? 1 : 3;
  }
  return (char) =>
    ranges.some(([from, to]) => compareText(from, char) <= 0 && compareText(char, to) <= 0) !== isNegated;
}
