import { createHash } from 'node:crypto';

/**
 * Reads the fingerprints and the expiry of OpenPGP keys of version 4: https://www.rfc-editor.org/rfc/rfc9580
 * It verifies no signature; apt and rpm do that. Hosts may lack gpg, and OpenPGP.js is asynchronous, which modules are not.
 */
export interface PublicKeys {
  /** Of the primary keys, in upper case. */
  readonly fingerprints: readonly string[];
  /** When the last of them expires, in seconds since the epoch; infinite if it never does. */
  readonly expires: number;
  /** The packets without armor. Write these, so that apt and rpm get nothing but what was read here. */
  readonly bytes: Buffer;
}

interface Packet {
  readonly tag: number;
  readonly body: Buffer;
}

const tags = { signature: 2, primaryKey: 6, trust: 12, userId: 13, subkey: 14, userAttribute: 17 };
const subpackets = { created: 2, keyLifetime: 9, issuer: 16, issuerFingerprint: 33 };
/** The types of signatures that describe a key: certifications of a user ID, and the direct one. */
const describing = [0x10, 0x11, 0x12, 0x13, 0x1f];
const [begin, end] = ['-----BEGIN PGP PUBLIC KEY BLOCK-----', '-----END PGP PUBLIC KEY BLOCK-----'];

/** Reads armored or binary keys. Returns undefined if the data is anything else, or contains anything else. */
export function publicKeysIn(data: Uint8Array): PublicKeys | undefined {
  const bytes = withoutArmor(Buffer.from(data));
  try {
    const packets = packetsOf(bytes);
    const allowed = Object.values(tags);
    if (packets[0]?.tag !== tags.primaryKey || packets.some(({ tag }) => !allowed.includes(tag))) return undefined;
    const keys = packets.flatMap(({ tag, body }, at) =>
      tag === tags.primaryKey ? [keyOf(body, packets.slice(at + 1))] : [],
    );
    return {
      fingerprints: keys.map(({ fingerprint }) => fingerprint),
      expires: Math.max(...keys.map(({ expires }) => expires)),
      bytes,
    };
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}

export const isArmored = (data: Uint8Array): boolean => Buffer.from(data).includes(begin);

function withoutArmor(data: Buffer): Buffer {
  if (!isArmored(data)) return data;
  const blocks = data.toString('latin1').split(begin).slice(1);
  // Headers have a colon, and the checksum begins with "=".
  const lines = (block: string) => (block.split(end)[0] ?? '').split('\n').filter((line) => !/:|^=\S{4}/.test(line));
  return Buffer.concat(blocks.map((block) => Buffer.from(lines(block).join(''), 'base64')));
}

/** Returns the keys as text. rpm insists on the checksum. */
export function armored({ bytes }: PublicKeys): string {
  let sum = 0xb704ce;
  for (const byte of bytes) {
    sum ^= byte << 16;
    for (let bit = 0; bit < 8; bit += 1) sum = (sum << 1) ^ (sum & 0x800000 ? 0x1864cfb : 0);
  }
  const checksum = Buffer.of(sum >> 16, sum >> 8, sum).toString('base64');
  return [begin, '', ...(bytes.toString('base64').match(/.{1,64}/g) ?? []), `=${checksum}`, end, ''].join('\n');
}

function slice(data: Buffer, from: number, length: number): Buffer {
  if (from + length > data.length) throw new RangeError('The data ends within a packet');
  return data.subarray(from, from + length);
}

/** Returns a length of the new format, and where the content starts. Keys have no partial lengths. */
function lengthAt(data: Buffer, at: number): readonly [length: number, start: number] {
  const first = data.readUInt8(at);
  if (first < 192) return [first, at + 1];
  if (first === 255) return [data.readUInt32BE(at + 1), at + 5];
  return [((first - 192) << 8) + data.readUInt8(at + 1) + 192, at + 2];
}

function packetsOf(data: Buffer): readonly Packet[] {
  const packets: Packet[] = [];
  for (let at = 0; at < data.length; ) {
    const head = data.readUInt8(at);
    const isNew = head >= 0xc0;
    const size = 1 << (head & 3);
    const isOpenEnded = isNew ? data.readUInt8(at + 1) >= 224 && data.readUInt8(at + 1) < 255 : size === 8;
    if (head < 0x80 || isOpenEnded) throw new RangeError('This is no packet of a key');
    const [length, start] = isNew ? lengthAt(data, at + 1) : [data.readUIntBE(at + 1, size), at + 1 + size];
    packets.push({ tag: isNew ? head & 0x3f : (head >> 2) & 0xf, body: slice(data, start, length) });
    at = start + length;
  }
  return packets;
}

function keyOf(body: Buffer, later: readonly Packet[]): { readonly fingerprint: string; readonly expires: number } {
  if (body.readUInt8(0) !== 4) throw new RangeError('The key has another version than 4');
  const head = Buffer.of(0x99, body.length >> 8, body.length);
  const fingerprint = createHash('sha1').update(head).update(body).digest('hex').toUpperCase();
  const next = later.findIndex(({ tag }) => tag === tags.primaryKey);
  // The owner extends a key with a newer signature of its own.
  const [newest] = (next === -1 ? later : later.slice(0, next))
    .filter((one) => one.tag === tags.signature && one.body[0] === 4 && describing.includes(one.body.readUInt8(1)))
    .map((one) => signatureOf(one.body))
    .filter(({ issuer }) => issuer === fingerprint.slice(-16))
    .sort((one, other) => other.created - one.created);
  const lifetime = newest?.lifetime ?? 0;
  return { fingerprint, expires: lifetime === 0 ? Number.POSITIVE_INFINITY : body.readUInt32BE(1) + lifetime };
}

function signatureOf(body: Buffer): { readonly issuer: string; readonly created: number; readonly lifetime: number } {
  const hashed = slice(body, 6, body.readUInt16BE(4));
  const unhashed = slice(body, 8 + hashed.length, body.readUInt16BE(6 + hashed.length));
  const fields = new Map([...subpacketsOf(unhashed), ...subpacketsOf(hashed)]);
  const issuer = fields.get(subpackets.issuerFingerprint) ?? fields.get(subpackets.issuer);
  return {
    issuer: issuer?.subarray(-8).toString('hex').toUpperCase() ?? '',
    created: fields.get(subpackets.created)?.readUInt32BE() ?? 0,
    lifetime: fields.get(subpackets.keyLifetime)?.readUInt32BE() ?? 0,
  };
}

function subpacketsOf(data: Buffer): readonly (readonly [type: number, value: Buffer])[] {
  const found: (readonly [number, Buffer])[] = [];
  for (let at = 0; at < data.length; ) {
    const [length, start] = lengthAt(data, at);
    const content = slice(data, start, length);
    found.push([content.readUInt8(0) & 0x7f, content.subarray(1)]);
    at = start + length;
  }
  return found;
}
