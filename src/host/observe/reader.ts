import { textOf } from '../../core/bytes.ts';

/** Reads a script's output piece by piece. Each byte is one character (latin1), so that nothing is lost. */
export interface Reader {
  /** Reads up to the next `end` and skips it; reads the rest if there is none. */
  until(end: string): string;
  /** Skips `text` if it comes next. */
  skip(text: string): boolean;
  /** Reads a match of `sticky` and one of `endings` after it, or nothing. */
  match(sticky: RegExp, endings: readonly string[]): RegExpExecArray | undefined;
  rest(): string;
  atEnd(): boolean;
}

export function reader(bytes: Uint8Array): Reader {
  const text = Buffer.from(bytes).toString('latin1');
  let at = 0;
  return {
    until(end) {
      const found = text.indexOf(end, at);
      const piece = text.slice(at, found === -1 ? undefined : found);
      at = found === -1 ? text.length : found + end.length;
      return piece;
    },
    skip(next) {
      if (!text.startsWith(next, at)) return false;
      at += next.length;
      return true;
    },
    match(sticky, endings) {
      sticky.lastIndex = at;
      const found = sticky.exec(text) ?? undefined;
      const ending = endings.find((one) => text.startsWith(one, sticky.lastIndex));
      if (found === undefined || ending === undefined) return undefined;
      at = sticky.lastIndex + ending.length;
      return found;
    },
    rest() {
      const piece = text.slice(at);
      at = text.length;
      return piece;
    },
    atEnd: () => at >= text.length,
  };
}

export function latin1(text: string): Buffer {
  return Buffer.from(text, 'latin1');
}

/** Converts a piece that a reader has returned to text, as `textOf` does. */
export function decoded(piece: string): string {
  return /[\x80-\xff]/.test(piece) ? textOf(latin1(piece)) : piece;
}
