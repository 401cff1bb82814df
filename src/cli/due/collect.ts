import { z } from 'zod';
import { Finding } from '../../cluster/rules/finding.ts';
import { inOrderOfWork } from '../../cluster/rules/order.ts';
import type { Event } from '../../core/events.ts';
import { addTo } from '../../core/lists-by-key.ts';
import type { JsonObject } from '../../core/value.ts';

/** Work that the module `due` reported, with the hosts and reasons. */
export interface DueWork {
  /** The playbook that does the work. Absent if there is none, for example for an unreachable host. */
  readonly playbook?: string;
  /** A command that does the work if no playbook does. */
  readonly command?: string;
  /** Variables for the playbook. */
  readonly vars: JsonObject;
  /** See the parameter `kind` of the module. */
  readonly kind: Finding['kind'];
  /** For hand edits: the lines of inventory that would keep them. */
  readonly keep?: readonly string[];
  readonly hosts: readonly Pick<Finding, 'host' | 'reason' | 'change'>[];
}

const Reported = z.object({ findings: z.array(Finding) });

/**
 * Collects the reports of the module `due`, grouped by playbook. Shipped playbooks come in the order of their work, all
 * others in that of their first reports.
 */
export function createDueCollector(): {
  readonly emit: (event: Event) => void;
  readonly work: () => readonly DueWork[];
} {
  const tasks = new Set<string>();
  const groups = new Map<string, Finding[]>();
  return {
    emit: (event) => {
      if (event.type === 'task-start' && event.module === 'due') tasks.add(event.taskId);
      if ((event.type !== 'host-result' && event.type !== 'item-result') || !tasks.has(event.taskId)) return;
      // The result of a loop repeats those of its items.
      const { data } = Reported.safeParse(event.result);
      if (event.outcome !== 'ok' || data === undefined) return;
      for (const one of data.findings)
        addTo(groups, JSON.stringify([one.kind, one.playbook ?? '', one.command ?? '', one.vars ?? {}, one.keep]), one);
    },
    work: () => inOrderOfWork([...groups.values()].flatMap(workOf)),
  };
}

function workOf(findings: readonly Finding[]): readonly DueWork[] {
  const hosts = findings.map(({ host, reason, change }) => ({
    host,
    reason,
    ...(change === undefined ? {} : { change }),
  }));
  return findings.slice(0, 1).map(({ playbook, command, vars = {}, kind, keep }) => ({
    ...(keep === undefined ? {} : { keep }),
    ...(playbook === undefined ? {} : { playbook }),
    ...(command === undefined || command === '' ? {} : { command }),
    vars,
    kind,
    hosts,
  }));
}

/** Returns what must be dealt with before any other work. In a broken cluster, a refusal may be only a consequence. */
export function blockingIn<Work extends DueWork>(work: readonly Work[]): readonly Work[] {
  const broken = work.filter(({ kind }) => kind === 'broken');
  return broken.length > 0 ? broken : work.filter(({ kind }) => kind === 'refused');
}
