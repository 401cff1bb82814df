import type { Task } from '../../project/playbook/tree.ts';
import type { Reads } from '../variables/reads.ts';

/**
 * Modules that set variables or groups which later items of the same loop may read, as in `total: "{{ total + item
 * }}"`.
 */
const settingFacts = new Set(['set_fact', 'include_vars', 'add_host', 'group_by']);

/** Returns whether the items of a task's loop depend on the results of earlier items, or on how long those took. */
export function readsItself(task: Task, reads: (task: Task) => Reads): boolean {
  if (task.loop === undefined) return false;
  if (settingFacts.has(task.module.name)) return true;
  const { names, passing } = reads(task);
  return passing || (task.register !== undefined && names.has(task.register));
}
