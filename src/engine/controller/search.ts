import { dirname, isAbsolute, join } from 'node:path';
import { createMemo } from '../../core/memo.ts';
import { withHome } from '../../core/with-home.ts';
import type { Role, Task } from '../../project/playbook/tree.ts';
import type { PlayContext } from '../context.ts';

/**
 * Returns the paths where Ansible looks for a file of a task, best first: in the role and the roles that included it,
 * then in the folder of the task, then in that of the playbook. In each of them, the subfolder for the kind of file
 * comes first.
 */
export function candidates(...search: Parameters<typeof pathsToTry>): readonly string[] {
  const paths = pathsToTry(...search);
  search[0].run.options.onSearch?.(paths);
  return paths;
}

function pathsToTry(
  { play, run }: Pick<PlayContext, 'play' | 'run'>,
  task: Pick<Task, 'role' | 'file'>,
  kind: 'files' | 'templates' | 'vars' | 'tasks' | undefined,
  name: string,
): readonly string[] {
  if (name.startsWith('~/')) return [withHome(run.options.controller.home, name)];
  if (isAbsolute(name)) return [name];
  return lastPaths(task, [play, kind, name], () => {
    const folders = [...rolesAround(task.role), dirname(task.file), play.baseDir];
    const inside = (folder: string): readonly string[] => (kind === undefined ? [] : [join(folder, kind, name)]);
    return [...new Set(folders.flatMap((folder) => [...inside(folder), join(folder, name)]))];
  });
}

const lastPaths = createMemo<readonly string[]>();

/** Returns the folders of a role and of the roles that included it, nearest first. */
export function rolesAround(role: Role | undefined): readonly string[] {
  return role === undefined ? [] : [role, ...role.includers].map((one) => one.path);
}
