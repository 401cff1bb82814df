import { namedFactsOf } from '../../project/playbook/named-facts.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Uncertainty, HostState } from '../host-state.ts';
import { anything, onlyReads } from './assumptions.ts';
import { declaresNoChange } from './plan.ts';

/** Marks the variables and facts of a host that are unknown after a task whose outcome is unknown. */
export function markUncertain(task: Task, host: HostState, because: string): void {
  const { module, args, at } = task;
  markFactsUnknown(task, host, because);
  if (module.name === 'set_fact' && args.kind === 'mapping') {
    for (const name of args.entries.keys()) {
      if (name.includes('{{')) markHostUncertain(host, because, 'run-end');
      else host.setFacts.set(name, { term: { kind: 'unknown', because, at }, level: 'set-fact', origin: 'set_fact' });
    }
  } else if (
    module.name === 'set_fact' ||
    module.name === 'include_vars' ||
    module.bridged?.setsFacts === true ||
    (module.name === 'setup' && !hasFacts(host))
  ) {
    markHostUncertain(host, because, 'run-end');
  } else if (!onlyReads(module) && !declaresNoChange(task)) host.assumed.push({ change: anything, task });
}

/** Marks the facts of a task that may run, but on a host that earlier tasks may have changed by then. */
export function markFactsUnknown(task: Task, host: HostState, because: string): void {
  for (const name of namedFactsOf(task))
    host.facts.set(name, { term: { kind: 'unknown', because, at: task.at }, level: 'fact', origin: 'facts' });
}

/** Reports whether the host has facts of an earlier `setup`, which a further one would hardly change. */
function hasFacts({ facts }: HostState): boolean {
  return [...facts.all.keys()].some((name) => name.startsWith('ansible_'));
}

/** Marks a host whose next tasks cannot be predicted: it is unknown whether they would run, or with which variables. */
export function markHostUncertain(host: HostState, because: string, until: Uncertainty['until']): void {
  if (host.uncertain?.until !== 'run-end') host.uncertain = { because, until };
}
