import { resolve } from 'node:path';
import { addTo } from '../../core/lists-by-key.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { interimsText } from '../../engine/flow/end-interims.ts';
import type { Progress } from '../../engine/journal/progress.ts';
import type { InterimState, PendingHandler, RunRecord } from '../../engine/journal/record.ts';
import type { Playbook } from '../../project/playbook/tree.ts';
import { counted } from '../../report/counted.ts';
import { elapsedText } from '../../report/duration.ts';
import { inventorySources } from '../input/load.ts';
import type { InventoryInput } from '../option-values.ts';
import type { System } from '../../system/system.ts';
import { isAlive } from '../../engine/runs/process.ts';
import type { RunStore, RunSummary } from '../../engine/runs/run-store.ts';

/** The state that previous runs of the same playbooks and inventory left. */
export interface Earlier {
  /** Handlers that were or may have been notified, and that never ran. */
  readonly pending: readonly PendingHandler[];
  /** States of hosts that must not last. This run ends them first. */
  readonly interims: readonly InterimState[];
  /** The hosts that were being changed at the interruption. A detached step may still run there. */
  readonly changing: readonly string[];
  /** Messages for the operator before the run. */
  readonly notices: readonly string[];
  /** The ids of runs that have not ended. A later run must read again what these leave. */
  readonly beside: readonly string[];
}

type Work = Pick<RunRecord, 'playbooks' | 'inventory'>;

export const nothing: Earlier = { pending: [], interims: [], changing: [], notices: [], beside: [] };

function keyOf({ playbooks, inventory }: Work): string {
  return JSON.stringify([playbooks, inventory]);
}

/** Returns the work of a run: its playbooks and inventory, as absolute paths. */
export function workOf(playbooks: readonly Playbook[], options: InventoryInput, system: System): Work {
  const absolute = (path: string): string => resolve(system.cwd, path);
  return {
    playbooks: playbooks.map(({ path }) => absolute(path)),
    inventory: inventorySources(options, system).map(absolute),
  };
}

/** Finds the previous run of the same playbooks with the same inventory. */
export function lastRun(store: RunStore, work: Work): RunSummary | undefined {
  for (const id of store.list()) {
    const found = store.summary(id);
    if (found !== undefined && keyOf(found.run) === keyOf(work)) return found;
  }
  return undefined;
}

/**
 * Reads the state that the last run left, and that of the runs that were active when it began. `resumed` is the state of
 * the last run, if it is already known.
 */
export function earlierOf(store: RunStore, last: RunSummary | undefined, now: number, resumed?: Earlier): Earlier {
  if (last === undefined) return nothing;
  const all = [resumed ?? leftBy(store, last, now, true)];
  for (const one of runsBeside(store, last)) all.push(leftBy(store, one, now, false));
  return {
    pending: all.flatMap(({ pending }) => pending),
    interims: all.flatMap(({ interims }) => interims),
    changing: all.flatMap(({ changing }) => changing),
    notices: all.flatMap(({ notices }) => notices),
    beside: all.flatMap(({ beside }) => beside),
  };
}

/**
 * Takes the ids of old runs, latest first, and returns those that can be removed, oldest first. Remove them in that order:
 * otherwise a later run could find one whose handlers have run since.
 */
export function obsoleteRuns(store: RunStore, ids: readonly string[]): readonly string[] {
  const works = new Map<string, RunSummary[]>();
  const found = ids.flatMap((id) => {
    const summary = store.summary(id);
    return summary === undefined ? [] : { id, summary };
  });
  for (const { summary } of found) addTo(works, keyOf(summary.run), summary);
  const needed = new Set([...works.values()].flatMap((runs) => neededOf(store, runs).map(({ run }) => run.runId)));
  return found.flatMap(({ id, summary }) => (needed.has(summary.run.runId) ? [] : id)).toReversed();
}

/** Returns the runs of one work that may be active, and the last one with those beside it if any of these left something. */
function neededOf(store: RunStore, runs: readonly RunSummary[]): readonly RunSummary[] {
  const active = runs.filter(({ run, end }) => end === undefined && isAlive(run.by) !== false);
  const kept = [...active, ...runs.slice(0, 1).flatMap((last) => [last, ...runsBeside(store, last)])];
  return kept.some(hasLeftSomething) ? kept : [];
}

function hasLeftSomething({ end }: RunSummary): boolean {
  return end === undefined || end.exitCode === exitCodes.interrupted || end.pending.length > 0;
}

/** Finds the runs that were going on when a run began, and those that were going on when they began. */
function runsBeside(store: RunStore, { run }: RunSummary): readonly RunSummary[] {
  const found: RunSummary[] = [];
  const ids = new Set(run.beside);
  // The loop also visits the ids that it adds.
  for (const id of ids) {
    const one = store.summary(id);
    if (one !== undefined) found.push(one);
    for (const other of one?.run.beside ?? []) ids.add(other);
  }
  return found;
}

/** Reads the pending handlers of a run, and creates a notice if it did not finish or left handlers. */
function leftBy(store: RunStore, { run, end }: RunSummary, now: number, isLast: boolean): Earlier {
  if (end !== undefined && end.exitCode !== exitCodes.interrupted) {
    if (end.pending.length === 0) return nothing;
    return {
      ...nothing,
      pending: end.pending,
      notices: [`Notified by an earlier run and never run: ${handlersText(end.pending)}. ${theyRun}`],
    };
  }
  const since = `${elapsedText(Math.max(0, Math.round((now - run.at) / 1000)))} ago`;
  const who = `${run.by.user} on ${run.by.host}`;
  if (end === undefined && isAlive(run.by) === true)
    return {
      ...nothing,
      notices: [`Run ${run.runId} of the same playbooks is still going on: ${who} started it ${since}`],
      beside: [run.runId],
    };
  const read = store.read(run.runId);
  const began = `${isLast ? 'The last' : 'Another'} run of these playbooks did not finish: ${who} started it ${since} (run ${run.runId})`;
  if (!read.ok) return { ...nothing, notices: [`${began}. Its journal cannot be read: ${read.error}`] };
  const { pending, interims } = read.value;
  const changing = changingHosts(read.value);
  const cutText = changing.length === 0 ? '' : `. It was changing ${counted(changing.length, 'host')}`;
  const pendingText = pending.length === 0 ? '' : `. Notified and never run: ${handlersText(pending)}. ${theyRun}`;
  const interimText = interims.length === 0 ? '' : `. It left, and this run ends first: ${interimsText(interims)}`;
  const resumeText = isLast ? '. --resume continues it' : '';
  return {
    ...nothing,
    pending,
    interims,
    changing,
    notices: [`${began}${cutText}${interimText}${pendingText}${resumeText}`],
  };
}

export const changingHosts = ({ interrupted }: Progress): readonly string[] => [
  ...new Set(interrupted.map(({ host }) => host)),
];

const theyRun = 'They run with the handlers of this run';

/** Formats pending handlers: `handler "Restart the service" on w1, w2`. */
export function handlersText(pending: readonly PendingHandler[]): string {
  const hosts = new Map<string, string[]>();
  for (const { name, host } of pending) addTo(hosts, name, host);
  return [...hosts].map(([name, some]) => `handler "${name}" on ${hostsText(some)}`).join('; ');
}

const most = 5;

function hostsText(hosts: readonly string[]): string {
  const shown = hosts.toSorted().slice(0, most).join(', ');
  return hosts.length > most ? `${shown} and ${counted(hosts.length - most, 'more host')}` : shown;
}
