import { existsSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import type { Progress } from '../../engine/journal/progress.ts';
import { counted } from '../../report/counted.ts';
import { createPage, type OpenRun, type Page } from '../../report/html/page.ts';
import { readEvents } from '../../engine/runs/read-events.ts';
import { createRunStore, type RunStore, stateDirectory } from '../../engine/runs/run-store.ts';
import { refuse } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { clusterHistory, type RunsOptions } from './read-history.ts';
import { entryOfJournal, interruptedChanges, listText, showText, stateInCluster, stateOf } from './run-text.ts';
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

export async function listRuns(options: RunsOptions, system: System): Promise<number> {
  const store = knownRuns(system);
  const local = store.list().flatMap((id) => {
    const summary = store.summary(id);
    if (summary === undefined) return [];
    const entry = store.entry(id) ?? entryOfJournal(summary);
    return [{ entry, state: stateOf(summary), journal: { ...summary.run, end: summary.end ?? null } }];
  });
  const history = await clusterHistory(options, system);
  const others = history.entries
    .filter(({ runId }) => !local.some(({ entry }) => entry.runId === runId))
    .map((entry) => ({ entry, state: stateInCluster(entry, history.running.has(entry.runId)), journal: {} }));
  const all = [...local, ...others].sort((one, other) => (one.entry.runId < other.entry.runId ? 1 : -1));
  if (history.exitCode !== exitCodes.ok) {
    if (all.length === 0) return history.exitCode;
    system.err.write('warning: Only the runs of this user on this machine are listed\n');
  }
  if (options.json === true)
    print([JSON.stringify(all.map(({ entry, state, journal }) => ({ ...entry, ...journal, state })))], system);
  else print(all.length === 0 ? ['No run has left a journal'] : listText(all), system);
  return exitCodes.ok;
}

const print = (lines: readonly string[], { out }: System): void => out.write(`${lines.join('\n')}\n`);

/** Asks the cluster only for a run that this machine does not know. */
export async function showRun(id: string | undefined, options: RunsOptions, system: System): Promise<number> {
  const store = knownRuns(system);
  const found = findRun(store, id);
  if (!found.ok) {
    const { entries, running, exitCode } = await clusterHistory(options, system);
    if (exitCode !== exitCodes.ok) return exitCode;
    const entry = entries.find(({ runId }) => runId.startsWith(id ?? ''));
    if (entry === undefined) return refuse([found.error], system);
    const run = { entry, state: stateInCluster(entry, running.has(entry.runId)) };
    print(options.json === true ? [JSON.stringify(run)] : showText(run), system);
    return exitCodes.ok;
  }
  const runId = found.value;
  const read = store.read(runId);
  if (!read.ok) return refuse([problem('cli/journal-damaged', `Run ${runId}: ${read.error}`, seeList)], system);
  const run = { entry: store.entry(runId) ?? entryOfJournal(read.value), state: stateOf(read.value) };
  const report = existsSync(store.eventsOf(runId)) ? [`report       hlb runs report ${runId}`] : [];
  if (options.json === true) print([JSON.stringify({ ...withoutSealed(read.value), ...run })], system);
  else print([...showText(run, read.value), ...report], system);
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

function withoutSealed(progress: Progress): object {
  const shown = progress.results.map(({ at, host, task, outcome, partial }) => ({ at, host, task, outcome, partial }));
  return { ...progress, results: shown };
}

/** Runs `hlb runs report`: writes the page that `hlb play --report` writes, from the events that a run has left. */
export async function reportRun(id: string | undefined, output: string | undefined, system: System): Promise<number> {
  const store = knownRuns(system);
  const found = findRun(store, id);
  if (!found.ok) {
    const help = `Only the machine that made a run has its report. ${seeList}`;
    return refuse([{ ...found.error, help }], system);
  }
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
