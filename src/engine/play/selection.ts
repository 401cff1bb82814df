import { isSelected } from '../../project/playbook/select.ts';
import type { Include, Task } from '../../project/playbook/tree.ts';
import type { PlayContext } from '../context.ts';

/** Returns whether tags and `--start-at-task` select a task or include. */
export function selects({ run }: PlayContext, entry: Task | Include): boolean {
  return !run.before.has(entry.id) && isSelected(entry.keywords.tags, run.options.tags);
}
