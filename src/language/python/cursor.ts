/** A position in a text. Readers advance it past the text they read and return `undefined` if they cannot read on. */
export interface Cursor {
  readonly text: string;
  at: number;
}

/** Reads the text that a sticky pattern matches at the cursor and advances past it. */
export function match(cursor: Cursor, pattern: RegExp): string | undefined {
  pattern.lastIndex = cursor.at;
  const found = pattern.exec(cursor.text);
  if (found === null) return undefined;
  cursor.at += found[0].length;
  return found[0];
}

/** Skips spaces and reads one given character. Returns false if another character follows. */
export function take(cursor: Cursor, char: string): boolean {
  space(cursor);
  if (cursor.text[cursor.at] !== char) return false;
  cursor.at += 1;
  return true;
}

export function space(cursor: Cursor): void {
  match(cursor, /[ \t\f]*/y);
}
