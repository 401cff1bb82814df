import { hashOf } from '../content.ts';
import type { FileFact, HashName, IdentityFact } from '../observation.ts';
import { bytesOf } from '../../core/bytes.ts';
import { type FileScript, hashNames } from './file-script.ts';
import { decoded, latin1, type Reader } from './reader.ts';

type Present = Extract<FileFact, { exists: true }>;
type Hashes = Partial<Record<HashName, string>>;

/** The decoded output of `fileScript` for each path, in the order of the script's parameters. */
export interface FileReport {
  /**
   * `denied`: the user may not search a directory above the path. `gone`: the file disappeared during the observation.
   * `changing`: a part of the answer is missing.
   */
  readonly files: readonly (FileFact | 'denied' | 'gone' | 'changing')[];
  readonly identity: IdentityFact;
  /** Numbers (from 1) of the files whose contents could not be separated. */
  readonly unclear: ReadonlySet<number>;
}

/**
 * Decodes the output of `fileScript`. `names` are the parameters as the shell expanded them. Returns undefined if the
 * script did not run to its end.
 */
export function readFileReport(input: Reader, of: FileScript, names: readonly string[]): FileReport | undefined {
  const umask = Number.parseInt(input.until('\n'), 8);
  const states = input.until('\n');
  const viaLinks = input.until('\n');
  if (states.length !== names.length) return undefined;
  const stats = readStats(input, states);
  const identity = stats.self;
  if (identity === undefined) return undefined;
  const targets = readTargets(input, stats.files);
  const places = readPlaces(input, states);
  const hashes = readHashes(input, of, names, stats.files);
  const contents =
    of.contents.size > 0 ? readContents(input, names, stats.files, hashes) : new Map<number, Uint8Array>();
  const unclear = new Set([...contents].flatMap(([number, content]) => (content === 'unclear' ? [number] : [])));
  const files = Array.from(states, (state, index): FileReport['files'][number] => {
    const number = index + 1;
    if (state === 'd') return 'denied';
    const stat = stats.files.get(number);
    const via = viaLinks[index] === '1' ? { viaLink: true as const } : {};
    if (stat === undefined) {
      if (state === 'e' || state === 'f') return 'gone';
      const parent = stats.parents.get(number);
      if (parent === undefined) return { exists: false, parentMissing: state === 'p', ...via };
      const { mode, gid, group } = parent;
      return { exists: false, parentMissing: state === 'p', parent: { mode, gid, group }, ...via };
    }
    const target = targets.get(number);
    const place = places.get(number);
    const content = contents.get(number);
    if ((stat.type === 'link' && target === undefined) || place === '') return 'changing';
    return {
      ...stat,
      ...via,
      hashes: hashes.get(number) ?? {},
      ...(target === undefined ? {} : { target }),
      ...(place === undefined ? {} : { place }),
      ...(content === undefined || content === 'unclear' ? {} : { content }),
    };
  });
  const { uid, gid, owner, group } = identity;
  return { files, identity: { uid, gid, owner, group, umask }, unclear };
}

const types: Readonly<Record<number, Present['type']>> = {
  0o01: 'fifo',
  0o02: 'char',
  0o04: 'directory',
  0o06: 'block',
  0o10: 'file',
  0o12: 'link',
  0o14: 'socket',
};

/** Parses one line of `stat`; undefined if the file had disappeared. */
function readStat(line: string): Present | undefined {
  const [mode, size, uid, gid, mtime, atime, ctime, inode, device, links, ...names] = line.split(' ');
  if (names.length === 0 || mode === undefined) return undefined;
  const bits = Number.parseInt(mode, 16);
  const type = types[bits >> 12];
  if (type === undefined) return undefined;
  const [owner = '', group = ''] = decoded(names.join(' ')).split(':');
  return {
    exists: true,
    type,
    mode: bits & 0o7777,
    uid: Number(uid),
    gid: Number(gid),
    owner: owner === 'UNKNOWN' ? String(uid) : owner,
    group: group === 'UNKNOWN' ? String(gid) : group,
    size: Number(size),
    mtime: Number(mtime),
    atime: Number(atime),
    ctime: Number(ctime),
    inode: Number(inode),
    device: Number(device),
    links: Number(links),
    hashes: {},
  };
}

function readStats(input: Reader, states: string) {
  const files = new Map<number, Present>();
  const parents = new Map<number, Present>();
  const take = (wanted: string): void => {
    Array.from(states).forEach((state, index) => {
      if (!wanted.includes(state)) return;
      const stat = readStat(input.until('\n'));
      if (stat !== undefined) (state === 'e' || state === 'f' ? files : parents).set(index + 1, stat);
    });
  };
  take('eap');
  const self = readStat(input.until('\n'));
  take('f');
  return { files, parents, self };
}

