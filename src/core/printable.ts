import { styleSequences } from './paint.ts';

/**
 * Control characters except tabs and line breaks, and characters that change the direction of text, which can make a
 * line look like a different one (https://trojansource.codes).
 */
const unprintable = /[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u061c\u200e\u200f\u202a-\u202e\u2066-\u2069]/g;

/**
 * Makes text of a host or file safe for a terminal: it cannot move the cursor or change colors or the direction of
 * text. Keeps tabs and line breaks.
 */
export function printable(text: string): string {
  return text.replaceAll('\r\n', '\n').replaceAll(unprintable, picture);
}

function picture(char: string): string {
  const code = char.charCodeAt(0);
  if (code < 0x20) return String.fromCharCode(0x2400 + code);
  return code < 0xa0 ? '\u2421' : `<U+${code.toString(16).toUpperCase().padStart(4, '0')}>`;
}

/** Returns the lines of a text in printable form, without trailing empty lines. */
export function printableLines(text: string): readonly string[] {
  return printable(text).trimEnd().split('\n');
}

/** Like `printable`, for a text that must not add a line, which would look like one of hlb. */
export const printableLine = (text: string): string => printable(text).replaceAll(/\n\s*/g, ' ');

/** Writes a character as JSON and YAML do between double quotes. */
export const unicodeEscape = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;

/**
 * The last step of every text on its way to stdout or stderr, so that no command depends on remembering `printable`.
 * With `color`, hlb's styles pass. JSON keeps its meaning.
 */
export function forTerminal(text: string, color: boolean): string {
  return text.replaceAll(unprintable, (char: string, at: number) =>
    color && styleSequences.some((one) => text.startsWith(one, at)) ? char : unicodeEscape(char),
  );
}
