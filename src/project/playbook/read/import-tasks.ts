import type { YamlNode } from '../../../language/yaml/node.ts';
import type { Action } from './action.ts';
import { earlyText } from './early-text.ts';
import type { Fields } from './fields.ts';
import { inclusionArguments, targetNode } from './include.ts';
import { ownKeywords } from './own-keywords.ts';
import { findFile, meant, similarFile } from '../search.ts';
import { insideOf, nameOf, originOf } from './task.ts';
import type { Entry } from '../tree.ts';
import { scalarText } from './values.ts';
import { earlyOf, type Readers, type Where } from './where.ts';
import type { NamedFile } from './role/role-key.ts';

/** Returns the tasks of an imported file. Each of them inherits the keywords of the import. */
export function importTasks(where: Where, fields: Fields, action: Action, read: Readers): readonly Entry[] {
  const found = openImport(where, fields, action, 'tasks');
  if (found === undefined) return [];
  return read.entries(found.where, found.root, 'A file of tasks');
}

export interface Opened {
  readonly where: Where;
  readonly root: YamlNode | undefined;
  readonly path: string;
}

const hint = 'Write include_tasks, which is read when its turn comes';

/** Finds and reads the file of an import_tasks. */
export function openImport(
  where: Where,
  fields: Fields,
  action: Action,
  kind: 'tasks' | 'handlers',
): Opened | undefined {
  const { loading } = where;
  const name = nameOf(where, fields);
  const own = ownKeywords(loading, fields, 'task', originOf(action.name, name));
  refuseOnImport(where, fields, action);
  const args = inclusionArguments(where, fields, action, 'tasks', false);
  const target = args === undefined ? undefined : targetNode(where, action, args, 'tasks');
  const text =
    target === undefined ? undefined : earlyText(loading, target, action.name, earlyOf(where, own.vars ?? []), hint);
  if (target === undefined || text === undefined) return undefined;
  return openTasks(insideOf(where, fields, own), { name: text, at: target.at }, kind);
}

/** Opens a tasks file, searching the same folders as Ansible. */
export function openTasks(
  where: Where,
  { name, at }: NamedFile,
  kind: 'tasks' | 'handlers' | 'included',
): Opened | undefined {
  const { options, report } = where.loading;
  const path = findFile(options, where, kind, name);
  if (path !== undefined) return openFile(where, { name, at }, path);
  // An invalid template stays as written and was already reported.
  if (/\{\{|\{%/.test(name)) {
    where.loading.gaps.add(name);
    return undefined;
  }
  const similar = similarFile(options, where, kind, name);
  report.error(
    'playbook/file-not-found',
    at,
    `There is no file of ${kind === 'included' ? 'tasks' : kind} "${name}"`,
    meant(similar),
  );
  // Continue with the similar file, so that its mistakes are reported in the same run.
  if (similar !== undefined && !where.trail.includes(similar)) return openFile(where, { name, at }, similar);
  where.loading.gaps.add(name);
  return undefined;
}

export function openFile(where: Where, { name, at }: NamedFile, path: string): Opened | undefined {
  const { loading, trail } = where;
  if (trail.includes(path)) {
    const circle = [...trail.slice(trail.indexOf(path)), path].join(' -> ');
    loading.report.error('playbook/import-cycle', at, `"${name}" imports itself: ${circle}`);
    return undefined;
  }
  const file = loading.yaml(path);
  if (file === undefined) return undefined;
  if (file.root === undefined) loading.report.warning('playbook/empty-file', at, `"${name}" has no tasks`);
  return { path, root: file.root, where: { ...where, file: path, trail: [...trail, path] } };
}

/**
 * Reports `loop` and `register` on an import. It is resolved before the play runs, so it cannot repeat and has no
 * result.
 */
export function refuseOnImport(where: Where, fields: Fields, action: Action): void {
  for (const [name, entry] of fields.entries) {
    if (name !== 'loop' && !name.startsWith('with_')) continue;
    where.loading.report.error(
      'playbook/loop-on-import',
      entry.key.at,
      `"${action.name}" is read before the play runs and cannot have a loop`,
      `Write ${action.name.replace('import_', 'include_')}`,
    );
  }
  const register = fields.entries.get('register');
  if (register !== undefined) {
    where.loading.report.warning(
      'playbook/unused-register',
      register.key.at,
      `"${action.name}" has no result, so ${scalarText(register.key)} never sets a variable`,
    );
  }
}
