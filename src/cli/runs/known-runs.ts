import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { InterruptedCall, Progress } from '../../engine/journal/progress.ts';
import { writeDiagnostics } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { createRunStore, type RunStore } from '../../runs/run-store.ts';
import { stateDirectory } from '../../runs/state-directory.ts';

/** Opens the journals of the user's runs, for the commands of `hlb runs`. */
export function knownRuns(system: System): RunStore {
  return createRunStore(stateDirectory(system) ?? '/nonexistent');
}

/** Finds a run by its id or the beginning of it; without an id, the latest run. */
export function findRun(store: RunStore, id: string | undefined): Result<string, Diagnostic> {
  const found = store.list().find((one) => id === undefined || one.startsWith(id));
  if (found !== undefined) return ok(found);
  const message = `No run ${id === undefined ? 'is' : `"${id}" is`} known`;
  return err(problem('cli/unknown-run', message, '"hlb runs list" shows the runs that are known'));
}

export function refuse(diagnostic: Diagnostic, { err }: System): number {
  writeDiagnostics([diagnostic], { output: err, format: 'text', color: err.color });
  return exitCodes.badInput;
}

/** Returns the changes without a result, once for all tasks that were sent to a host together. */
export function interruptedChanges({ interrupted }: Progress): readonly InterruptedCall[] {
  return [...new Map(interrupted.map((one) => [JSON.stringify([one.host, one.at, one.changes]), one])).values()];
}
