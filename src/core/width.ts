import { eastAsianWidth } from 'get-east-asian-width';

const zero = /^[\p{Mn}\p{Me}\p{Cf}]$/u;

/** Returns the number of terminal columns of a character (one code point): 0, 1 or 2. */
function charWidth(char: string): number {
  const code = char.codePointAt(0) ?? 0;
  if (code < 0x300) return 1;
  if (zero.test(char)) return 0;
  return eastAsianWidth(code);
}

/** Returns the number of terminal columns of a text without tabs and control characters. */
export function textWidth(text: string): number {
  let width = 0;
  for (const char of text) width += charWidth(char);
  return width;
}
