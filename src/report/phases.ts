import type { BatchStart, Event, PlayStart } from '../core/events.ts';
import { exitCodes } from '../core/exit-codes.ts';
import type { Paint } from '../core/paint.ts';
import { placeText } from '../core/source.ts';
import { counted, inOrder, someNames } from './counted.ts';
import { printable } from '../core/printable.ts';
import { wrapped } from '../core/wrapped.ts';
import { durationText, elapsedText } from './duration.ts';
import { failureText } from './failure-text.ts';
import { createFailures, type FailureGroup } from './failures.ts';
import { planLines, runLines, verdictText } from './folded-log.ts';
import type { Log, LogOptions } from './log.ts';
import { createRecap, type Recap } from './recap.ts';
import { marginText, probeText } from './recap-text.ts';
import { rowDetails } from './row-text.ts';
import { createTaskRows, type TaskRow } from './task-rows.ts';
import { warningText } from './warning-text.ts';

/** The report of a shipped playbook: a line for each phase and each batch that does something, and no tasks. */
export interface PhaseLog extends Log {
  /** Says what the run is doing, such as `cp2, 2 of 3: Wait for etcd, 12 s`. `now` is in milliseconds since the epoch. */
  readonly progress: (now: number) => string;
}

const withoutRole = (name: string): string => printable(name.replace(/^\w+ : /, ''));
const batchName = ({ hosts, index, total }: BatchStart): string => `${someNames(hosts, 4)}, ${index} of ${total}`;
const heading = ({ phase = 1, phases = 1, name }: PlayStart): string => `[${phase}/${phases}] ${printable(name)}`;

export function createPhaseLog({ paint, command }: Omit<LogOptions, 'verbosity'>): PhaseLog {
  const [rows, recap, failures] = [createTaskRows(), createRecap(), createFailures()];
  const warned = new Set<string>();
  let isCheck = false;
  let batch: (BatchStart & { changes: number }) | undefined;
  let doing = { text: 'Survey the cluster', since: 0 };
  /** The phase that runs, until it has done something. */
  let unannounced: PlayStart | undefined;

  function announce(): readonly string[] {
    const phase = unannounced;
    unannounced = undefined;
    return phase === undefined ? [] : [paint('bold', heading(phase))];
  }

  function endBatch(at: number): readonly string[] {
    const ended = batch;
    batch = undefined;
    if (ended === undefined || ended.changes === 0 || isCheck || failures.groups().length > 0) return [];
    const figures = `${counted(ended.changes, 'change')}, ${durationText(at - ended.at)}`;
    return [`  ${paint('green', '✔')} ${batchName(ended)}: ${figures}`];
  }

  function rowLines(row: TaskRow): readonly string[] {
    // The playbook reports the failures that it handles in its own words.
    const results = row.results.filter(({ outcome, failure }) => outcome !== 'skipped' && failure === undefined);
    const changed = inOrder(
      results.flatMap(({ outcome, host }) => (['changed', 'unknown'].includes(outcome) ? host : [])),
    );
    if (batch !== undefined) batch.changes += changed.length;
    const planned = isCheck && changed.length > 0 ? [`  ${someNames(changed, 4)}: ${withoutRole(row.task.name)}`] : [];
    const details = rowDetails({ ...row, results }, paint);
    const isProse = results.every(({ diffs }) => diffs.length === 0);
    return [...planned, ...(isProse ? details.flatMap((line) => wrapped(line, '    ', paint)) : details)];
  }

  function ownLines(event: Event): readonly string[] {
    const begin = (text: string, since = event.at): readonly string[] => {
      doing = { text, since };
      return [];
    };
    if (event.type === 'run-start') {
      isCheck = event.check;
      return [...begin(doing.text), ...(isCheck ? ['Dry run: nothing is changed'] : [])];
    }
    if (event.type === 'play-start') {
      unannounced = event;
      return endBatch(event.at);
    }
    if (event.type === 'operation-plan') return [...endBatch(event.at), ...planLines(event, paint)];
    if (event.type === 'batch-start') {
      const ended = endBatch(event.at);
      batch = { ...event, changes: 0 };
      return ended;
    }
    if (event.type === 'rollout-pause') return [...endBatch(event.at), ...begin('Paused'), ...runLines(event, paint)];
    if (event.type === 'task-start') return begin(withoutRole(event.name));
    if (event.type === 'host-result' && rows.running().length === 0) return begin('Check the cluster');
    if (event.type === 'host-wait') return begin(printable(event.message), event.at - event.seconds * 1000);
    if (event.type === 'guard-verdict' && event.verdict === 'wait')
      return begin(`waiting: ${printable(event.message)}`);
    if (event.type === 'warning' && !warned.has(event.message)) {
      warned.add(event.message);
      const { place: _, ...warning } = event;
      return warningText(warning, paint);
    }
    if (event.type !== 'run-end') return [];
    const last = event.exitCode === exitCodes.ok ? endBatch(event.at) : [];
    return [...last, ...endingOf(recap.recap(event), failures.groups(), { paint, command })];
  }

  return {
    lines: (event) => {
      recap.emit(event);
      const hasFailed = failures.emit(event).length > 0;
      const hasChanged = event.type === 'host-result' && (event.outcome === 'changed' || event.partial === true);
      const details = rows.emit(event).flatMap(rowLines);
      return [...(hasFailed || hasChanged || details.length > 0 ? announce() : []), ...details, ...ownLines(event)];
    },
    running: rows.running,
    progress: (now) =>
      `${batch === undefined ? '' : `${batchName(batch)}: `}${doing.text}, ${elapsedText(Math.floor((now - doing.since) / 1000))}`,
  };
}

