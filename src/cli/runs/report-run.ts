import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { exitCodes } from '../../core/exit-codes.ts';
import { messageOf } from '../../core/result.ts';
import { createPage, type OpenRun, type Page } from '../../report/html/page.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { findRun, interruptedChanges, knownRuns, refuse } from './known-runs.ts';
import { isAlive } from '../../runs/process.ts';
import { readEvents } from '../../runs/read-events.ts';
import type { RunStore } from '../../runs/run-store.ts';

/** Runs `hlb runs report`: writes the page that `hlb play --report` writes, from the events that a run has left. */
export async function reportRun(id: string | undefined, output: string | undefined, system: System): Promise<number> {
  const store = knownRuns(system);
  const found = findRun(store, id);
  if (!found.ok) return refuse(found.error, system);
  const runId = found.value;
  const events = await readEvents(store.eventsOf(runId));
  if (events.length === 0) {
    const help = `"hlb runs show ${runId}" says what it changed`;
    return refuse(problem('cli/no-events', `Run ${runId} has left no events to make a report of`, help), system);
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
    return refuse(problem('cli/unwritable-file', `"${path}" cannot be written: ${why}`), system);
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
