import { createHash, createHmac } from 'node:crypto';
import { addTo } from '../../core/lists-by-key.ts';

/** One line of a known_hosts file. */
export interface KnownHost {
  readonly path: string;
  /** The line number, counted from 1. */
  readonly line: number;
  readonly marker: 'revoked' | 'cert-authority' | undefined;
  /** The names as written in the file: `a,b*,!c` or `|1|salt|hash`. */
  readonly names: string;
  readonly keyType: string;
  /** The key in base64, as written in the file. */
  readonly key: string;
}

/** Parses a known_hosts file. Ignores invalid lines, as OpenSSH does. */
export function parseKnownHosts(path: string, text: string): readonly KnownHost[] {
  const found: KnownHost[] = [];
  for (const [index, raw] of text.split('\n').entries()) {
    const words = raw.trim().split(/\s+/);
    if (words[0] === undefined || words[0] === '' || words[0].startsWith('#')) continue;
    const marked = words[0].startsWith('@') ? words.shift() : undefined;
    const [names, keyType, key] = words;
    if (names === undefined || keyType === undefined || key === undefined) continue;
    if (marked !== undefined && marked !== '@revoked' && marked !== '@cert-authority') continue;
    const marker = marked === '@revoked' ? 'revoked' : marked === undefined ? undefined : 'cert-authority';
    found.push({ path, line: index + 1, marker, names, keyType, key });
  }
  return found;
}

/** The lines of a known_hosts file, grouped by how they are compared with a host: there may be thousands of both. */
export interface KnownHosts {
  /** Lines that list plain names, by name. */
  readonly byName: Map<string, KnownHost[]>;
  /** Lines with patterns, and marked lines with a hashed name. Each is compared with every host. */
  readonly patterns: KnownHost[];
  /** Other lines with a hashed name, by key. To compare one takes 3 µs, so that is done for one key if possible. */
  readonly hashed: Map<string, KnownHost[]>;
}

export function groupKnownHosts(lines: readonly KnownHost[]): KnownHosts {
  const known: KnownHosts = { byName: new Map(), patterns: [], hashed: new Map() };
  for (const line of lines) addKnownHost(known, line);
  return known;
}

export function addKnownHost({ byName, patterns, hashed }: KnownHosts, line: KnownHost): void {
  const isHashed = line.names.startsWith('|1|');
  if (isHashed && line.marker === undefined) addTo(hashed, line.key, line);
  else if (isHashed || /[*?!]/.test(line.names)) patterns.push(line);
  else for (const name of new Set(line.names.toLowerCase().split(','))) addTo(byName, name, line);
}

/** Returns the name of a host as known_hosts writes it, with the port if it is not 22. */
export function knownHostName(host: string, port: number): string {
  const name = host.toLowerCase();
  return port === 22 ? name : `[${name}]:${port}`;
}

/**
 * Returns the lines for a host and port. Lines without a port also apply to other ports, unless a line names that port.
 * With `key`, in base64, leaves out hashed names with another key; then a line without a port may be missing.
 */
export function linesFor(files: readonly KnownHosts[], host: string, port: number, key?: string): readonly KnownHost[] {
  const exact = files.flatMap((known) => linesAbout(known, knownHostName(host, port), key));
  const isPartial = key !== undefined && files.some(({ hashed }) => hashed.size > 0);
  if (port === 22 || isPartial || exact.some((one) => one.marker === undefined)) return exact;
  return [...exact, ...files.flatMap((known) => linesAbout(known, host.toLowerCase(), key))];
}

function linesAbout({ byName, patterns, hashed }: KnownHosts, name: string, key?: string): readonly KnownHost[] {
  const compared = key === undefined ? [...hashed.values()].flat() : (hashed.get(key) ?? []);
  const found = [...patterns, ...compared].filter((one) => isAbout(one.names, name));
  return [...(byName.get(name) ?? []), ...found].sort((a, b) => a.line - b.line);
}

function isAbout(names: string, name: string): boolean {
  if (names.startsWith('|1|')) {
    const [, , salt = '', hash = ''] = names.split('|');
    return createHmac('sha1', Buffer.from(salt, 'base64')).update(name).digest('base64') === hash;
  }
  let about = false;
  for (const pattern of names.split(',')) {
    const negated = pattern.startsWith('!');
    if (!matches(negated ? pattern.slice(1) : pattern, name)) continue;
    if (negated) return false;
    about = true;
  }
  return about;
}

/** Matches a pattern with `*` and `?`. Brackets are part of the name, as in `[host]:2222`. */
function matches(pattern: string, name: string): boolean {
  if (!/[*?]/.test(pattern)) return pattern.toLowerCase() === name;
  const source = pattern
    .replace(/[.+^${}()|[\]\\]/g, String.raw`\$&`)
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  return new RegExp(`^${source}$`, 'i').test(name);
}

/** Returns the type that is encoded in a key. */
export function keyTypeOf(key: Buffer): string {
  return key.length < 4 ? '' : key.toString('latin1', 4, 4 + key.readUInt32BE(0));
}

/** Returns the fingerprint as ssh-keygen prints it: `SHA256:…`. */
export function fingerprintOf(key: Buffer): string {
  return `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`;
}

/** The result of checking a host's key against known_hosts. */
export type HostKeyVerdict =
  | { readonly kind: 'known' }
  | { readonly kind: 'revoked'; readonly by: KnownHost }
  /** Only other keys are known for the host. Those of the same type come first. */
  | { readonly kind: 'changed'; readonly known: readonly [KnownHost, ...KnownHost[]] }
  | { readonly kind: 'unknown' };

export function judgeHostKey(lines: readonly KnownHost[], key: Buffer): HostKeyVerdict {
  const text = key.toString('base64');
  const revoked = lines.find((one) => one.marker === 'revoked' && one.key === text);
  if (revoked !== undefined) return { kind: 'revoked', by: revoked };
  const plain = lines.filter((one) => one.marker === undefined);
  if (plain.some((one) => one.key === text)) return { kind: 'known' };
  const type = keyTypeOf(key);
  const [first, ...others] = plain.toSorted((a, b) => Number(b.keyType === type) - Number(a.keyType === type));
  return first === undefined ? { kind: 'unknown' } : { kind: 'changed', known: [first, ...others] };
}

/** Returns the signature algorithms for a key type. */
export function algorithmsFor(keyType: string): readonly string[] {
  return keyType === 'ssh-rsa' ? ['rsa-sha2-512', 'rsa-sha2-256', 'ssh-rsa'] : [keyType];
}
