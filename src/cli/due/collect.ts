import { z } from 'zod';
import { Finding } from '../../cluster/model/finding.ts';
import { inOrderOfWork } from '../../cluster/rules/order.ts';
import { dataLines } from '../../cluster/model/settings/inventory-data.ts';
import type { Event } from '../../core/events.ts';
import { getOrAdd } from '../../core/memo.ts';
import type { JsonObject } from '../../core/value.ts';

/** Work that the module `due` reported, with the hosts and reasons. */
export interface DueWork
  extends Omit<Finding, 'host' | 'reason' | 'change' | 'repair' | 'vars' | 'code' | 'log' | 'has_failed'> {
  /** The playbook that would be the remedy, and that is not advised because it has failed. */
  readonly failed?: string;
  readonly vars: JsonObject;
  readonly hosts: readonly Pick<Finding, 'host' | 'reason' | 'change' | 'code'>[];
}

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
      if (event.type === 'task-start' && event.module === 'due') tasks.add(event.taskId);
      if ((event.type !== 'host-result' && event.type !== 'item-result') || !tasks.has(event.taskId)) return;
      // The result of a loop repeats those of its items.
      const { data } = Reported.safeParse(event.result);
      if (event.outcome !== 'ok' || data === undefined) return;
      for (const one of data.findings) findings.push(one);
    },
    work: () => workOf(findings.filter(({ kind, host }) => kind !== 'due' || only?.has(host) !== false)),
  };
}

function withoutFailedRemedy({ has_failed: hasFailed, ...finding }: Finding): Finding & Pick<DueWork, 'failed'> {
  if (hasFailed !== true) return finding;
  const { playbook, limit: _limit, allow: _allow, vars: _vars, ...rest } = finding;
  if (playbook === undefined) return finding;
  const advice = `${playbook} has not repaired this. Correct the cause first, and only then run it again`;
  return { ...rest, advice, failed: playbook };
}

/** Groups the findings that have the same remedy. */
export function workOf(findings: readonly Finding[]): readonly DueWork[] {
  const groups = new Map<string, DueWork & { readonly hosts: DueWork['hosts'][number][] }>();
  for (const { host, reason, change, code, repair: _, vars = {}, command, ...rest } of findings.map(
    withoutFailedRemedy,
  )) {
    const key = JSON.stringify([
      rest.kind,
      rest.playbook,
      command || '',
      rest.advice,
      rest.limit,
      rest.allow,
      vars,
      rest.keep,
    ]);
    const work = getOrAdd(groups, key, () => ({ ...rest, ...(command ? { command } : {}), vars, hosts: [] }));
    work.hosts.push({
      host,
      reason,
      ...(code === undefined ? {} : { code }),
      ...(change === undefined ? {} : { change }),
    });
  }
  return inOrderOfWork([...groups.values()]);
}

/** Returns what must be dealt with before any other work. In a broken cluster, a refusal may be only a consequence. */
export function blockingIn<Work extends DueWork>(work: readonly Work[]): readonly Work[] {
  const broken = work.filter(({ kind }) => kind === 'broken');
  return broken.length > 0 ? broken : work.filter(({ kind }) => kind === 'refused');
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
