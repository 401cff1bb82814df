import { lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { tried } from '../../core/result.ts';
import { decodeText } from '../../core/text-file.ts';
import type { Files } from '../../core/project-files.ts';
import { localFiles } from '../../system/files.ts';

/** Folders of other tools, which are not searched. */
const foreign = new Set([
  '.git',
  '.hg',
  '.svn',
  '.tox',
  '.venv',
  'venv',
  'node_modules',
  '__pycache__',
  '.vagrant',
  '.terraform',
]);

/** The maximum size of a playbook in bytes. Larger files are treated as data. */
const longest = 2 * 1024 * 1024;

/**
 * Returns all files below a folder, sorted by name. Visits each folder once, under its own path and not through links
 * to it.
 */
export function filesBelow(root: string): readonly string[] {
  const visited = new Set<string>();
  const found: string[] = [];
  const top = tried(() => realpathSync(root)) ?? root;
  const visit = (folder: string): void => {
    const real = tried(() => realpathSync(folder));
    if (real === undefined || visited.has(real)) return;
    visited.add(real);
    for (const name of tried(() => readdirSync(folder).sort()) ?? []) {
      const path = folder === '.' ? name : join(folder, name);
      const stat = tried(() => statSync(path));
      if (stat?.isDirectory() === true) {
        const isElsewhereInTree = tried(() => realpathSync(path))?.startsWith(`${top}/`) === true && isLink(path);
        if (!foreign.has(name) && !isElsewhereInTree) visit(path);
      } else if (stat?.isFile() === true) found.push(path);
    }
  };
  visit(root);
  return found;
}

function isLink(path: string): boolean {
  return tried(() => lstatSync(path))?.isSymbolicLink() === true;
}

/** Reads files for a survey. Unreadable files and those larger than `longest` are treated as missing. */
export const surveyedFiles: Files = {
  exists: localFiles.exists,
  list: (path) => tried(() => localFiles.list(path)) ?? [],
  readFile: (path) => {
    const bytes = tried(() => {
      const info = statSync(path);
      return info.isFile() && info.size <= longest ? readFileSync(path) : undefined;
    });
    return bytes === undefined ? undefined : decodeText(path, bytes);
  },
};

/**
 * Returns the files that look like inventories by their name or folder. Excludes executable ones, which would have to
 * be run.
 */
export function inventoriesAmong(paths: readonly string[]): readonly string[] {
  return paths.filter((path) => {
    const folders = path.split('/').slice(0, -1);
    if (
      folders.some((one) =>
        /^(group_vars|host_vars|roles|files|templates|tasks|vars|library|plugins|\w+_plugins)$/.test(one),
      )
    )
      return false;
    const name = basename(path);
    const isNamed = /^(hosts|inventory)([-_.]\w+)*$/.test(name) && /^[^.]+(\.(ini|ya?ml|cfg))?$/i.test(name);
    const isInFolder = folders.some((one) => /^inventor(y|ies)$/.test(one)) && /\.(ini|ya?ml)$/i.test(name);
    return (isNamed || isInFolder) && !isProgram(path);
  });
}

function isProgram(path: string): boolean {
  return tried(() => (statSync(path).mode & 0o111) !== 0 && readFileSync(path, 'latin1').startsWith('#!')) === true;
}
