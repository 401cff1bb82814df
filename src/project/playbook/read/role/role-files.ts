import { basename } from 'node:path';
import { extensionOf, hasAddedTxt, misnamed, withLowerExtension } from '../../../../core/file-names.ts';
import type { Location } from '../../../../core/source.ts';
import { closest, didYouMean } from '../../../../core/suggest.ts';
import type { Level, Variable, Variables } from '../../../../language/vars/term.ts';
import { firstThatExists, folderOf, resolvePath } from '../../../../core/project-files.ts';
import type { Loading } from '../../loading.ts';
import type { Role } from '../../tree.ts';
import { readVariablesFile } from '../variables.ts';

const extensions = ['.yml', '.yaml', '.json'];

/**
 * Returns the folder of a role. Searches `roles/` beside the playbook, the configured folders, the folder that contains
 * the role which names it, and the playbook's folder. The name can also be a path.
 */
export function findRole(
  loading: Loading,
  name: string,
  baseDir: string,
  beside: string | undefined,
): string | undefined {
  const { options } = loading;
  return firstThatExists(options, [
    ...roleFolders(loading, baseDir, beside).map((folder) => resolvePath(folder, name)),
    resolvePath('.', name),
    // Of hlb's own roles, only this one is meant for other playbooks.
    ...(name === 'maintenance' && options.shippedFolder
      ? [resolvePath(options.shippedFolder, 'roles/maintenance')]
      : []),
  ]);
}

/** Returns the name of a role without its collection, as in `role_name`. */
export function bareRoleName({ name, collection }: Pick<Role, 'name' | 'collection'>): string {
  return collection === undefined ? name : name.slice(collection.length + 1);
}

/**
 * Returns the folder of a role in a collection, `namespace.name.role`. Searches `collections/` beside the playbook and
 * the configured folders.
 */
export function findCollectionRole(loading: Loading, name: string, baseDir: string): string | undefined {
  const [, namespace, collection, role] = /^(\w+)\.(\w+)\.([\w/-]+)$/.exec(name) ?? [];
  return role === undefined
    ? undefined
    : findInCollections(loading, `${namespace}/${collection}/roles/${role}`, baseDir);
}

/** Returns the place of a path such as `namespace/name/playbooks/site.yml`. */
export function findInCollections({ options }: Loading, inside: string, baseDir: string): string | undefined {
  // The playbook may itself belong to a collection.
  const around = /^.*\bansible_collections(?=\/)/.exec(baseDir) ?? [];
  const folders = [resolvePath(baseDir, 'collections'), ...around, ...(options.collectionsPaths ?? [])];
  return firstThatExists(
    options,
    folders.map((folder) =>
      resolvePath(folder, /(^|\/)ansible_collections$/.test(folder) ? inside : `ansible_collections/${inside}`),
    ),
  );
}

function roleFolders(loading: Loading, baseDir: string, beside: string | undefined): readonly string[] {
  const near = beside === undefined ? [] : [folderOf(beside)];
  return [resolvePath(baseDir, 'roles'), ...loading.options.rolesPaths, ...near, baseDir];
}

/** Reports a missing role. Returns the name of a similar role, if there is one. */
export function reportNoRole(
  loading: Loading,
  name: string,
  at: Location,
  baseDir: string,
  beside: string | undefined,
): string | undefined {
  const { options, report, gaps } = loading;
  const folders = roleFolders(loading, baseDir, beside);
  if (/^\w+\.\w+\.\w+$/.test(name)) {
    const message = `The role "${name}" is one of a collection that is not there`;
    const folder = `collections/ansible_collections/${name.replace(/^(\w+)\.(\w+)\..*$/, '$1/$2')}`;
    report.error('playbook/unknown-role', at, message, `Put the collection into ${folder} beside the playbook`);
    gaps.add(name);
    return undefined;
  }
  const near = closest(
    name,
    folders.slice(0, -1).flatMap((folder) => options.list(folder)),
  );
  const help = near === undefined ? `Looked in ${folders.join(', ')}` : `Did you mean "${near}"?`;
  report.error('playbook/unknown-role', at, `There is no role "${name}"`, help);
  if (near === undefined) gaps.add(name);
  return near;
}

