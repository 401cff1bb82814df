import type { Operation } from '../../cluster/model/operation.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { hostsOf } from '../../project/inventory/relations.ts';
import type { Input } from './load.ts';

/** Checks the text of `--limit` against what each operation declares. */
export function limitProblems({ playbooks, inventory }: Input, limit: string | undefined): readonly Diagnostic[] {
  const problemsOf = ({ name, hosts, removes }: Operation): readonly string[] => {
    if (hosts === 'all' && limit !== undefined) return [`${name} concerns the whole cluster. Run it without --limit`];
    if (hosts !== 'named') return [];
    if (limit === undefined) return [`${name} requires the names of hosts. Add --limit NAME[,NAME]`];
    const candidates = hostsOf(inventory, removes ?? 'all');
    const expected = removes === undefined ? 'the inventory' : `the group "${removes}"`;
    return limit
      .split(',')
      .filter((one) => !candidates.includes(one.trim()) || inventory.groups.has(one.trim()))
      .map((one) => `${name} expects the name of a host of ${expected} in --limit, found "${one}"`);
  };
  const operations = new Set(playbooks.flatMap(({ plays }) => plays.flatMap(({ operation }) => operation ?? [])));
  return [...operations]
    .flatMap(problemsOf)
    .map((message) => ({ code: 'cluster/bad-limit', severity: 'error', message }));
}
