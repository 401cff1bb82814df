import type { Change } from '../../host/change.ts';
import type { Facts } from '../../host/facts.ts';
import { assume, isInstallation } from '../../host/assume.ts';
import type { Module } from '../../modules/contract/define.ts';
import type { Task } from '../../project/playbook/tree.ts';

/** Check mode: a change that a task would have made on a host. */
export interface AssumedChange {
  readonly change: Change;
  readonly task: Task;
}

/** Stands for an unknown change: all facts after it are unknown. */
export const anything: Change = { kind: 'run', command: { argv: ['true'] }, env: {}, detach: false };

/** Applies assumed changes to observed facts. `causes` has the task that made a fact unknown, by `keyOf`. */
export function simulate(seen: Facts, assumed: readonly AssumedChange[]) {
  const causes = new Map<string, Task>();
  let facts = seen;
  for (const { change, task } of assumed) {
    const next = assume(facts, change);
    for (const [key, { fact }] of facts) {
      if (fact !== undefined && next.get(key)?.fact === undefined) causes.set(key, task);
    }
    facts = next;
  }
  return { facts, causes };
}

/**
 * Reports whether an earlier task may have brought what a module misses now: it installs packages, or its own changes are
 * unknown.
 */
export function mayBring({ change }: AssumedChange): boolean {
  return change.kind === 'run' && (isInstallation(change) || change.touches === undefined);
}

/** Returns whether a module never changes a host. Its `convergence` then takes no parameters. */
export function onlyReads(module: Module): boolean {
  return module.convergence.length === 0 && module.convergence(undefined) === 'reads';
}
