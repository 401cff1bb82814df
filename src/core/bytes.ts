import { tried } from './result.ts';

/**
 * Decodes bytes without loss: those that are not valid UTF-8 become lone surrogates, as in Python's
 * `surrogateescape`.
 * https://peps.python.org/pep-0383/
 */
export function textOf(bytes: Uint8Array): string {
  const text = plainUtf8(bytes);
  if (text !== undefined) return text;
  // UTF-16, as bytes in little-endian order. No sequence has more units than bytes.
  const units = Buffer.allocUnsafe(2 * bytes.length);
  let end = 0;
  const put = (unit: number): void => {
    units[end] = unit & 0xff;
    units[end + 1] = unit >> 8;
    end += 2;
  };
  for (let at = 0; at < bytes.length; ) {
    const point = pointAt(bytes, at);
    if (point === undefined) put(0xdc00 + (bytes[at] ?? 0));
    else if (point < 0x10000) put(point);
    else {
      put(0xd7c0 + (point >> 10));
      put(0xdc00 + (point & 0x3ff));
    }
    at += point === undefined ? 1 : lengthOf(point);
  }
  return units.toString('utf16le', 0, end);
}

/** Returns the original bytes of a string from `textOf`. */
export function bytesOf(text: string): Uint8Array {
  const bytes = Buffer.from(text, 'utf8');
  if (!/[\uDC80-\uDCFF]/u.test(text)) return bytes;
  // Each lone surrogate has become three bytes. Those that stand for one byte are replaced by it, in place.
  let [from, to] = [0, 0];
  for (let at = 0; at < text.length; at += 1) {
    const point = text.codePointAt(at) ?? 0;
    const length = lengthOf(point);
    if (point >= 0xdc80 && point <= 0xdcff) bytes[to++] = point - 0xdc00;
    else for (let index = 0; index < length; index += 1) bytes[to++] = bytes[from + index] ?? 0;
    from += length;
    if (length === 4) at += 1;
  }
  return bytes.subarray(0, to);
}

const strictUtf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Decodes valid UTF-8, and returns undefined for other bytes. */
export function plainUtf8(bytes: Uint8Array): string | undefined {
  return tried(() => strictUtf8.decode(bytes));
}

/** Returns the number of bytes of a code point in UTF-8. */
const lengthOf = (point: number): number => (point < 0x80 ? 1 : point < 0x800 ? 2 : point < 0x10000 ? 3 : 4);

/** Returns the code point that begins at a byte; undefined if no valid sequence begins there. */
function pointAt(bytes: Uint8Array, at: number): number | undefined {
  const first = bytes[at] ?? 0;
  if (first < 0x80) return first;
  if (first < 0xc2 || first > 0xf4) return undefined;
  const length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  let point = first & (0xff >> (length + 1));
  for (let index = 1; index < length; index += 1) {
    const next = bytes[at + index] ?? 0;
    if ((next & 0xc0) !== 0x80) return undefined;
    point = (point << 6) | (next & 0x3f);
  }
  const isValid = lengthOf(point) === length && point <= 0x10ffff && (point < 0xd800 || point > 0xdfff);
  return isValid ? point : undefined;
}
