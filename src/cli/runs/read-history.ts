import { clusterGroups } from '../../cluster/model/settings/topology.ts';
import { waitAtMost } from '../../core/clock.ts';
import { hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { printableLine } from '../../core/printable.ts';
import { type HistoryEntry, newestOf } from '../../engine/runs/history-entry.ts';
import { hostsOf } from '../../project/inventory/relations.ts';
import type { System } from '../../system/system.ts';
import { inventorySources, loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { ReachOptions } from '../reach-options.ts';
import { describedHosts, describingPlay } from '../read-only/described-hosts.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { problem } from '../problem.ts';
import { readHistory, type StoredHistory } from './cluster-history.ts';

export interface RunsOptions extends InputOptions, OutputOptions, ReachOptions {
  readonly local?: true;
  readonly json?: true;
}

export interface ClusterHistory {
  /** The latest first. */
  readonly entries: readonly HistoryEntry[];
  /** The ids of the runs that are still connected to a control plane. */
  readonly running: ReadonlySet<string>;
  /** Not 0 if the history could not be read. The reason is on stderr then. */
  readonly exitCode: number;
}

/** Reads the history from all control planes that answer. It is empty if the project has no cluster. */
export async function clusterHistory(options: RunsOptions, system: System): Promise<ClusterHistory> {
  const read: StoredHistory[] = [];
  const exitCode = await readInto(read, options, system);
  const states = read.flatMap((one) => [...one.states]);
  const running = new Set(states.flatMap(([runId, state]) => (state === 'connected' ? [runId] : [])));
  return { entries: newestOf(read.flatMap((one) => one.entries)), running, exitCode };
}

async function readInto(read: StoredHistory[], options: RunsOptions, system: System): Promise<number> {
  if (options.local === true || inventorySources(options, system).length === 0) return exitCodes.ok;
  const loaded = await loadInput([], options, system);
  const { controlPlane } = clusterGroups;
  if (!hasErrors(loaded.diagnostics) && hostsOf(loaded.inventory, controlPlane).length === 0) return exitCodes.ok;
  const input = withOwnPlay(loaded, 'hlb runs', describingPlay(controlPlane));
  return readOnlyRun({ input, options, system }, async ({ run, signal, refuse }) => {
    const [play] = input.playbooks.flatMap((playbook) => playbook.plays);
    if (play === undefined) throw new Error('The play of hlb runs was not read');
    const hosts = await describedHosts(run, play);
    if (!hosts.ok) return refuse([problem('cli/nothing-to-ask', hosts.error)]);
    const problems = new Map(hosts.value.map(({ node }) => [node.name, 'it did not answer in time']));
    const reading = hosts.value.map(async ({ node: { name }, shell }) => {
      const found = await readHistory({ name, shell, signal });
      if (!found.ok) return void problems.set(name, found.error);
      problems.delete(name);
      read.push(found.value);
    });
    await waitAtMost(system.clock, 3 * options.timeout * 1000, Promise.all(reading));
    for (const [name, why] of problems)
      system.err.write(`warning: Cannot read the history on ${name}: ${printableLine(input.redactor.text(why))}\n`);
    return read.length > 0 ? exitCodes.ok : exitCodes.unreachable;
  });
}
