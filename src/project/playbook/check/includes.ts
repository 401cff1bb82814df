import { tasksOf } from '../load-include.ts';
import type { Include, Role, Task } from '../tree.ts';
import { possibleFiles, reportUnread } from './computed-files.ts';
import { checkComputedInputs } from './computed-inputs.ts';
import { define } from './definitions.ts';
import { checkFiles } from './files.ts';
import { addHandlers } from './handlers.ts';
import { type Inside, outside } from './inside.ts';
import { checkLoop } from './loops.ts';
import { loadingAt, reportFound } from './only-if.ts';
import { reachOf } from './reach.ts';
import { addSource, anything } from './sources.ts';
import { literalTargets } from './targets.ts';
import type { TemplateFiles } from './templates.ts';
import type { Tools } from './tools.ts';
import { readsOfInclude } from '../evaluated.ts';
import { checkReads, readerOf } from './variables.ts';
import { type Brought, choosing, computedFrom, contentsOf, tasksBelow, type Visitor, walk } from './walk.ts';
import { addRole, includesPlanChecks, type PlayScope, readsModel, type View } from './world.ts';

/** Checks an include and records the variables and handlers it adds. Returns the context for the included tasks. */
export function enterInclude(
  scope: PlayScope,
  tools: Tools,
  include: Include,
  inside: Inside,
  brought: readonly Brought[] | undefined,
): Inside {
  const { world } = scope;
  const { expander } = tools;
  const contents = contentsOf(brought);
  const view: View = { scope, ...inside };
  const reader = readerOf(view, include);
  checkReads(reader, readsOfInclude(include));
  checkLoop(view, include, reader.own.outsideLoop.ofName);
  if (include.register !== undefined) addSource(world.global, include.register, anything);
  for (const { target, found } of brought ?? []) reportFound(choosing(view, include, target), include, found);
  const inner: Inside = {
    ...inside,
    locals: new Map([...inside.locals, ...reader.own.loop]),
    includes: [...inside.includes, include],
  };
  // Handlers are not visited by the walk, so the findings in their includes are reported here.
  const met = (one: Include, more: readonly Brought[]): void =>
    more.forEach(({ found }) => reportFound({ scope, ...inner }, one, found));
  // Without `brought` the name is computed. A target that cannot be read was reported, and may define any name.
  if (brought === undefined || computedFrom(include) !== undefined) readPossible(view, tools, include, new Set());
  else if (contents === undefined) openNames(scope);
  for (const one of contents ?? []) {
    for (const role of one.roles) addIncludedRole(scope, role);
    if ('role' in one && mayBePublic(include)) addIncludedRole(scope, one.role);
    addHandlers(scope.handlers, one.handlers);
    for (const handler of tasksBelow(one.handlers, expander, met)) {
      loadingAt({ scope, ...inner, isLedTo: () => 'perhaps' }, handler).report.add(handler.errors ?? []);
      define(scope, handler);
    }
    // In a loop, the second iteration sees the variables that the first one set.
    if (include.loop !== undefined) for (const task of tasksBelow(one.entries, expander)) define(scope, task);
  }
  return inner;
}

/** Returns whether the rest of the play may see the variables of an included role. */
function mayBePublic({ public: term }: Include): boolean {
  return term !== undefined && !(term.kind === 'constant' && term.value === false);
}

/**
 * Reads every file that the computed name of an include can refer to, and records its variables. The files may never run, so
 * their errors are warnings. If the files are not known, any name may be defined from here on.
 */
function readPossible(view: View, tools: Tools, include: Include, read: Set<string>): void {
  const { scope } = view;
  const { world } = scope;
  const loading = world.loading.ifRead();
  const from = { file: include.file, role: include.role, baseDir: scope.play.baseDir };
  const paths = include.what === 'role' ? undefined : possibleFiles(loading, from, 'included', include.target, include);
  // The file of "plan_checks" is checked as a play of its own, and no task follows it.
  if (paths === undefined && includesPlanChecks(scope)) return;
  if (paths === undefined) {
    // hlb's own role includes its operations, which a test reads, and the hooks, which cluster-settings.ts reads.
    const isOwn = include.role?.name === 'maintenance' && readsModel(scope);
    if (isOwn) world.hookInclude ??= include;
    if (!isOwn && reachOf(view, include) !== 'never') {
      const file = computedFrom(include);
      reportUnread(loading, file ?? include.target, file === undefined ? include.what : 'tasks');
    }
    openNames(scope);
    return;
  }
  for (const path of paths) {
    if (path === include.file || read.has(path)) continue;
    read.add(path);
    const contents = tasksOf(loading, path, include);
    if (contents === undefined) {
      openNames(scope);
      continue;
    }
    for (const role of contents.roles) addIncludedRole(scope, role);
    addHandlers(scope.handlers, contents.handlers);
    const visitor: Visitor = {
      task: (task) => {
        readTemplates(view, task, tools.templates);
        define(scope, task);
      },
      targets: literalTargets,
      include: (inner, inside, brought) => {
        for (const { found } of brought ?? []) loading.report.add(found);
        if (brought === undefined) readPossible(view, tools, inner, read);
        else if (contentsOf(brought) === undefined) openNames(scope);
        return inside;
      },
    };
    walk(contents.entries, visitor, tools.expander, outside);
  }
}

function openNames(scope: PlayScope): void {
  scope.world.open = true;
  scope.handlers.open = true;
}

function addIncludedRole(scope: PlayScope, role: Role): void {
  addRole(scope.sources, role);
  for (const name of [...role.defaults.keys(), ...role.vars.keys()]) scope.uncertain.add(name);
}

/** Warns about what is wrong in the templates of a task that may never run. */
function readTemplates(view: View, task: Task, templates: TemplateFiles): void {
  const { world, play } = view.scope;
  const loading = world.loading.ifRead();
  const from = { file: task.file, role: task.role, baseDir: play.baseDir };
  for (const { need, path } of checkFiles({ ...world, loading }, task, play.baseDir))
    if (need.kind === 'template') loading.report.add(templates.read(path, need.options, from).found);
  checkComputedInputs(view, task, templates);
}
