import { basename } from 'node:path';
import { exitCodes } from '../../core/exit-codes.ts';
import { printableLine } from '../../core/printable.ts';
import { tableLines } from '../../core/table-lines.ts';
import type { InterruptedCall, Progress } from '../../engine/journal/progress.ts';
import type { HistoryEntry } from '../../engine/runs/history-entry.ts';
import { isAlive } from '../../engine/runs/process.ts';
import type { RunSummary } from '../../engine/runs/run-store.ts';
import { counted } from '../../report/counted.ts';
import { durationText } from '../../report/duration.ts';
import { handlersText } from './earlier.ts';

export type RunState =
  | 'running'
  | 'interrupted'
  | 'powered off'
  | 'failed'
  | 'unreachable'
  | 'refused'
  | 'paused'
  | 'ok';

/** A run of this controller or of another one. */
export interface KnownRun {
  readonly entry: HistoryEntry;
  readonly state: RunState;
}

function stateAfter(exitCode: number): RunState {
  if (exitCode === exitCodes.interrupted) return 'interrupted';
  if (exitCode === exitCodes.unreachable) return 'unreachable';
  if (exitCode === exitCodes.refused) return 'refused';
  if (exitCode === exitCodes.pending) return 'paused';
  return exitCode === exitCodes.ok ? 'ok' : 'failed';
}

export function stateOf({ run, end }: RunSummary): RunState {
  if (end !== undefined) return stateAfter(end.exitCode);
  return isAlive(run.by) === true ? 'running' : 'interrupted';
}

export function stateInCluster({ exitCode, powersOff }: HistoryEntry, isConnected: boolean): RunState {
  if (exitCode !== undefined) return stateAfter(exitCode);
  if (isConnected) return 'running';
  return powersOff === true ? 'powered off' : 'interrupted';
}

/** Stands in for the entry of a run that was killed before its first change, or that an earlier hlb has made. */
export function entryOfJournal({ run, end, results = [], lastAt }: RunSummary & Partial<Progress>): HistoryEntry {
  const changed = results.filter(({ outcome, partial }) => outcome === 'changed' || partial === true);
  return {
    version: 1,
    runId: run.runId,
    at: run.at,
    lastAt: lastAt ?? run.at,
    by: { user: run.by.user, host: run.by.host },
    command: run.playbooks.map((path) => basename(path)).join(' '),
    changed: { count: changed.length, hosts: new Set(changed.map(({ host }) => host)).size },
    allowances: [],
    plan: [],
    changes: [],
    errors: [],
    began: [],
    exitCode: end?.exitCode,
  };
}

/** Returns the changes without a result, once for all tasks that were sent to a host together. */
export function interruptedChanges({ interrupted }: Progress): readonly InterruptedCall[] {
  return [...new Map(interrupted.map((one) => [JSON.stringify([one.host, one.at, one.changes]), one])).values()];
}

/** Formats a time in the time zone of the machine. */
const timeText = (at: number): string => new Date(at).toLocaleString('sv-SE');

const userText = ({ by, actor }: HistoryEntry): string =>
  actor === undefined || actor === by.user ? by.user : `${actor} as ${by.user}`;

export function listText(runs: readonly KnownRun[]): readonly string[] {
  const rows = runs.map(({ entry, state }) => [
    entry.runId,
    timeText(entry.at),
    state,
    `${userText(entry)}@${entry.by.host}`,
    entry.cluster ?? '-',
    entry.git === undefined ? '-' : `${entry.git.commit.slice(0, 8)}${entry.git.isDirty ? '-dirty' : ''}`,
    entry.command,
  ]);
  const header = ['run', 'started', 'state', 'by', 'cluster', 'commit', 'command'];
  return tableLines([header, ...rows.map((row) => row.map(printableLine))]);
}

/** The label is on the first line only. */
const labeled = (label: string, lines: string | readonly string[] | undefined): readonly string[] =>
  [lines ?? []].flat().map((line, index) => `${(index === 0 ? label : '').padEnd(13)}${printableLine(line)}`);

function gitText({ commit, branch, isDirty }: NonNullable<HistoryEntry['git']>): string {
  return `${commit}${branch === undefined ? '' : ` on ${branch}`}${isDirty ? ', with uncommitted changes' : ''}`;
}

/** `progress` is absent for the run of another controller. */
export function showText({ entry, state }: KnownRun, progress?: Progress): readonly string[] {
  const { at, by, changed, git } = entry;
  const duration = durationText(Math.max(0, (progress ?? entry).lastAt - at));
  return [
    ...labeled('run', entry.runId),
    ...labeled('state', state),
    ...labeled('started', `${timeText(at)} by ${userText(entry)} on ${by.host}, ${duration} long`),
    ...labeled('command', entry.command),
    ...labeled('cluster', entry.cluster),
    ...labeled('inventory', progress?.run.inventory),
    ...labeled('commit', git && gitText(git)),
    ...labeled('allowed', entry.allowances),
    ...labeled('continues', progress?.run.resumes),
    ...labeled('plan', entry.plan),
    ...labeled('changed', [`${counted(changed.count, 'time')} on ${counted(changed.hosts, 'host')}`, ...entry.changes]),
    ...labeled('errors', entry.errors),
    ...(progress === undefined ? labeled('last began', entry.began) : journalLines(progress)),
  ];
}

function journalLines(progress: Progress): readonly string[] {
  const { end, pending, batch } = progress;
  return [
    ...labeled('batch', batch && `${batch.index} of ${batch.total}: ${batch.hosts.join(', ')}`),
    ...labeled('failed', end?.failed.join(', ') || undefined),
    ...labeled('unreachable', end?.unreachable.join(', ') || undefined),
    ...labeled('not run', pending.length === 0 ? undefined : handlersText(pending)),
    ...interruptedChanges(progress).flatMap(({ host, changes }) =>
      labeled('interrupted', `${host}: ${changes.join('; ')}`),
    ),
  ];
}