/** Returns the file of a role's folder: `main`, or the one given with `tasks_from` and the like. */
export function roleFile(loading: Loading, path: string, folder: string, from: string | undefined): string | undefined {
  const names =
    from === undefined
      ? [...extensions.map((extension) => `main${extension}`), 'main']
      : ['', ...extensions].map((extension) => `${from}${extension}`);
  return firstFile(
    loading,
    names.map((name) => resolvePath(path, `${folder}/${name}`)),
  );
}

/** Returns the first of these files of one folder that exists, with its extension in any letter case. */
export function firstFile({ options, report }: Loading, paths: readonly string[]): string | undefined {
  const isFile = (path: string): boolean => options.readFile(path) !== undefined;
  const exact = paths.find(isFile);
  if (exact !== undefined) return exact;
  const folder = folderOf(paths[0] ?? '.');
  const there = options.list(folder).map((name) => resolvePath(folder, name));
  const isWanted = (path: string): boolean => paths.includes(withLowerExtension(path));
  const added = there.filter((path) => hasAddedTxt(path) && isWanted(path.slice(0, -'.txt'.length)));
  report.add(added.map((path) => misnamed(path)));
  return there.filter(isWanted).find(isFile);
}

/** Reports that a file given with `tasks_from` and the like does not exist. */
export function reportNoRoleFile(
  loading: Loading,
  role: string,
  path: string,
  folder: string,
  from: string,
  at: Location,
): void {
  const there = loading.options.list(`${path}/${folder}`).map((name) => name.replace(/\.(yml|yaml|json)$/, ''));
  loading.report.error(
    'playbook/file-not-found',
    at,
    `The role "${role}" has no file "${from}" in ${folder}/`,
    didYouMean(basename(from), there) ?? (there.length === 0 ? undefined : `It has ${there.join(', ')}`),
  );
}

/**
 * Reads the variables in a role's `defaults/` or `vars/`. `main` can be a folder, whose files are read in the order of
 * their names.
 */
export function roleVariables(
  loading: Loading,
  role: string,
  path: string,
  folder: 'defaults' | 'vars',
  from: { readonly name: string; readonly at: Location } | undefined,
): Variables {
  const level: Level = folder === 'defaults' ? 'role-default' : 'role';
  const origin = `role ${role}`;
  const file = roleFile(loading, path, folder, from?.name);
  if (file !== undefined) return readVariablesFile(loading, file, level, origin);
  const inside = `${path}/${folder}/${from?.name ?? 'main'}`;
  const files = variableFiles(loading, inside);
  if (files.length === 0 && from !== undefined) reportNoRoleFile(loading, role, path, folder, from.name, from.at);
  return mergeVariables(files.map((one) => readVariablesFile(loading, one, level, origin)));
}

/** Returns the YAML files in a folder and its subfolders, sorted by name. */
export function variableFiles(loading: Loading, folder: string): readonly string[] {
  return [...loading.options.list(folder)]
    .sort()
    .filter((name) => !name.startsWith('.') && !name.endsWith('~'))
    .flatMap((name) => {
      const path = `${folder}/${name}`;
      if (hasAddedTxt(name)) loading.report.add([misnamed(path)]);
      return extensions.includes(extensionOf(name)) ? [path] : variableFiles(loading, path);
    });
}

/** Merges layers of variables. Later layers win. */
export function mergeVariables(layers: readonly Variables[]): Variables {
  const merged = new Map<string, Variable>();
  for (const layer of layers) for (const [name, variable] of layer) merged.set(name, variable);
  return merged;
}
