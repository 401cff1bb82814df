import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { readingText } from '../../core/text-file.ts';
import type { Variables } from '../../language/vars/term.ts';
import { readers } from './read/entries.ts';
import { openFile, openTasks } from './read/import-tasks.ts';
import type { Inherited } from './inherit.ts';
import { createLoading, type Loading, type LoadOptions } from './loading.ts';
import type { RoleFrom } from './read/role/role-key.ts';
import { readRole } from './read/role/role.ts';
import { named } from './read/role/role-use.ts';
import { findFile } from './search.ts';
import type { Entry, Handler, Include, Role } from './tree.ts';
import { newParts, type PlayParts, type Where } from './read/where.ts';

/** The result of loading an include, or the diagnostics that prevented it. */
export type Included<T> =
  | { readonly ok: true; readonly value: T; readonly warnings: readonly Diagnostic[] }
  | { readonly ok: false; readonly diagnostics: readonly Diagnostic[] };

export interface IncludedTasks {
  readonly entries: readonly Entry[];
  /** Roles that the included tasks import. The caller adds them to those of the play. */
  readonly roles: readonly Role[];
  readonly handlers: readonly Handler[];
}

export interface IncludedRole extends IncludedTasks {
  readonly role: Role;
}

/**
 * Loads the tasks file of an include_tasks and applies the inherited keywords. `path` is the name as written, or a file
 * that was already found for it.
 */
export function loadTasksFile(path: string, include: Include, options: LoadOptions): Included<IncludedTasks> {
  const loading = createLoading(options);
  return finished(loading, () => tasksOf(loading, path, include));
}

/** Loads the role of an include_role and applies the inherited keywords. `name` and `from` are already evaluated. */
export function loadRole(
  name: string,
  include: Include,
  options: LoadOptions,
  from: FromNames = {},
): Included<IncludedRole> {
  const loading = createLoading(options);
  return finished(loading, () => roleOf(loading, name, include, from));
}

function finished<T>(loading: Loading, load: () => T | undefined): Included<T> {
  const loaded = readingText(load);
  if (!loaded.ok) return { ok: false, diagnostics: [loaded.error.diagnostic] };
  const { value } = loaded;
  const diagnostics = loading.report.all();
  return value === undefined || hasErrors(diagnostics)
    ? { ok: false, diagnostics }
    : { ok: true, value, warnings: diagnostics };
}

export function tasksOf(loading: Loading, name: string, include: Include): IncludedTasks | undefined {
  const parts = newParts();
  const where = whereOf(loading, include, parts, `${include.id}/${name}`);
  const naming = { name, at: include.target.at };
  const { options } = loading;
  // The caller may already have found the file.
  const isPath = findFile(options, where, 'included', name) === undefined && options.exists(name);
  const opened = isPath ? openFile(where, naming, name) : openTasks(where, naming, 'included');
  if (opened === undefined) return undefined;
  const entries = readers.entries(opened.where, opened.root, 'A file of tasks');
  return { entries, roles: parts.roles, handlers: parts.importedHandlers };
}

/** Values of `tasks_from` and the similar arguments. */
export type FromNames = { readonly [Kind in keyof RoleFrom]?: string | undefined };

export function roleOf(loading: Loading, name: string, include: Include, from: FromNames): IncludedRole | undefined {
  const parts = newParts();
  const where = whereOf(loading, include, parts, `${include.id}/${name}`);
  const use = named(where, name, include.target.at);
  if (use === undefined) return undefined;
  const file = (kind: keyof typeof from, at = include.target.at) => {
    const text = from[kind];
    return text === undefined ? undefined : { name: text, at };
  };
  const request = {
    use,
    from: {
      tasks: file('tasks', include.tasksFrom?.at),
      vars: file('vars', include.varsFrom?.at),
      defaults: file('defaults', include.defaultsFrom?.at),
      handlers: file('handlers', include.handlersFrom?.at),
    },
    allowDuplicates: include.allowDuplicates,
    byTasks: [...include.ownVars, ...addedTo(include)],
    validates: include.validates,
    handlers: parts.roleHandlers,
  };
  const found = readRole(where, request, readers);
  if (found === undefined) return undefined;
  return { ...found, roles: parts.roles, handlers: [...parts.roleHandlers, ...parts.importedHandlers] };
}

function whereOf(loading: Loading, include: Include, parts: PlayParts, id: string): Where {
  // Variables added to the include after it was read, such as those of its loop, are also passed to the included tasks.
  const keywords = { ...include.apply, vars: [...include.apply.vars, ...addedTo(include)] };
  const inherited: Inherited = { keywords, notify: include.notify, disrupts: include.disrupts };
  return {
    loading,
    parts,
    inherited,
    role: include.role,
    file: include.file,
    playVars: [],
    baseDir: include.baseDir,
    id,
    trail: [],
    depth: include.depth + 1,
  };
}

function addedTo({ keywords, apply }: Include): readonly Variables[] {
  return keywords.vars.filter((layer) => !apply.vars.includes(layer));
}
