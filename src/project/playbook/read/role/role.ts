import { basename } from 'node:path';
import type { Variables } from '../../../../language/vars/term.ts';
import type { YamlNode } from '../../../../language/yaml/node.ts';
import { readArgumentSpec, readVarsSchema } from '../arguments/argument-spec.ts';
import { type Inherited, inherit } from '../../inherit.ts';
import { mergeVariables, reportNoRoleFile, roleFile, roleVariables } from './role-files.ts';
import { type NamedFile, type RoleFrom, roleKey } from './role-key.ts';
import { readRoleMeta } from './role-meta.ts';
import { type RoleUse, readRoleUse } from './role-use.ts';
import { validationTask } from './role-validation.ts';
import type { ArgumentSpec, Entry, Handler, Role, VarsSchema } from '../../tree.ts';
import type { Readers, Where } from '../where.ts';

export interface RoleRequest {
  readonly use: RoleUse;
  readonly from: RoleFrom;
  /** The value from include_role or import_role. For other uses it comes from meta/main.yml. */
  readonly allowDuplicates?: boolean;
  /**
   * The variables of the task that includes or imports the role. In this case `where.role` is the role of that task.
   */
  readonly byTasks?: readonly Variables[];
  /** The value of `rolespec_validate`. Default: true. */
  readonly validates?: boolean;
  /** The list that collects the handlers of the role and its dependencies. */
  readonly handlers: Handler[];
}

export interface RoleRead {
  readonly role: Role;
  /** The tasks of the dependencies, then those of the role. */
  readonly entries: readonly Entry[];
}

