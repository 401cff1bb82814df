import type { Entry, Task } from './tree.ts';

/** Returns the tasks of these entries and of their blocks, without those of dynamic includes. */
export function tasksIn(entries: readonly Entry[]): readonly Task[] {
  return entries.flatMap((entry) => {
    if (entry.kind === 'task') return [entry];
    return entry.kind === 'block' ? tasksIn([...entry.entries, ...entry.rescue, ...entry.always]) : [];
  });
}
