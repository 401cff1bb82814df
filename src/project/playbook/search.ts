import { basename } from 'node:path';
import { withHome } from '../../core/with-home.ts';
import { closestFile } from '../../core/suggest.ts';
import { type Files, firstThatExists, folderOf, resolvePath } from '../../core/project-files.ts';
import type { Role } from './tree.ts';

/** The starting points of a file search: the file that contains the name, its role and its playbook. */
export interface SearchFrom {
  readonly file: string;
  readonly role: Role | undefined;
  readonly baseDir: string;
}

/**
 * Returns the paths where Ansible searches for a file of a task, nearest first. `kind` is the folder for that sort of
 * file: `files`, `templates`, `vars`, `tasks` or `handlers`. `included` stands for tasks files that are loaded during
 * the run.
 */
export function candidatePaths(from: SearchFrom, kind: string, name: string): readonly string[] {
  const own = folderOf(from.file);
  const { role, baseDir } = from;
  const folder = kind === 'included' ? 'tasks' : kind;
  const isList = folder === 'tasks' || folder === 'handlers';
  // The entry file (`tasks_from`) searches from tasks/, even if it is in another folder. Files that it includes also
  // search from their own folder.
  const isEntry = isList && role?.entry !== undefined && role.entry === from.file;
  const beside = isEntry ? [] : isList ? [own, `${own}/${folder}`] : [`${own}/${folder}`, own];
  const around = role === undefined ? [] : isList ? [role] : [role, ...role.includers];
  const ofRoles = around.flatMap(({ path }) => [`${path}/${folder}`, path]);
  const places = kind === 'tasks' || kind === 'handlers' ? [...beside, ...ofRoles] : [...ofRoles, ...beside];
  return [...new Set([...places, `${baseDir}/${folder}`, baseDir].map((place) => resolvePath(place, name)))];
}

export function findFile(files: Files, from: SearchFrom, kind: string, name: string): string | undefined {
  const path = withHome(files.home ?? '~', name);
  return firstThatExists(files, candidatePaths(from, kind, path));
}

/** Returns the file with the most similar name in the searched folders, for a suggestion. */
export function similarFile(files: Files, from: SearchFrom, kind: string, name: string): string | undefined {
  const folders = [...new Set(candidatePaths(from, kind, name).map(folderOf))];
  const near = closestFile(
    basename(name),
    folders.flatMap((folder) => files.list(folder)),
  );
  const folder = folders.find((one) => near !== undefined && files.list(one).includes(near));
  return near === undefined || folder === undefined ? undefined : resolvePath(folder, near);
}

/** Returns `Did you mean "x"?` for a path. */
export function meant(path: string | undefined): string | undefined {
  return path === undefined ? undefined : `Did you mean "${basename(path)}"?`;
}
