import { leaves } from './select.ts';
import type { Entry, Task } from './tree.ts';

/** Returns the tasks of these entries and of their blocks, without those of dynamic includes. */
export const tasksIn = (entries: readonly Entry[]): readonly Task[] =>
  leaves(entries).filter((entry) => entry.kind === 'task');
