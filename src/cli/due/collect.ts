import { z } from 'zod';
import { Finding } from '../../cluster/model/finding.ts';
import { type DueWork, workOf } from '../../cluster/rules/work.ts';
import { dataLines } from '../../cluster/model/settings/inventory-data.ts';
import type { Event } from '../../core/events.ts';

const Reported = z.object({ findings: z.array(Finding) });

/**
 * Collects the reports of the module `due`, grouped by playbook. Shipped playbooks come in the order of their work, all
 * others in that of their first reports. `only` limits the pending work to these hosts; faults count on all.
 */
export function createDueCollector(only?: ReadonlySet<string>): {
  readonly emit: (event: Event) => void;
  readonly work: () => readonly DueWork[];
} {
  const tasks = new Set<string>();
  const findings: Finding[] = [];
  return {
    emit: (event) => {
      if (event.type === 'task-start' && ['due', 'due_rule'].includes(event.module)) tasks.add(event.taskId);
      if ((event.type !== 'host-result' && event.type !== 'item-result') || !tasks.has(event.taskId)) return;
      // The result of a loop repeats those of its items.
      const { data } = Reported.safeParse(event.result);
      if (event.outcome !== 'ok' || data === undefined) return;
      for (const one of data.findings) findings.push(one);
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
