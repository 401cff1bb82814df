import { command } from '../../../host/ask.ts';
import type { CommandFact, CommandQuery } from '../../../host/observation.ts';

/** The parts of an archive to unpack. */
export interface ArchiveSelection {
  readonly exclude: readonly string[];
  readonly include: readonly string[];
  readonly extra_opts: readonly string[];
}

export function isZip(path: string): boolean {
  return /\.(zip|jar|war|whl)$/i.test(path);
}

/** Returns the name of Ansible's handler for the archive type. */
export function handlerName(path: string): string {
  if (isZip(path)) return 'ZipArchive';
  if (/\.(tgz|tar\.gz)$/i.test(path)) return 'TgzArchive';
  if (/\.(tbz2?|tar\.bz2)$/i.test(path)) return 'TarBzipArchive';
  if (/\.(txz|tar\.xz)$/i.test(path)) return 'TarXzArchive';
  return /\.(tzst|tar\.zst)$/i.test(path) ? 'TarZstdArchive' : 'TarArchive';
}

function selected(of: ArchiveSelection): readonly string[] {
  return [...of.extra_opts, ...of.exclude.map((pattern) => `--exclude=${pattern}`), ...of.include];
}

/** The exit code of unzip if no file matches (https://linux.die.net/man/1/unzip, "Diagnostics"). */
const nothingMatches = { code: 11 };

/** Compares an archive with the files below a directory. For zip files, only lists their names and sizes. */
export function compareQuery(archive: string, into: string, of: ArchiveSelection): CommandQuery {
  if (isZip(archive)) {
    return command(['unzip', '-l', archive, ...of.include, ...excludedOfZip(of)], {
      answers: [{ code: 0, says: '^Archive:' }, nothingMatches],
      expandsHome: true,
    });
  }
  return command(['tar', '--diff', '-C', into, '-f', archive, ...selected(of)], {
    timeoutMs: 600_000,
    expandsHome: true,
    answers: [
      { code: 0, lines: '(?!)' },
      { code: 1, says: 'differs?$|Not linked to|Cannot (stat|open)|(unrecognized|invalid) option|Usage:' },
      { code: 2, says: 'Cannot (stat|open|chdir)' },
    ],
  });
}

export function listQuery(archive: string, of: ArchiveSelection): CommandQuery {
  if (isZip(archive)) {
    return command(['unzip', '-Z1', archive, ...of.include, ...excludedOfZip(of)], {
      answers: [{ code: 0 }, nothingMatches],
      expandsHome: true,
    });
  }
  // Options such as --strip-components change the names of the unpacked files.
  const names = of.extra_opts.length > 0 ? ['--show-transformed-names'] : [];
  return command(['tar', '-t', ...names, '-f', archive, ...selected(of)], {
    timeoutMs: 600_000,
    expandsHome: true,
  });
}

/**
 * Returns the names from a listing. Names that --strip-components removes completely are omitted, and those that lead out
 * of the directory, which are not unpacked there.
 */
export function namesOfListing(listing: string): readonly string[] {
  return listing
    .split('\n')
    .map((line) => line.replace(/^\/+/, ''))
    .filter((name) => name !== '' && !name.split('/').includes('..'));
}

function excludedOfZip(of: ArchiveSelection): readonly string[] {
  return of.exclude.length === 0 ? [] : ['-x', ...of.exclude];
}

/** Attributes that the task sets itself, so that differences in them do not matter. */
export interface Heeded {
  readonly owner: boolean;
  readonly group: boolean;
  readonly mode: boolean;
  /** Only root can change the owner of files. */
  readonly isRoot: boolean;
}

/**
 * Reports whether `tar --diff` found a reason to unpack: a missing file, or a difference that the task does not fix
 * itself. If tar cannot compare, the result is true.
 */
export function tarDiffers(fact: CommandFact, heeded: Heeded): boolean {
  if (fact.code === 0) return false;
  if (fact.code !== 1 || /unrecognized option|invalid option|Usage:/i.test(fact.stderr)) return true;
  const lines = `${fact.stdout}\n${fact.stderr}`.split('\n').filter((line) => line.trim() !== '');
  return lines.some((line) => {
    // --strip-components leaves an empty name for the upper directories, which tar does not unpack.
    if (/^tar: +: /.test(line)) return false;
    if (line.endsWith(': Uid differs')) return heeded.isRoot && !heeded.owner;
    if (line.endsWith(': Gid differs')) return heeded.isRoot && !heeded.group;
    if (line.endsWith(': Mode differs')) return !heeded.mode;
    return /: (Mod time differs|Size differs|Contents differ|File type differs|Symlink differs|Not linked to|Warning: Cannot (stat|open)|Cannot (stat|open))/.test(
      line,
    );
  });
}

/** Parses the files and their sizes from `unzip -l`. */
export function zipEntries(listing: string): readonly { readonly path: string; readonly size: number }[] {
  return listing.split('\n').flatMap((line) => {
    const match = /^\s*(\d+)\s+\d{2,4}-\d{2}-\d{2,4}\s+\d{2}:\d{2}\s{3}(.+)$/.exec(line);
    return match === null ? [] : [{ size: Number(match[1]), path: match[2] ?? '' }];
  });
}
