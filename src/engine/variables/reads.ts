import { perObject } from '../../core/memo.ts';
import type { FreeNames } from '../../language/expr/api.ts';
import { formulasOf, type Read, readsOfTask } from '../../project/playbook/evaluated.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Term } from '../../language/vars/term.ts';

/** The variables that a task may read, directly or through other variables. */
export interface Reads {
  readonly names: ReadonlySet<string>;
  /** True if it may read any variable, because a name is computed at run time. */
  readonly anything: boolean;
  /** True if it reads the list of hosts that are still in the play, which changes with every failure. */
  readonly hosts: boolean;
  /** True if it depends on files, environment variables, commands or the clock of the controller. */
  readonly lookups: boolean;
  /** True if what an item of its loop reads may change while other items run. */
  readonly passing: boolean;
}

/** Variables that contain all others. */
const wholes = new Set(['hostvars', 'vars']);

/** Variables whose value changes when a host fails. */
const hostLists = new Set(['play_hosts', 'ansible_play_hosts', 'ansible_play_batch']);

interface Collector {
  readonly names: Set<string>;
  anything: boolean;
  lookups: boolean;
  passing: boolean;
}

function addNames(into: Collector, names: FreeNames): void {
  for (const variable of names.variables) into.names.add(variable.name);
  if (names.computed) into.anything = true;
  if (names.lookups) into.lookups = true;
  if (names.passing) into.passing = true;
}

/**
 * Creates a function that returns the reads of a task in one play. `definitions` returns all terms that may define a
 * name.
 */
export function createReads(
  definitions: (name: string) => readonly Term[],
  templateNames: (task: Task) => FreeNames | undefined,
): (task: Task) => Reads {
  const collect = (task: Task, reads: readonly Read[], withTemplate = true): Collector => {
    const into: Collector = { names: new Set(), anything: false, lookups: false, passing: false };
    for (const { formula } of reads) addNames(into, formula.names);
    if (withTemplate && task.module.name === 'template') {
      const names = templateNames(task);
      if (names === undefined) into.anything = true;
      else addNames(into, names);
    }
    // A role that include_role brings is no part of the play's definitions.
    const { role } = task;
    const own = [...task.keywords.vars, ...(role === undefined ? [] : [role.defaults, role.vars, role.params])];
    for (const name of into.names) {
      if (wholes.has(name)) into.anything = true;
      for (const term of [...definitions(name), ...own.flatMap((layer) => layer.get(name)?.term ?? [])])
        for (const formula of formulasOf(term)) addNames(into, formula.names);
    }
    return into;
  };
  return perObject((task: Task): Reads => {
    // Expressions that are evaluated after the changes do not make the task depend on earlier tasks of its group.
    const reads = readsOfTask(task).filter(({ moment }) => moment !== 'after');
    const all = collect(task, reads);
    const ofItems = reads.filter(({ moment }) => moment === 'item');
    const afterItems = task.loop === undefined ? [] : readsOfTask(task).filter(({ moment }) => moment === 'after');
    return {
      ...all,
      passing: (all.passing && collect(task, ofItems).passing) || collect(task, afterItems, false).lookups,
      hosts: [...all.names].some((name) => hostLists.has(name)),
    };
  });
}
