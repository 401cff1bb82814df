import { createHash, createHmac } from 'node:crypto';

/** A host key that a known_hosts file must or must not contain. */
export interface HostKeySpec {
  readonly name: string;
  /** The whole line, `NAME TYPE BLOB`. Undefined only to remove all keys of the host. */
  readonly key: string | undefined;
  readonly hash: boolean;
  readonly state: 'present' | 'absent';
}

interface Entry {
  readonly names: string;
  readonly type: string;
  readonly blob: string;
}

function parse(line: string): Entry | undefined {
  const words = line.trim().split(/\s+/);
  if (line.trim() === '' || line.startsWith('#')) return undefined;
  const [names = '', type = '', blob = ''] = words[0]?.startsWith('@') === true ? words.slice(1) : words;
  return { names, type, blob };
}

function names(entry: Entry, host: string): boolean {
  if (!entry.names.startsWith('|1|')) return entry.names.split(',').includes(host);
  const [, , salt = '', hash = ''] = entry.names.split('|');
  return createHmac('sha1', Buffer.from(salt, 'base64')).update(host).digest('base64') === hash;
}

/**
 * Hashes the host name. The salt is derived from name and key, so that the same task always writes the same line. It
 * still differs between lines, which is the purpose of a salt.
 */
function hashed(host: string, key: string): string {
  const salt = createHash('sha1').update(`${host}\0${key}`).digest();
  const hash = createHmac('sha1', salt).update(host).digest('base64');
  return `|1|${salt.toString('base64')}|${hash}`;
}

/** Returns the edited text of the file. */
export function editKnownHosts(text: string, spec: HostKeySpec): string {
  const lines = text.split('\n');
  if (lines.at(-1) === '') lines.pop();
  const [, type = '', blob = '', ...comment] = spec.key?.trim().split(/\s+/) ?? [];
  const isOfHost = (line: string): boolean => {
    const entry = parse(line);
    return (
      entry !== undefined && !line.startsWith('@') && names(entry, spec.name) && (type === '' || entry.type === type)
    );
  };
  const ended = (kept: readonly string[]): string => kept.map((line) => `${line}\n`).join('');
  if (spec.state === 'absent') return lines.some(isOfHost) ? ended(lines.filter((line) => !isOfHost(line))) : text;
  const isRight = (line: string): boolean => {
    const entry = parse(line);
    return isOfHost(line) && entry?.blob === blob && entry.names.startsWith('|1|') === spec.hash;
  };
  if (lines.filter(isOfHost).length === 1 && lines.some(isRight)) return text;
  const shown = spec.hash ? hashed(spec.name, blob) : spec.name;
  return ended([...lines.filter((line) => !isOfHost(line)), [shown, type, blob, ...comment].join(' ')]);
}
