import type { JsonObject } from '../../core/value.ts';
import { command } from '../../host/ask.ts';
import type { CommandQuery } from '../../host/observation.ts';
import type { Seen } from '../contract/define.ts';

export interface Listing {
  /** The parameter `list`: one of the words of `selections`, "repos", or a pattern for packages. */
  readonly what: string;
  /** Options such as `--enablerepo=x`. */
  readonly options: readonly string[];
}

export const listHelp =
  'only list "installed", "available", "updates", "repos", or the packages that match a name, in `results`';

const selections: ReadonlyMap<string, string> = new Map([
  ['installed', '--installed'],
  ['available', '--available'],
  ['updates', '--upgrades'],
  ['upgrades', '--upgrades'],
]);

const isOfRepositories = ({ what }: Listing): boolean => what === 'repos' || what === 'repositories';

// dnf 5 does not end the line by itself. The first word tells packages from the remarks of plugins.
const format = 'package %{name} %{epoch} %{version} %{release} %{arch} %{repoid}\n';

export function listQueries(listing: Listing): readonly CommandQuery[] {
  const ask = (...words: readonly string[]): CommandQuery =>
    command(['dnf', '-q', ...listing.options, ...words], { timeoutMs: 300_000 });
  if (isOfRepositories(listing)) return [ask('repolist')];
  const selection = selections.get(listing.what);
  return selection === undefined
    ? ['--installed', '--available'].map((one) => ask('repoquery', '--qf', format, one, listing.what))
    : [ask('repoquery', '--qf', format, selection)];
}

export function listResult(listing: Listing, seen: Seen): JsonObject {
  const results = listQueries(listing).flatMap((query) => {
    const lines = seen(query).stdout.split('\n');
    return isOfRepositories(listing) ? repositoriesIn(lines) : packagesIn(lines, query.argv.includes('--installed'));
  });
  return { msg: '', results };
}

function repositoriesIn(lines: readonly string[]): readonly JsonObject[] {
  const heading = lines.findIndex((line) => line.startsWith('repo id'));
  const ids = heading === -1 ? [] : lines.slice(heading + 1).flatMap((line) => /^\S+/.exec(line) ?? []);
  return ids.map((repoid) => ({ repoid, state: 'enabled' }));
}

/** repoquery puts 1.10 before 1.9, and playbooks take the last entry for the newest. */
function packagesIn(lines: readonly string[], isInstalled: boolean): readonly JsonObject[] {
  return lines
    .filter((line) => line.startsWith('package '))
    .toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }))
    .map((line) => {
      const [, name = '', epoch = '', version = '', release = '', arch = '', repo = ''] = line.split(' ');
      const envra = `${epoch}:${name}-${version}-${release}.${arch}`;
      const yumstate = isInstalled ? 'installed' : 'available';
      return { name, arch, epoch, release, version, repo, envra, nevra: envra, yumstate };
    });
}
