import type { DueWork } from '../../cluster/rules/work.ts';
import type { Diff } from '../../core/events.ts';
import { getOrAdd } from '../../core/memo.ts';
import type { Paint } from '../../core/paint.ts';
import { printableLine } from '../../core/printable.ts';
import { inOrder, someNames } from '../../report/counted.ts';
import { diffText } from '../../report/unified-diff.ts';
import type { Margin } from './margins.ts';

type Work = Pick<DueWork, 'hosts'> & { readonly margin?: Margin };

/** `hosts` is absent for an object of the cluster. */
export type PlannedDiff = Diff & { readonly hosts?: readonly string[] };

/** Lists the diffs of a piece of work. Hosts with the same diff share one entry. */
export function diffsOf({ hosts, margin }: Work): readonly PlannedDiff[] {
  const groups = new Map<string, { readonly diff: Diff; readonly names: Set<string> }>();
  for (const { host, change, diffs = [] } of hosts)
    for (const diff of diffs) {
      const key = JSON.stringify([diff.subject, diff.before, diff.after]);
      const { names } = getOrAdd(groups, key, () => ({ diff, names: new Set<string>() }));
      if (host !== '' && change?.of !== 'cluster') names.add(host);
    }
  return [
    ...[...groups.values()].map(({ diff, names }) =>
      names.size === 0 ? diff : { ...diff, hosts: inOrder([...names]) },
    ),
    ...(margin?.diffs ?? []),
  ];
}

export const diffLines = (work: Work, paint: Paint): readonly string[] =>
  diffsOf(work).flatMap(({ hosts, subject, ...texts }) =>
    diffText({ ...texts, subject: printableLine(hosts ? `${subject} on ${someNames(hosts, 5)}` : subject) }, paint),
  );
