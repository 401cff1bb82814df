import { lastLines } from '../../../core/last-lines.ts';
import { command, file, glob } from '../../../host/ask.ts';
import type { CommandFact, CommandQuery, FileQuery, Observation } from '../../../host/observation.ts';
import { lookScript, type Packing } from '../../../host/pack-script.ts';
import type { Seen } from '../../contract/define.ts';
import { compareText } from '../../../language/python/characters.ts';
import { dirName } from '../../../language/python/paths.ts';

interface Asked {
  readonly path: readonly string[];
  readonly exclude_path: readonly string[];
  readonly exclusion_patterns: readonly string[];
  readonly format: Packing['format'];
  readonly force_archive: boolean;
}

/** The files on the host that match the paths of a task. */
export interface Sources {
  readonly expanded: readonly string[];
  readonly excluded: readonly string[];
  /** Sorted, without those excluded. */
  readonly paths: readonly string[];
  readonly missing: readonly string[];
  readonly directories: readonly string[];
  /** The directory that all paths have in common, with a slash at its end. */
  readonly root: string;
  /** False for a single file, which is only compressed. */
  readonly isArchive: boolean;
}

/** Like Ansible, reads a path as a pattern only if it has one of these. */
const isPattern = (path: string): boolean => /[*?]/.test(path);

/** Returns the paths that a list stands for; undefined until all of its patterns have been observed. */
function expand(paths: readonly string[], seen: Seen): readonly string[] | undefined {
  const all = paths.map((path) => (isPattern(path) ? seen.maybe(glob(path))?.matches : [path]));
  return all.every((one) => one !== undefined) ? all.flat() : undefined;
}

/** A link to a directory stands for what is in the directory. */
const followedQuery = (path: string): FileQuery => file(path, { follow: true });

export function sourceQueries(p: Asked, seen: Seen): readonly Observation[] {
  const patterns = [...p.path, ...p.exclude_path].filter(isPattern).map(glob);
  const paths = pathsOf(p, seen)?.paths ?? [];
  return [...patterns, ...paths.flatMap((path) => [file(path), followedQuery(path)])];
}

function pathsOf(p: Asked, seen: Seen): Pick<Sources, 'expanded' | 'excluded' | 'paths'> | undefined {
  const expanded = expand(p.path, seen);
  const excluded = expand(p.exclude_path, seen);
  if (expanded === undefined || excluded === undefined) return undefined;
  const paths = [...new Set(expanded)].filter((path) => !excluded.includes(path)).sort(compareText);
  return { expanded, excluded, paths };
}

/** Returns the sources; undefined until the host has been asked about all of them. */
export function sourcesOf(p: Asked, seen: Seen): Sources | undefined {
  const found = pathsOf(p, seen);
  if (found === undefined) return undefined;
  const { paths } = found;
  const asked = paths.flatMap((path) => [file(path), followedQuery(path)]);
  if (asked.some((one) => seen.maybe(one) === undefined)) return undefined;
  const directories = paths.filter((path) => {
    const fact = seen.maybe(followedQuery(path));
    return fact?.exists === true && fact.type === 'directory';
  });
  const first = paths[0];
  const isArchive =
    p.force_archive ||
    p.path.some(isPattern) ||
    paths.length !== 1 ||
    (first !== undefined && directories.includes(first));
  const missing = paths.filter((path) => seen.maybe(file(path))?.exists !== true);
  return { ...found, missing, directories, root: commonRoot(paths), isArchive };
}

/** Returns the sources for a plan. Fails with the first question that the host could not answer. */
export function knownSources(p: Asked, seen: Seen): Sources {
  for (const asked of sourceQueries(p, seen)) seen(asked);
  const sources = sourcesOf(p, seen);
  if (sources === undefined) throw new Error('Not all sources were named');
  return sources;
}

/** Returns the longest common directory, compared character by character and cut at the last slash. */
function commonRoot(paths: readonly string[]): string {
  const above = paths.map((path) => `${dirName(path) || '.'}/`.replace(/\/+$/, '/'));
  const [first = './', ...others] = above;
  let length = first.length;
  for (const other of others) {
    let at = 0;
    while (at < length && first[at] === other[at]) at += 1;
    length = at;
  }
  return first.slice(0, first.lastIndexOf('/', length - 1) + 1) || './';
}

export function packingOf(p: Asked, sources: Sources, archive: string): Packing {
  const { root, paths, directories, isArchive } = sources;
  const named = (all: readonly string[]): readonly string[] =>
    all.map((path) => (path.startsWith(root) ? path.slice(root.length) : path).replace(/\/+$/, '') || '.');
  return {
    format: p.format,
    root,
    files: named(paths.filter((path) => !directories.includes(path))),
    directories: named(directories),
    alone: !isArchive && p.format !== 'tar' && p.format !== 'zip',
    leaveOut: p.exclusion_patterns,
    archive,
  };
}

/** The names to pack, and what the host found (see `lookScript`). */
export interface Look {
  readonly names: readonly string[];
  readonly state: string;
  /** The name of the program that is missing, or the error. */
  readonly reason: string;
}

const states = 'new|same|differs|emptied|failed|lacks [a-z0-9]+';

/** Reading and hashing large trees takes long. */
const lookLimitMs = 3_600_000;

export function lookQuery(packing: Packing, exists: boolean, removes: boolean): CommandQuery {
  return command(['sh', '-c', lookScript(packing, exists, removes)], {
    timeoutMs: lookLimitMs,
    answers: [{ code: 0, says: `\\x1e(${states})$` }],
  });
}

export function lookAt({ stdout, stderr }: CommandFact): Look {
  const at = stdout.lastIndexOf('\u001e');
  const [state = '', program] = stdout.slice(at + 1).split(' ');
  const names = stdout
    .slice(0, at)
    .split('\0')
    .filter((name) => name !== '')
    .map((name) => name.replace(/^\.\//, ''));
  return { names, state, reason: program ?? lastLines(stderr, 1) ?? '' };
}