function readTargets(input: Reader, files: ReadonlyMap<number, Present>): ReadonlyMap<number, string> {
  const links = [...files].filter(([, file]) => file.type === 'link').map(([number]) => number);
  const found: string[] = [];
  for (let piece = input.until('\0'); piece !== ''; piece = input.until('\0')) found.push(decoded(piece));
  if (found.length !== links.length) return new Map();
  return new Map(
    links.flatMap((number, index) => {
      const target = found[index] ?? '';
      const size = files.get(number)?.size ?? 0;
      // The size of a link is the length of its target, except in /proc, where it is 0.
      return target === '\n' || (size !== 0 && bytesOf(target).length !== size) ? [] : [[number, target] as const];
    }),
  );
}

function readPlaces(input: Reader, states: string): ReadonlyMap<number, string> {
  return new Map(
    Array.from(states).flatMap((state, index) => {
      if (state !== 'f') return [];
      const [, place = ''] = /^(\/[^]*)\n0$/.exec(decoded(input.until('\0'))) ?? [];
      return [[index + 1, place] as const];
    }),
  );
}

/**
 * Reads the output of md5sum and similar tools. It matches the known names, so that a malicious file name cannot
 * imitate a line.
 */
function readHashes(
  input: Reader,
  of: FileScript,
  names: readonly string[],
  files: ReadonlyMap<number, Present>,
): ReadonlyMap<number, Hashes> {
  const found = new Map<number, Hashes>();
  for (const hash of hashNames) {
    const wanted = of.hashes[hash];
    if (wanted === undefined) continue;
    const numbers = wanted === 'all' ? names.map((_, index) => index + 1) : [...wanted];
    for (const number of numbers) {
      if (files.get(number)?.type !== 'file') continue;
      const value = input.match(hashStart, spellingsOf(names[number - 1] ?? ''))?.[1];
      if (value !== undefined) found.set(number, { ...found.get(number), [hash]: value });
    }
    input.skip('.\n');
  }
  return found;
}

const hashStart = /\\?([0-9a-f]+) [ *]/y;

/**
 * Returns the rest of a line about a file, as bytes. GNU's tools escape some characters of its name, busybox does not, and
 * the coreutils in Rust also replace bytes that are not UTF-8.
 */
function spellingsOf(name: string): readonly string[] {
  if (/^[\w./-]*$/.test(name)) return [`${name}\n`];
  const raw = Buffer.from(bytesOf(name)).toString('latin1');
  const escaped = raw
    .replaceAll('\\', String.raw`\\`)
    .replaceAll('\n', String.raw`\n`)
    .replaceAll('\r', String.raw`\r`);
  const replaced = Buffer.from(Buffer.from(escaped, 'latin1').toString('utf8')).toString('latin1');
  return [`${raw}\n`, `${escaped}\n`, `${replaced}\n`];
}

/**
 * Separates the contents at the host's boot id, which every user of the host can read and put into a file. If it occurs
 * too often, the sizes separate the contents instead, and a content is accepted only if its hash equals the one that
 * the host computed. A content shorter than its file was truncated by an error.
 */
function readContents(
  input: Reader,
  names: readonly string[],
  files: ReadonlyMap<number, Present>,
  hashes: ReadonlyMap<number, Hashes>,
): ReadonlyMap<number, Uint8Array | 'unclear'> {
  const numbers = input.until('\n').trim().split(' ').filter(Boolean).map(Number);
  const all = input.rest();
  const separator = all.slice(0, bootIdLength);
  const body = all.slice(bootIdLength);
  const parts = numbers.length === 1 ? [body] : body.split(separator);
  const clear = parts.length === numbers.length && /^[0-9a-f-]{36}\n$/.test(separator);
  const found = new Map<number, Uint8Array | 'unclear'>();
  let at = 0;
  numbers.forEach((number, index) => {
    const size = files.get(number)?.size ?? 0;
    const content = latin1(clear ? (parts[index] ?? '') : body.slice(at, at + size));
    at += size + bootIdLength;
    const isBelieved = clear
      ? content.length >= size || (size === pseudoFileSize && (names[number - 1] ?? '').startsWith('/sys/'))
      : hashOf('sha256', content) === hashes.get(number)?.sha256;
    found.set(number, isBelieved ? content : 'unclear');
  });
  return found;
}

const bootIdLength = 37;
/** The size that /sys reports for each of its files, even empty ones. */
const pseudoFileSize = 4096;