const nameOfStep = (step: string): string => basename(step.replace(/#[^#]*$/, ''));

/**
 * Reads a role and its dependencies. `where.inherited` contains the keywords of the enclosing entries and of this use.
 * `where.role` is the role that uses this one.
 */
export function readRole(where: Where, request: RoleRequest, read: Readers): RoleRead | undefined {
  const { loading } = where;
  const { use, from } = request;
  const { path } = use;
  // The step includes the tasks file, because a role may import another file of its own.
  const step = `${path}#${(from.tasks?.name ?? 'main').replace(/\.ya?ml$/, '')}`;
  if (where.trail.includes(step)) {
    const circle = [...where.trail.slice(where.trail.indexOf(step)), step].map(nameOfStep).join(' -> ');
    loading.report.error('playbook/role-cycle', use.at, `The role "${use.name}" depends on itself: ${circle}`);
    return undefined;
  }
  loading.options.bridge?.enter(path);
  const meta = readRoleMeta(loading, path);
  const parent = where.role;
  const ownDefaults = roleVariables(loading, use.name, path, 'defaults', from.defaults);
  const ownVars = roleVariables(loading, use.name, path, 'vars', from.vars);
  const handlers: Handler[] = [];
  const trail = [...where.trail, step];

  // Dependencies refer to this role as their user, so it must exist before its own dependencies are known.
  const includers =
    parent === undefined ? [] : request.byTasks !== undefined ? [parent, ...parent.includers] : parent.includers;
  const own = {
    use: { ...use, key: keyOf(request) },
    parent,
    defaults: ownDefaults,
    vars: ownVars,
    includers,
    collections: meta.collections ?? [],
    varsSchema: readVarsSchema(loading, meta.varsSchema),
  };
  const asParent = roleOf(own, [], [], meta.allowDuplicates);
  const dependencies = meta.dependencies.flatMap((node, index) => {
    const inside = { ...where, role: asParent, trail, id: `${where.id}/dependencies/${index}` };
    return readDependency(inside, node, request.handlers, read) ?? [];
  });
  const spec = readArgumentSpec(loading, meta.argumentSpecs, (from.tasks?.name ?? 'main').replace(/\.ya?ml$/, ''));
  const role = roleOf(
    own,
    dependencies.map((one) => one.role),
    handlers,
    request.allowDuplicates ?? meta.allowDuplicates,
    spec,
    roleFile(loading, path, 'tasks', from.tasks?.name),
  );

  const inside: Where = { ...where, role, trail };
  const ownHandlers = readOwnHandlers(inside, request, read);
  handlers.push(...ownHandlers);
  request.handlers.push(...ownHandlers);
  const validation = request.validates === false ? undefined : validationTask(inside, role);
  const entries = [...(validation === undefined ? [] : [validation]), ...readOwnTasks(inside, request, read)];
  return { role, entries: [...dependencies.flatMap((one) => one.entries), ...entries] };
}

function keyOf({ use, from, byTasks }: RoleRequest): string {
  return byTasks === undefined ? use.key : roleKey(use.path, { vars: byTasks, from, byTasks: true });
}

interface Own {
  readonly use: RoleUse;
  readonly parent: Role | undefined;
  readonly defaults: Variables;
  readonly vars: Variables;
  readonly includers: readonly Role[];
  readonly collections: readonly string[];
  readonly varsSchema: VarsSchema | undefined;
}

function roleOf(
  { use, parent, defaults, vars, includers, collections, varsSchema }: Own,
  dependencies: readonly Role[],
  handlers: readonly Handler[],
  allowDuplicates: boolean,
  argumentSpec?: ArgumentSpec,
  entry?: string,
): Role {
  const exported = mergeVariables([...dependencies.map((one) => one.exports), vars]);
  return {
    name: use.name,
    ...(use.collection === undefined ? {} : { collection: use.collection }),
    ...(collections.length === 0 ? {} : { collections }),
    key: use.key,
    path: use.path,
    at: use.at,
    defaults: mergeVariables([...dependencies.map((one) => one.defaults), parent?.defaults ?? new Map(), defaults]),
    // `vars` beside the name of a role are stronger than its files for its own tasks, and weaker for the roles it uses.
    vars: mergeVariables([parent?.vars ?? new Map(), parent?.exports ?? new Map(), exported, use.vars]),
    exports: exported,
    params: mergeVariables([parent?.params ?? new Map(), use.params]),
    handlers,
    allowDuplicates,
    dependencies: [...new Set(dependencies.flatMap((one) => [one.name, ...one.dependencies]))],
    includers,
    ...(varsSchema === undefined ? {} : { varsSchema }),
    ...(argumentSpec === undefined ? {} : { argumentSpec }),
    ...(entry === undefined ? {} : { entry }),
  };
}

function readDependency(where: Where, node: YamlNode, handlers: Handler[], read: Readers): RoleRead | undefined {
  const use = readRoleUse(where, node);
  if (use === undefined) return undefined;
  return readUsedRole(where, use, handlers, read);
}

/** Reads a role from `roles:` or from dependencies. Returns no entries for a duplicate that Ansible would skip. */
export function readUsedRole(where: Where, use: RoleUse, handlers: Handler[], read: Readers): RoleRead | undefined {
  const inherited: Inherited = {
    keywords: inherit(where.inherited.keywords, use.keywords),
    notify: where.inherited.notify,
    disrupts: use.disrupts ?? where.inherited.disrupts,
  };
  const before = where.parts.included.get(use.key);
  const own: Handler[] = [];
  const found = where.loading.size.read(use.at, where.depth, () =>
    readRole({ ...where, inherited }, { use, from: {}, handlers: own }, read),
  );
  if (found === undefined) return undefined;
  if (before !== undefined && !found.role.allowDuplicates && coversAll(before, inherited)) {
    return { role: found.role, entries: [] };
  }
  where.parts.included.set(use.key, before ?? inherited);
  handlers.push(...own);
  return found;
}

/** Returns true if the earlier use of a role runs wherever the later one would. */
function coversAll(before: Inherited, later: Inherited): boolean {
  const { when, tags } = before.keywords;
  return when.length === 0 && [...tags].sort().join() === [...later.keywords.tags].sort().join();
}

function readOwnTasks(where: Where, request: RoleRequest, read: Readers): readonly Entry[] {
  const file = openRoleFile(where, request, 'tasks', request.from.tasks);
  if (file === undefined) return [];
  const inside = {
    ...where,
    file,
    trail: [...where.trail, file],
    id: `${where.id}/${basename(file).replace(/\.[^.]*$/, '')}`,
  };
  return read.entries(inside, where.loading.yaml(file)?.root, 'A file of tasks');
}

function readOwnHandlers(where: Where, request: RoleRequest, read: Readers): readonly Handler[] {
  const file = openRoleFile(where, request, 'handlers', request.from.handlers);
  if (file === undefined) return [];
  const inside = { ...where, file, trail: [...where.trail, file], id: `${where.id}/handlers` };
  return read.handlers(inside, where.loading.yaml(file)?.root);
}

function openRoleFile(
  where: Where,
  request: RoleRequest,
  folder: 'tasks' | 'handlers',
  from: NamedFile | undefined,
): string | undefined {
  const { loading } = where;
  const { use } = request;
  const file = roleFile(loading, use.path, folder, from?.name);
  if (file === undefined && from !== undefined)
    reportNoRoleFile(loading, use.name, use.path, folder, from.name, from.at);
  return file;
}
