import { bytesOf, plainUtf8 } from '../core/bytes.ts';

/**
 * Quotes a string as one POSIX shell word. Any string without NUL is passed unchanged by dash, busybox ash and bash.
 * Bytes of file names that are not UTF-8 are represented as lone surrogates U+DC80 to U+DCFF (see `textOf`) and
 * converted back to those bytes.
 */
export function quote(text: string): string {
  if (!/[\uDC80-\uDCFF]/.test(text)) return inQuotes(text);
  return text.replace(/([^\uDC80-\uDCFF]+)|([\uDC80-\uDCFF]+)/gu, (_, plain: string | undefined, raw: string) =>
    plain === undefined ? `"$(printf '${octal(bytesOf(raw))}')"` : inQuotes(plain),
  );
}

function inQuotes(text: string): string {
  return `'${text.replaceAll("'", "'\\''")}'`;
}

/** Quotes the words of a command line. */
export function quoteAll(words: readonly string[]): string {
  return words.map(quote).join(' ');
}

/**
 * Quotes a path as one shell word. The shell still expands a leading `~` or `~user`, and a path that starts with `-`
 * cannot be read as an option.
 */
export function quotePath(path: string): string {
  const home = /^~[A-Za-z0-9._-]*(?=\/|$)/.exec(path)?.[0];
  if (home === undefined) return quote(path.startsWith('-') ? `./${path}` : path);
  const rest = path.slice(home.length);
  return rest === '' ? home : `${home}/${rest.length > 1 ? quote(rest.slice(1)) : ''}`;
}

/** Quotes the words of a command line, of which those that begin with `~` are paths. */
export function quotePaths(words: readonly string[]): string {
  return words.map((word) => (word.startsWith('~') ? quotePath(word) : quote(word))).join(' ');
}

const base64Above = 2048;

/**
 * Returns a command that writes exactly these bytes to stdout, without starting a process if possible: strings are
 * quoted, a few binary bytes become octal escapes for printf, and more become base64, which the host decodes with any
 * tool it has.
 */
export function printfBytes(bytes: Uint8Array): string {
  const text = plainText(bytes);
  if (text !== undefined) return `printf %s ${quote(text)}`;
  if (bytes.length <= base64Above) return `printf '${octal(bytes)}'`;
  return `printf '%s\\n' '${wrapped(Buffer.from(bytes).toString('base64'))}' | ${decodeBase64}`;
}

/** Returns undefined for binary data. */
export function plainText(bytes: Uint8Array): string | undefined {
  return bytes.includes(0) ? undefined : plainUtf8(bytes);
}

/** Escapes bytes for a single-quoted printf format. */
function octal(bytes: Uint8Array): string {
  let out = '';
  for (const byte of bytes) {
    const char = String.fromCharCode(byte);
    out += /[A-Za-z0-9 ./:,_=+]/.test(char) ? char : `\\${byte.toString(8).padStart(3, '0')}`;
  }
  return out;
}

function wrapped(base64: string): string {
  return base64.replace(/.{1,76}/g, '$&\n').trimEnd();
}

/**
 * Decodes base64 if the host has no better tool. awk prints octal escapes for the shell's printf, because some awks
 * cannot print NUL.
 */
const awkDecoder = [
  'BEGIN { for (i = 0; i < 64; i++) v[substr("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", i + 1, 1)] = i }',
  '{ for (i = 1; i <= length($0); i += 4) { b = substr($0, i, 4); n = 3;',
  'if (substr(b, 4, 1) == "=") n = 2; if (substr(b, 3, 1) == "=") n = 1;',
  'x = v[substr(b, 1, 1)] * 262144 + v[substr(b, 2, 1)] * 4096 + v[substr(b, 3, 1)] * 64 + v[substr(b, 4, 1)];',
  's = sprintf("%c%03o%c%03o%c%03o", 92, int(x / 65536), 92, int(x / 256) % 256, 92, x % 256); printf "%s", substr(s, 1, n * 4) }; print "" }',
].join(' ');

const decodeBase64 = [
  '{ if command -v base64 >/dev/null 2>&1; then base64 -d',
  'elif command -v openssl >/dev/null 2>&1; then openssl base64 -d',
  `else awk '${awkDecoder}' | while IFS= read -r l; do printf "$l"; done; fi; }`,
].join('; ');
