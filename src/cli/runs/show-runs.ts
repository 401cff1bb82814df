import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { exitCodes } from '../../core/exit-codes.ts';
import type { Progress } from '../../engine/journal/progress.ts';
import { counted } from '../../report/counted.ts';
import { durationText } from '../../report/duration.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { handlersText } from './earlier.ts';
import { findRun, interruptedChanges, knownRuns, refuse } from './known-runs.ts';
import { isAlive } from '../../runs/process.ts';
import type { RunSummary } from '../../runs/run-store.ts';

export function listRuns(json: boolean, system: System): number {
  const store = knownRuns(system);
  const found = store.list().flatMap((id) => store.summary(id) ?? []);
  if (json) {
    system.out.write(
      `${JSON.stringify(found.map((one) => ({ ...one.run, state: stateOf(one), end: one.end ?? null })))}\n`,
    );
    return exitCodes.ok;
  }
  if (found.length === 0) system.out.write('No run has left a journal\n');
  for (const one of found) {
    const { runId, at, by, playbooks } = one.run;
    const names = playbooks.map((path) => basename(path)).join(' ');
    system.out.write(`${runId}  ${timeText(at)}  ${stateOf(one).padEnd(11)}  ${by.user.padEnd(8)}  ${names}\n`);
  }
  return exitCodes.ok;
}

export function showRun(id: string | undefined, json: boolean, system: System): number {
  const store = knownRuns(system);
  const found = findRun(store, id);
  if (!found.ok) return refuse(found.error, system);
  const read = store.read(found.value);
  if (!read.ok)
    return refuse(
      problem(
        'cli/journal-damaged',
        `Run ${found.value}: ${read.error}`,
        '"hlb runs list" shows the runs that are known',
      ),
      system,
    );
  const report = existsSync(store.eventsOf(found.value)) ? `report       hlb runs report ${found.value}\n` : '';
  system.out.write(json ? `${JSON.stringify(withoutSealed(read.value))}\n` : `${textOf(read.value)}${report}`);
  return exitCodes.ok;
}

/** Removes all journals but the latest. Keeps those of runs that have not ended. */
export function pruneRuns(keep: number, system: System): number {
  const store = knownRuns(system);
  const old = store.list().slice(keep);
  const removed = old.filter((id) => {
    const found = store.summary(id);
    return found === undefined || stateOf(found) !== 'running';
  });
  for (const id of removed.toReversed()) store.remove(id);
  system.out.write(`Removed ${counted(removed.length, 'journal')}\n`);
  return exitCodes.ok;
}

function stateOf({ run, end }: RunSummary): 'running' | 'interrupted' | 'failed' | 'unreachable' | 'refused' | 'ok' {
  if (end === undefined) return isAlive(run.by) === true ? 'running' : 'interrupted';
  if (end.exitCode === exitCodes.interrupted) return 'interrupted';
  if (end.exitCode === exitCodes.unreachable) return 'unreachable';
  if (end.exitCode === exitCodes.refused) return 'refused';
  return end.exitCode === exitCodes.ok ? 'ok' : 'failed';
}

function textOf(progress: Progress): string {
  const { run, end, results, pending, batch, lastAt } = progress;
  const changed = results.filter(({ outcome }) => outcome === 'changed');
  const hosts = new Set(changed.map(({ host }) => host));
  const lines = [
    `run          ${run.runId}`,
    `state        ${stateOf(progress)}`,
    `started      ${timeText(run.at)} by ${run.by.user} on ${run.by.host}, ${durationText(lastAt - run.at)} long`,
    `playbooks    ${run.playbooks.join(' ')}`,
    `inventory    ${run.inventory.join(' ')}`,
    ...(run.resumes === undefined ? [] : [`continues    ${run.resumes}`]),
    `changed      ${counted(changed.length, 'time')} on ${counted(hosts.size, 'host')}`,
    ...(batch === undefined ? [] : [`batch        ${batch.index} of ${batch.total}: ${batch.hosts.join(', ')}`]),
    ...(end === undefined ? [] : [...named('failed', end.failed), ...named('unreachable', end.unreachable)]),
    ...(pending.length === 0 ? [] : [`not run      ${handlersText(pending)}`]),
    ...interruptedChanges(progress).map(({ host, changes }) => `interrupted  ${host}: ${changes.join('; ')}`),
  ];
  return `${lines.join('\n')}\n`;
}

function named(label: string, hosts: readonly string[]): readonly string[] {
  return hosts.length === 0 ? [] : [`${label.padEnd(13)}${hosts.join(', ')}`];
}

function withoutSealed(progress: Progress): object {
  const shown = progress.results.map(({ at, host, task, outcome }) => ({ at, host, task, outcome }));
  return { ...progress, results: shown };
}

/** Formats a time in the time zone of the machine. */
function timeText(at: number): string {
  return new Date(at).toLocaleString('sv-SE');
}
