import type { BatchStart, Event, GuardVerdict, OperationPlan, TaskStart } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { placeText } from '../core/source.ts';
import { counted, inOrder, someNames } from './counted.ts';
import { elapsedText } from './duration.ts';
import type { FailureGroup } from './failures.ts';
import { failureText } from './failure-text.ts';
import { outcomeLooks, shownOutcome } from './outcomes.ts';
import { printable, printableLines } from '../core/printable.ts';
import { wrapped } from '../core/wrapped.ts';
import { rowDetails, rowText, taskName } from './row-text.ts';
import { createTaskRows, type TaskRow } from './task-rows.ts';
import { warningText } from './warning-text.ts';

/**
 * The maximum number of different failures per task to print in full. Of further failures, only the first line is
 * printed.
 */
const wholeFailures = 3;

/**
 * Turns events into a log with one line per task. Writes failures immediately and the rest when the task is finished.
 */
export interface FoldedLog {
  /** Returns the lines for an event. `failures` are the failure groups that begin with this event. */
  readonly lines: (event: Event, failures: readonly FailureGroup[]) => readonly string[];
  /** The failures that were printed in full. */
  readonly printed: ReadonlySet<FailureGroup>;
  /** Returns the tasks that have not finished. */
  readonly running: () => readonly TaskRow[];
}

export function createFoldedLog(paint: Paint): FoldedLog {
  const rows = createTaskRows();
  const tasks = new Map<string, TaskStart>();
  const shownFailures = new Map<string, number>();
  const printed = new Set<FailureGroup>();
  const waits = new Map<string, string>();
  const verdicts = new Map<string, string>();
  const retried = new Set<string>();

  function failureLines(group: FailureGroup): readonly string[] {
    const taskId = group.task?.taskId ?? '';
    const count = shownFailures.get(taskId) ?? 0;
    shownFailures.set(taskId, count + 1);
    if (count >= wholeFailures) return shortFailure(group, paint);
    printed.add(group);
    return failureGroupText(group, paint);
  }

  function ownLines(event: Event): readonly string[] {
    if (event.type === 'task-start') tasks.set(event.taskId, event);
    if (event.type === 'host-retry' && !retried.has(event.taskId)) {
      retried.add(event.taskId);
      const task = tasks.get(event.taskId);
      const name = task === undefined ? '' : `${taskName(task)}  `;
      return wrapped(paint('dim', `↻ ${name}retries on ${event.host}: ${printable(event.message)}`), '  ', paint);
    }
    if (event.type === 'host-wait') {
      if (waits.get(event.host) === event.message) return [];
      waits.set(event.host, event.message);
    }
    if (event.type === 'guard-verdict') {
      if (verdicts.get(event.guard) === event.message) return [];
      verdicts.set(event.guard, event.message);
    }
    return runLines(event, paint);
  }

  return {
    lines: (event, failures) => {
      const before = failures.flatMap(failureLines);
      const over = rows
        .emit(event)
        .flatMap((row) => [
          ...(isSaid(row) ? [] : wrapped(rowText(row, paint), '  ', paint)),
          ...rowDetails(row, paint),
        ]);
      return [...before, ...over, ...ownLines(event)];
    },
    printed,
    running: rows.running,
  };
}

/** Returns whether the failure printed above already contains everything in the row. */
function isSaid({ results: [first, ...others] }: TaskRow): boolean {
  if (first === undefined || others.length > 0) return false;
  const shown = shownOutcome(first);
  return shown === 'failed' || shown === 'unreachable';
}

/** Formats the events that belong to no task, which look the same at every verbosity. */
export function runLines(event: Event, paint: Paint): readonly string[] {
  if (event.type === 'run-start' && event.check) return ['Check mode: nothing is changed'];
  if (event.type === 'play-start') {
    const { name, hosts, place } = event;
    const who = hosts.length === 1 ? (hosts[0] ?? '') : counted(hosts.length, 'host');
    return ['', `${paint('bold', `PLAY [${printable(name)}]`)}  ${paint('dim', `${who}  ${placeText(place)}`)}`];
  }
  if (event.type === 'play-skipped') {
    const why = event.reason === 'no-hosts-matched' ? 'no hosts matched' : 'no hosts are left';
    return ['', paint('bold', `PLAY [${printable(event.name)}]`), `skipping: ${why}`];
  }
  if (event.type === 'batch-start') return ['', ...wrapped(batchHeading(event, paint), '  ', paint)];
  if (event.type === 'host-wait') {
    const text = `waiting: [${event.host}] ${printable(event.message)}, ${elapsedText(event.seconds)}`;
    return wrapped(paint('dim', text), '  ', paint);
  }
  if (event.type === 'guard-verdict') return verdictText(event, paint);
  if (event.type === 'rollout-pause') return wrapped(paint('yellow', printable(event.message)), '  ', paint);
  if (event.type === 'operation-plan') return planLines(event, paint);
  return event.type === 'warning' ? warningText(event, paint) : [];
}

export const planLines = ({ report }: OperationPlan, paint: Paint): readonly string[] =>
  report.flatMap(printableLines).flatMap((line) => wrapped(line, '  ', paint));

export function batchHeading({ index, total, hosts, note }: BatchStart, paint: Paint): string {
  const why = note === undefined ? '' : ` (${printable(note)})`;
  return paint('bold', `BATCH ${index} of ${total}: ${someNames(hosts, 8)}${why}`);
}

export function verdictText({ guard, verdict, message }: GuardVerdict, paint: Paint): readonly string[] {
  const style = { pass: 'green', wait: 'yellow', refuse: 'red' } as const;
  return wrapped(paint(style[verdict], `guard ${guard}: ${verdict}: ${printable(message)}`), '  ', paint);
}

/** Formats a failure with its task, hosts, playbook line, command and last output. */
export function failureGroupText({ task, failure, item, hosts }: FailureGroup, paint: Paint): readonly string[] {
  const { symbol, style } = outcomeLooks.failed;
  const name = task === undefined ? '' : `${taskName(task)}  `;
  const who = hosts.length === 1 ? hosts[0] : `the same on ${hosts.length} hosts: ${someNames(inOrder(hosts), 6)}`;
  const label = item === undefined ? '' : ` (item=${printable(item)})`;
  return [`${paint(style, symbol)} ${name}${paint(style, `${who}${label}`)}`, ...failureText(failure, paint)];
}

export function shortFailure({ task, failure, hosts }: FailureGroup, paint: Paint): readonly string[] {
  const { symbol, style } = outcomeLooks.failed;
  const name = task === undefined ? '' : `${taskName(task)}  `;
  const [message = ''] = printable(failure.message).split('\n');
  const who = paint(style, someNames(inOrder(hosts), 3));
  return wrapped(`${paint(style, symbol)} ${name}${who}  ${message}`, '  ', paint);
}
