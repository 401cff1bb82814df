import type { Module } from '../../../modules/contract/define.ts';
import type { Unavailable } from '../../../modules/contract/registry.ts';
import { resolvePath } from '../../../core/project-files.ts';
import type { Fields } from './fields.ts';
import type { Where } from './where.ts';

/** Returns the names below `collections:`. */
export function collectionsIn(fields: Fields): readonly string[] {
  const node = fields.get('collections');
  const items = node === undefined ? [] : node.kind === 'sequence' ? node.items : [node];
  return items.flatMap((item) => (item.kind === 'scalar' && typeof item.value === 'string' ? [item.value] : []));
}

/** Finds a module of Ansible for the task with these fields. Finds none without `ansible_modules`. */
export function findBridged(where: Where, fields: Fields, name: string): Module | Unavailable | undefined {
  const collections = [...collectionsIn(fields), ...collectionsAround(where)];
  return where.loading.options.bridge?.find(name, { collections, first: where.role?.path });
}

/** Returns the collections in which the short name of a module or role is searched first. */
export function collectionsAround({ role, inherited }: Where): readonly string[] {
  return [role?.collection ?? [], role?.collections ?? [], inherited.keywords.collections ?? []].flat();
}

/** Returns whether a name is certainly not a misspelt module of hlb: it names a collection, or a file of `library/`. */
export function isOfAnsible({ loading, role, baseDir }: Where, name: string): boolean {
  if (/^(?!ansible\.(builtin|legacy)\.)\w+\.\w+\./.test(name)) return true;
  const files = [baseDir, role?.path ?? baseDir].flatMap((folder) =>
    loading.options.list(resolvePath(folder, 'library')),
  );
  return files.some((file) => file.replace(/\.\w+$/, '') === name);
}
