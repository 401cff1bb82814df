import { basename } from 'node:path';
import { z } from 'zod';
import { Finding } from '../../cluster/model/finding.ts';
import { type DueWork, workOf } from '../../cluster/rules/work.ts';
import { dataLines } from '../../cluster/model/settings/inventory-data.ts';
import type { Event } from '../../core/events.ts';
import { type Location, placeText } from '../../core/source.ts';
import { isShipped } from '../shipped-playbooks.ts';

const Reported = z.object({ findings: z.array(Finding) });

/**
 * Collects the reports of the modules `due` and `due_rule`, grouped by playbook. Shipped playbooks come in the order of
 * their work, all others in that of their first reports. `only` limits the pending work to these hosts; faults count on all.
 */
export function createDueCollector(
  only?: ReadonlySet<string>,
  keepsDiffs = false,
): {
  readonly emit: (event: Event) => void;
  readonly work: () => readonly DueWork[];
} {
  const tasks = new Map<string, Location>();
  const findings: Finding[] = [];
  return {
    emit: (event) => {
      if (event.type === 'task-start' && ['due', 'due_rule'].includes(event.module))
        tasks.set(event.taskId, event.place);
      if (event.type !== 'host-result' && event.type !== 'item-result') return;
      const place = tasks.get(event.taskId);
      if (place === undefined) return;
      // The operator's check would otherwise look as if it had passed.
      if (event.type === 'host-result' && event.outcome === 'unknown' && !isShipped(place.source.path)) {
        const reason = `the check at ${basename(placeText(place))} depends on a result that check mode cannot provide`;
        findings.push({ host: event.host, kind: 'warning', reason });
      }
      // The result of a loop repeats those of its items.
      const { data } = Reported.safeParse(event.result);
      if (event.outcome !== 'ok' || data === undefined) return;
      for (const { diffs, ...one } of data.findings) findings.push(keepsDiffs && diffs ? { ...one, diffs } : one);
    },
    work: () => workOf(findings.filter(({ kind, host }) => kind !== 'due' || only?.has(host) !== false)),
  };
}

/** The path of the generated playbook in diagnostics. */
export const duePath = 'hlb apply';

/** Returns the text of a playbook that imports the playbooks of all due work, in its order. */
export function duePlayText(work: readonly DueWork[], pathOf: (playbook: string) => string): string {
  return dataLines(
    work.flatMap(({ playbook, vars }) =>
      playbook === undefined
        ? []
        : [{ import_playbook: pathOf(playbook), ...(Object.keys(vars).length === 0 ? {} : { vars }) }],
    ),
  ).join('\n');
}
