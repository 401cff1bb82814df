import { fail } from './error.ts';

/** The maximum size of an integer in bits. It limits the memory that a playbook can use. */
const MOST_BITS = 65_536;

export function checkBits(bits: number): void {
  if (bits > MOST_BITS) fail('fuel', `The result would have more than ${MOST_BITS} bits`);
}

/** Compares numbers and returns -1, 0 or 1, or NaN if one of them is NaN. Integers and floats are compared exactly. */
export function compareNumbers(a: bigint | number | boolean, b: bigint | number | boolean): number {
  const left = typeof a === 'boolean' ? BigInt(a) : a;
  const right = typeof b === 'boolean' ? BigInt(b) : b;
  if (left < right) return -1;
  if (left > right) return 1;
  return Number.isNaN(left) || Number.isNaN(right) ? Number.NaN : 0;
}

/** Converts a number like Python's `float()`. Throws if an integer is too large. */
export function toFloat(value: bigint | number | boolean): number {
  const float = Number(value);
  if (typeof value === 'bigint' && !Number.isFinite(float)) fail('value', 'The integer is too big for a float');
  return float;
}

export function bitsOf(value: bigint): number {
  return (value < 0n ? -value : value).toString(16).length * 4;
}

/** Divides and rounds towards minus infinity. BigInt's `/` rounds towards zero. */
export function floorDivide(a: bigint, b: bigint): bigint {
  const quotient = a / b;
  return a % b !== 0n && a < 0n !== b < 0n ? quotient - 1n : quotient;
}

/** Returns the remainder with the sign of the divisor. */
export function modulo(a: bigint, b: bigint): bigint {
  const rest = a % b;
  return rest !== 0n && rest < 0n !== b < 0n ? rest + b : rest;
}

export function floatModulo(a: number, b: number): number {
  const rest = a % b;
  if (rest === 0) return b < 0 ? -0 : 0;
  return rest < 0 !== b < 0 ? rest + b : rest;
}

export function floatFloorDivide(a: number, b: number): number {
  const rest = a % b;
  const quotient = (a - rest) / b - (rest !== 0 && rest < 0 !== b < 0 ? 1 : 0);
  const floor = Math.floor(quotient);
  if (quotient === 0) return a / b < 0 || Object.is(a / b, -0) ? -0 : 0;
  return quotient - floor > 0.5 ? floor + 1 : floor;
}

export function power(base: bigint, exponent: bigint): bigint | number {
  if (exponent < 0n) {
    if (base === 0n) fail('value', 'Division by zero');
    return toFloat(base) ** toFloat(exponent);
  }
  if (base !== 0n && base !== 1n && base !== -1n) checkBits(bitsOf(base) * Number(exponent) - 4);
  return base ** exponent;
}

/**
 * Parses an integer like Python's `int(text, base)`. Surrounding spaces, underscores between digits and a prefix for
 * the base are allowed.
 */
export function parseInteger(given: string, base = 10): bigint | undefined {
  const match = /^([+-]?)(0[xXoObB]_?)?([\dA-Za-z]+(?:_[\dA-Za-z]+)*)$/.exec(given.trim());
  if (match === null) return undefined;
  const [, sign = '', prefix = '', underscored = ''] = match;
  const digits = underscored.replaceAll('_', '');
  const prefixed = prefixes.get(prefix.slice(0, 2).toLowerCase());
  const radix = base === 0 ? (prefixed ?? 10) : base;
  if (prefixed !== undefined && prefixed !== radix) return parseRadix(sign, prefix + digits, radix);
  return parseRadix(sign, digits, radix);
}

const prefixes: ReadonlyMap<string, number> = new Map([
  ['0x', 16],
  ['0o', 8],
  ['0b', 2],
]);

/** The digits that `int` reads; the time for more grows with their square (`sys.set_int_max_str_digits`). */
const maxDigits = 4300;

function parseRadix(sign: string, digits: string, radix: number): bigint | undefined {
  if (digits.length > maxDigits) return undefined;
  let value = 0n;
  for (const digit of digits) {
    const worth = Number.parseInt(digit, 36);
    if (Number.isNaN(worth) || worth >= radix) return undefined;
    value = value * BigInt(radix) + BigInt(worth);
  }
  return sign === '-' ? -value : value;
}

/** Parses a float like Python's `float(text)`. */
export function parseFloatText(given: string): number | undefined {
  const text = given.trim();
  if (/^[+-]?(?:inf|infinity)$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  if (/^[+-]?nan$/i.test(text)) return Number.NaN;
  const number = /^[+-]?(?:\d+(?:_\d+)*(?:\.(?:\d+(?:_\d+)*)?)?|\.\d+(?:_\d+)*)(?:[eE][+-]?\d+(?:_\d+)*)?$/;
  return number.test(text) ? Number(text.replaceAll('_', '')) : undefined;
}
