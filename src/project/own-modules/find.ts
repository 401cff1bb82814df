import { basename, extname, join } from 'node:path';
import type { Files } from '../../core/project-files.ts';

/** The folders for modules beside a playbook. Ansible uses `library`. */
const folders = ['modules', 'library'];
const extensions = ['.ts', '.mts', '.js', '.mjs'];

export interface OwnFile {
  /** The file name without its extension, which is the name of the module. */
  readonly name: string;
  readonly path: string;
}

/**
 * Finds the module files beside playbooks. Excludes tests, type declarations, and files that begin with "_", which
 * contain shared code.
 */
export function findOwnModules(playbookDirs: readonly string[], list: Files['list']): readonly OwnFile[] {
  return playbookDirs
    .flatMap((dir) => folders.map((folder) => join(dir, folder)))
    .flatMap((folder) => list(folder).map((file) => ({ folder, file })))
    .filter(({ file }) => extensions.includes(extname(file)) && !/^_|\.(test|spec|d)\.m?[jt]s$/.test(file))
    .map(({ folder, file }) => ({ name: basename(file, extname(file)), path: join(folder, file) }));
}
