import { existsSync, writeFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { InterruptedCall, Progress } from '../../engine/journal/progress.ts';
import { counted } from '../../report/counted.ts';
import { durationText } from '../../report/duration.ts';
import { createPage, type OpenRun, type Page } from '../../report/html/page.ts';
import { readEvents } from '../../engine/runs/read-events.ts';
import { createRunStore, type RunStore, type RunSummary, stateDirectory } from '../../engine/runs/run-store.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { handlersText } from './earlier.ts';
import { isAlive } from '../../engine/runs/process.ts';

/** Opens the journals of the user's runs, for the commands of `hlb runs`. */
function knownRuns(system: System): RunStore {
  return createRunStore(stateDirectory(system) ?? '/nonexistent');
}

const seeList = '"hlb runs list" shows the runs that are known';

/** Finds a run by its id or the beginning of it; without an id, the latest run. */
function findRun(store: RunStore, id: string | undefined): Result<string, Diagnostic> {
  const found = store.list().find((one) => id === undefined || one.startsWith(id));
  if (found !== undefined) return ok(found);
  const message = `No run ${id === undefined ? 'is' : `"${id}" is`} known`;
  return err(problem('cli/unknown-run', message, seeList));
}

/** Returns the changes without a result, once for all tasks that were sent to a host together. */
function interruptedChanges({ interrupted }: Progress): readonly InterruptedCall[] {
  return [...new Map(interrupted.map((one) => [JSON.stringify([one.host, one.at, one.changes]), one])).values()];
}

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
  if (!found.ok) return refuse([found.error], system);
  const read = store.read(found.value);
  if (!read.ok) return refuse([problem('cli/journal-damaged', `Run ${found.value}: ${read.error}`, seeList)], system);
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
  const changed = results.filter(({ outcome, partial }) => outcome === 'changed' || partial === true);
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
  const shown = progress.results.map(({ at, host, task, outcome, partial }) => ({ at, host, task, outcome, partial }));
  return { ...progress, results: shown };
}

/** Formats a time in the time zone of the machine. */
function timeText(at: number): string {
  return new Date(at).toLocaleString('sv-SE');
}

/** Runs `hlb runs report`: writes the page that `hlb play --report` writes, from the events that a run has left. */
export async function reportRun(id: string | undefined, output: string | undefined, system: System): Promise<number> {
  const store = knownRuns(system);
  const found = findRun(store, id);
  if (!found.ok) return refuse([found.error], system);
  const runId = found.value;
  const events = await readEvents(store.eventsOf(runId));
  if (events.length === 0) {
    const help = `"hlb runs show ${runId}" says what it changed`;
    return refuse([problem('cli/no-events', `Run ${runId} has left no events to make a report of`, help)], system);
  }
  const page = createPage();
  for (const event of events) page.emit(event);
  const text = page.html(events.at(-1)?.type === 'run-end' ? undefined : endOf(store, runId, page));
  if (output === '-') {
    system.out.write(text);
    return exitCodes.ok;
  }
  const path = output ?? `run-${runId}.html`;
  try {
    writeFileSync(resolve(system.cwd, path), text);
  } catch (error) {
    const why = messageOf(error);
    return refuse([problem('cli/unwritable-file', `"${path}" cannot be written: ${why}`)], system);
  }
  system.out.write(`Wrote ${path}\n`);
  return exitCodes.ok;
}

/**
 * Reads the end of a run from the journal if its event log is incomplete. If the run has ended, and only its last events
 * are lost, adds the end to the page. Otherwise returns the state of the run.
 */
function endOf(store: RunStore, runId: string, page: Page): OpenRun | undefined {
  const read = store.read(runId);
  if (!read.ok) return undefined;
  const { run, end } = read.value;
  if (end === undefined) return { isRunning: isAlive(run.by) === true, interrupted: interruptedChanges(read.value) };
  const { at, exitCode } = end;
  const message = 'The last events of this run are lost. Tasks and failures may be missing here';
  page.emit({ type: 'warning', severity: 'error', at, message });
  page.emit({ type: 'run-end', at, durationMs: at - run.at, hosts: {}, exitCode });
  return undefined;
}
