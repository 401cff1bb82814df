import type { Event, HostResult } from '../../core/events.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { getOrAdd } from '../../core/memo.ts';
import type { HistoryEntry } from '../../engine/runs/history-entry.ts';
import { counted, inOrder, someNames } from '../../report/counted.ts';
import { createFailures, type FailureGroup } from '../../report/failures.ts';

type Gathered = Pick<HistoryEntry, 'plan' | 'changed' | 'changes' | 'errors'>;

/** Collects from the events of a run what its entry in the history tells. */
export interface EntryGatherer {
  readonly emit: (event: Event) => void;
  readonly gathered: () => Gathered;
}

/** In characters. */
const most = { line: 300, plan: 8000, changes: 24_000, errors: 4000 };
const changesPerTask = 4;

/**
 * Limits lines to a number of characters. They are redacted first, since a secret may have become known after its event,
 * and half a secret would not be recognized.
 */
export function bounded(lines: readonly string[], characters: number, redact: (text: string) => string): string[] {
  const kept: string[] = [];
  let left = characters;
  for (const line of lines) {
    const whole = redact(line).replaceAll(/\n\s*/g, ' ');
    const text = whole.length > most.line ? `${whole.slice(0, most.line)}...` : whole;
    left -= text.length + 1;
    if (left < 0) return [...kept, `and ${counted(lines.length - kept.length, 'more line')}`];
    kept.push(text);
  }
  return kept;
}

/** Counts as the last line of the run does. */
const isChange = ({ outcome, partial, ignored, result }: HostResult): boolean =>
  outcome === 'changed' || partial === true || (outcome === 'failed' && ignored && result['changed'] === true);

function errorLines({ task, hosts, failure: { message, stderr = '' } }: FailureGroup): readonly string[] {
  const last = stderr.trim().split('\n').at(-1) ?? '';
  const where = [someNames(inOrder(hosts), 6), task?.name ?? []].flat().join(': ');
  return [where, `  ${message}`, ...(message.includes(last) ? [] : [`  ${last}`])];
}

export function createEntryGatherer(redact: (text: string) => string): EntryGatherer {
  const failures = createFailures();
  const names = new Map<string, string>();
  /** The changes that have no result yet, by task and host. */
  const sent = new Map<string, string[]>();
  /** By the name of the task, so that the batches of a rollout share a line. */
  const tasks = new Map<string, { readonly hosts: Set<string>; readonly changes: Set<string> }>();
  const hosts = new Set<string>();
  const plan: string[] = [];
  const stops: string[] = [];
  let refusal: readonly string[] = [];
  let count = 0;

  function note(result: HostResult): void {
    const key = `${result.taskId} ${result.host}`;
    const changes = sent.get(key) ?? [];
    sent.delete(key);
    if (!isChange(result)) return;
    count += 1;
    hosts.add(result.host);
    const name = `${names.get(result.taskId) ?? ''}${result.partial === true ? ' (failed midway)' : ''}`;
    const task = getOrAdd(tasks, name, () => ({ hosts: new Set<string>(), changes: new Set<string>() }));
    task.hosts.add(result.host);
    for (const change of changes) task.changes.add(change);
  }

  const changeLines = (): readonly string[] =>
    [...tasks].flatMap(([name, task]) => {
      const more = task.changes.size - changesPerTask;
      const changes = [...[...task.changes].slice(0, changesPerTask), ...(more > 0 ? [`and ${more} more`] : [])];
      return [`${someNames(inOrder(task.hosts), 6)}: ${name}`, ...changes.map((change) => `  ${change}`)];
    });

  return {
    emit: (event) => {
      failures.emit(event);
      if (event.type === 'task-start') names.set(event.taskId, event.name);
      else if (event.type === 'host-result') note(event);
      else if (event.type === 'operation-plan') plan.push(...event.report.flatMap((text) => text.split('\n')));
      else if (event.type === 'warning' && event.severity === 'error') stops.push(event.message);
      else if (event.type === 'guard-verdict')
        refusal = event.verdict === 'refuse' ? [`guard ${event.guard}: ${event.message}`] : [];
      else if (event.type === 'intent' && event.quiet !== true)
        for (const change of event.changes) addTo(sent, `${event.taskId} ${event.host}`, change);
    },
    gathered: () => ({
      plan: bounded(plan, most.plan, redact),
      changed: { count, hosts: hosts.size },
      changes: bounded(changeLines(), most.changes, redact),
      errors: bounded([...failures.groups().flatMap(errorLines), ...refusal, ...stops], most.errors, redact),
    }),
  };
}