function causeLines({ task, failure: { at, ...failure }, hosts }: FailureGroup, paint: Paint): readonly string[] {
  const [first = '', ...rest] = failureText({ ...failure, message: `error: ${failure.message}` }, paint);
  const place = at === undefined ? '' : ` (${placeText(at).replace(/^.*\/playbooks\//, '')})`;
  const where = `  On ${someNames(inOrder(hosts), 6)}, in the step "${withoutRole(task?.name ?? '')}"${place}`;
  return [first.trimStart(), ...rest, ...wrapped(paint('dim', where), '  ', paint)];
}

const shownFailures = 5;

function endingOf(recap: Recap, failures: readonly FailureGroup[], options: Omit<LogOptions, 'verbosity'>) {
  const { paint } = options;
  // The gate has given its reason.
  const isSilent = failures.length + recap.refusals.length + recap.changed + recap.partialChanges === 0;
  if (recap.exitCode === exitCodes.refused && isSilent) return [];
  const more = failures.length - shownFailures;
  return [
    '',
    ...failures.slice(0, shownFailures).flatMap((group) => [...causeLines(group, paint), '']),
    ...(more > 0 ? [`"hlb runs report" has ${counted(more, 'more failure')}.`] : []),
    ...recap.refusals.flatMap((one) => verdictText(one, paint)),
    ...marginText(recap),
    ...probeText(recap, paint),
    ...verdictOf(recap, options).flatMap((line) => wrapped(line, '  ', paint)),
  ];
}

function verdictOf(recap: Recap, { paint, command }: Omit<LogOptions, 'verbosity'>) {
  const { exitCode, partialChanges, check, durationMs, remaining } = recap;
  const changed = recap.changed + partialChanges;
  const changes = counted(changed, 'change');
  const again = command === undefined ? 'the same command' : `"${command({ remaining })}"`;
  if (exitCode === exitCodes.pending && remaining !== undefined)
    return [paint('yellow', `Paused after ${changes}. To continue, run ${again}.`)];
  if (exitCode === exitCodes.pending && !check)
    return [paint('yellow', `Paused after ${changes}. To continue, run the command again with a new deadline.`)];
  if (exitCode === exitCodes.ok || exitCode === exitCodes.pending) {
    if (check)
      return ['The checks have passed, and nothing was changed. A real run may skip listed steps, or need more.'];
    return [
      paint(
        'green',
        changed === 0 ? 'Up to date: nothing was changed.' : `Done: ${changes} in ${durationText(durationMs)}.`,
      ),
    ];
  }
  if (exitCode === exitCodes.interrupted) return [paint('yellow', `Interrupted. To continue, run ${again}.`)];
  if (check || (changed === 0 && exitCode === exitCodes.refused))
    return [paint('red', 'Refused. Nothing was changed.')];
  const partial =
    partialChanges === 0
      ? ''
      : `, ${changed === partialChanges ? 'which' : `of which ${partialChanges}`} failed midway`;
  return [
    paint('red', `Stopped after ${changes}${partial}.`),
    `Next: "hlb plan" shows what is broken or pending. After you have fixed the cause, ${again} continues.`,
  ];
}
