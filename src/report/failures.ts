import { escapeRegExp } from '../core/escape-regexp.ts';
import { addTo } from '../core/lists-by-key.ts';
import type { Event, HostResult, ItemResult, TaskStart } from '../core/events.ts';
import type { Failure } from '../core/failure.ts';
import { placeText } from '../core/source.ts';
import { shownOutcome } from './outcomes.ts';

/** Hosts on which a task failed in the same way. */
export interface FailureGroup {
  readonly task: TaskStart | undefined;
  /** The failure as reported by the first host. */
  readonly failure: Failure;
  /** The first item that failed, if the task has a loop. */
  readonly item?: string;
  /** In the order in which they failed. */
  readonly hosts: readonly string[];
}

/** Groups the failures of a run. Omits failures that `ignore_errors` or a rescue handled. */
export interface Failures {
  /** Returns the groups that begin with this event. */
  readonly emit: (event: Event) => readonly FailureGroup[];
  readonly groups: () => readonly FailureGroup[];
}

export function createFailures(): Failures {
  const tasks = new Map<string, TaskStart>();
  const groups = new Map<string, FailureGroup & { readonly hosts: string[] }>();
  /** Failed items of loops that have not finished. */
  const failedItems = new Map<string, ItemResult[]>();

  function add(result: HostResult): readonly FailureGroup[] {
    const key = `${result.taskId} ${result.host}`;
    const items = failedItems.get(key) ?? [];
    failedItems.delete(key);
    const shown = shownOutcome(result);
    if (shown !== 'failed' && shown !== 'unreachable') return [];
    const own: Failure = result.failure ?? { reason: 'internal-error', message: result.outcome, retry: 'permanent' };
    const failures = items.flatMap(({ failure, label }) => (failure === undefined ? [] : [{ failure, item: label }]));
    const task = tasks.get(result.taskId);
    return (failures.length === 0 ? [{ failure: own }] : failures).flatMap((one) => {
      const same = keyOf(one.failure, result.host, task);
      const known = groups.get(same);
      if (known === undefined) {
        const group = { task, ...one, hosts: [result.host] };
        groups.set(same, group);
        return [group];
      }
      if (known.hosts.at(-1) !== result.host) known.hosts.push(result.host);
      return [];
    });
  }

  return {
    emit: (event) => {
      if (event.type === 'task-start') tasks.set(event.taskId, event);
      if (event.type === 'item-result' && event.outcome === 'failed') {
        const key = `${event.taskId} ${event.host}`;
        addTo(failedItems, key, event);
      }
      return event.type === 'host-result' ? add(event) : [];
    },
    groups: () => [...groups.values()],
  };
}

/**
 * Returns a key for grouping failures. Failures that differ only in the host's own name or address have the same key.
 */
function keyOf({ reason, message, command, exitCode, stderr }: Failure, host: string, task?: TaskStart): string {
  const own = new RegExp(`(?<![\\w.-])${escapeRegExp(host)}(?![\\w-])`, 'g');
  const common = (text: string | undefined): string | undefined =>
    text?.replaceAll(own, '{host}').replaceAll(/\b\d{1,3}(\.\d{1,3}){3}\b/g, '{address}');
  const place = task === undefined ? [] : [task.name, placeText(task.place)];
  return JSON.stringify([...place, reason, common(message), common(command), exitCode, common(stderr)]);
}
