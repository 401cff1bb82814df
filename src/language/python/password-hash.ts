import { hash } from 'node:crypto';
import { hashSync } from 'bcryptjs';
import { fail } from './error.ts';

interface PasswordOptions {
  readonly type: string;
  readonly salt: string | undefined;
  readonly saltSize: number | undefined;
  readonly rounds: number | undefined;
  /** The variant of bcrypt. */
  readonly ident: string | undefined;
  readonly random: () => number;
  readonly spend: (steps: number) => void;
}

interface Scheme {
  readonly id: string;
  readonly digest: 'sha256' | 'sha512';
  readonly rounds: number;
  /** Indices of the digest's bytes in output order, in groups of three. */
  readonly order: readonly (readonly [number, number, number])[];
  readonly tail: readonly number[];
}

const sha256: Scheme = {
  id: '5',
  digest: 'sha256',
  rounds: 535_000,
  order: [
    [0, 10, 20],
    [21, 1, 11],
    [12, 22, 2],
    [3, 13, 23],
    [24, 4, 14],
    [15, 25, 5],
    [6, 16, 26],
    [27, 7, 17],
    [18, 28, 8],
    [9, 19, 29],
  ],
  tail: [31, 30],
};
const sha512: Scheme = {
  id: '6',
  digest: 'sha512',
  rounds: 656_000,
  order: Array.from({ length: 21 }, (_, at) => {
    const turn = [at, at + 21, at + 42];
    const from = at % 3;
    return [turn[from] ?? 0, turn[(from + 1) % 3] ?? 0, turn[(from + 2) % 3] ?? 0] as const;
  }),
  tail: [63],
};

const schemes: ReadonlyMap<string, Scheme> = new Map([
  ['sha256', sha256],
  ['sha256_crypt', sha256],
  ['sha512', sha512],
  ['sha512_crypt', sha512],
]);
const alphabet = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';

const isBcrypt = (type: string): boolean => type === 'bcrypt' || type === 'blowfish';

/** Returns the number of characters in a new salt. */
export function saltSizeOf(type: string): number {
  return isBcrypt(type) ? 22 : 16;
}

/**
 * Hashes a password with SHA-crypt or bcrypt, compatible with glibc and passlib. The default number of rounds is that of
 * ansible-core.
 */
export function passwordHash(password: string, options: PasswordOptions): string {
  if (isBcrypt(options.type)) return bcrypt(password, options);
  const scheme = schemes.get(options.type);
  if (scheme === undefined)
    return fail(
      'value',
      `The kind of hash "${options.type}" is not offered`,
      'Use sha512, sha256 or bcrypt; md5 is not for new passwords',
    );
  const { rounds = scheme.rounds } = options;
  if (rounds < 1000 || rounds > 999_999_999)
    return fail('value', 'The number of rounds must be from 1,000 to 999,999,999');
  const salt = options.salt ?? randomSalt(options.saltSize ?? saltSizeOf(options.type), options.random);
  if (!/^[./0-9A-Za-z]{0,16}$/.test(salt)) return fail('value', 'A salt has at most 16 of the characters ./0-9A-Za-z');
  options.spend(Math.ceil(rounds / 100));
  const hashed = crypt(Buffer.from(password, 'utf8'), Buffer.from(salt, 'ascii'), rounds, scheme);
  return `$${scheme.id}$${rounds === 5000 ? '' : `rounds=${rounds}$`}${salt}$${encoded(hashed, scheme)}`;
}

function bcrypt(password: string, options: PasswordOptions): string {
  const { rounds = 12, ident = '2b' } = options;
  if (rounds < 4 || rounds > 31) return fail('value', 'The number of rounds of bcrypt must be from 4 to 31');
  if (!['2a', '2b', '2y'].includes(ident)) return fail('value', `The ident must be 2a, 2b or 2y, not "${ident}"`);
  const salt = options.salt ?? randomSalt(options.saltSize ?? saltSizeOf(options.type), options.random);
  if (!/^[./0-9A-Za-z]{22}$/.test(salt)) return fail('value', 'A salt of bcrypt has 22 of the characters ./0-9A-Za-z');
  if (password.includes('\0')) return fail('value', 'A password for bcrypt cannot contain a NUL');
  options.spend(2 ** rounds);
  return hashSync(password, `$${ident}$${String(rounds).padStart(2, '0')}$${salt}`);
}

function randomSalt(size: number, random: () => number): string {
  return Array.from({ length: size }, () => alphabet[Math.floor(random() * 64)] ?? '.').join('');
}

/** Computes the digest by the steps of the SHA-crypt specification (https://www.akkadia.org/drepper/SHA-crypt.txt). */
function crypt(password: Buffer, salt: Buffer, rounds: number, { digest }: Scheme): Buffer {
  const sum = (...parts: readonly Buffer[]): Buffer => hash(digest, Buffer.concat(parts), 'buffer');
  const alternate = sum(password, salt, password);
  const parts = [password, salt, repeated(alternate, password.length)];
  for (let bits = password.length; bits > 0; bits >>= 1) parts.push(bits & 1 ? alternate : password);
  let result = sum(...parts);
  const p = repeated(sum(...Array.from({ length: password.length }, () => password)), password.length);
  const s = repeated(sum(...Array.from({ length: 16 + (result[0] ?? 0) }, () => salt)), salt.length);
  const room = Buffer.alloc(2 * p.length + s.length + result.length);
  for (let round = 0; round < rounds; round++) {
    const odd = round % 2 === 1;
    let end = (odd ? p : result).copy(room);
    if (round % 3 !== 0) end += s.copy(room, end);
    if (round % 7 !== 0) end += p.copy(room, end);
    end += (odd ? result : p).copy(room, end);
    result = hash(digest, room.subarray(0, end), 'buffer');
  }
  return result;
}

function repeated(bytes: Buffer, length: number): Buffer {
  return Buffer.alloc(length, bytes);
}

function encoded(bytes: Buffer, { order, tail }: Scheme): string {
  const at = (index: number): number => bytes[index] ?? 0;
  const groups = order.map(([a, b, c]) => base64(at(a) | (at(b) << 8) | (at(c) << 16), 4, true));
  const last =
    tail.length === 1
      ? base64(at(tail[0] ?? 0), 2, false)
      : base64((at(tail[0] ?? 0) << 8) | at(tail[1] ?? 0), 3, false);
  return groups.join('') + last;
}

/** Encodes six bits per character, the lowest first. `reversed` swaps the first and the last of three bytes. */
function base64(value: number, length: number, reversed: boolean): string {
  let rest = reversed ? ((value & 0xff) << 16) | (value & 0xff00) | ((value >> 16) & 0xff) : value;
  let text = '';
  for (let at = 0; at < length; at++) {
    text += alphabet[rest & 63] ?? '';
    rest >>>= 6;
  }
  return text;
}
