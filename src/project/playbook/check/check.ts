import { once } from '../../../core/memo.ts';
import type { Template } from '../../../language/expr/api.ts';
import { type Moment, type Read, readsOfTask } from '../evaluated.ts';
import { createLoading, type Loading } from '../loading.ts';
import type { Play, Playbook, Task } from '../tree.ts';
import { type BridgedTask, noteBridged } from './bridged.ts';
import { checkClusterSettings, checkMisplacedSettings } from './cluster-settings.ts';
import { checkComputedInputs } from './computed-inputs.ts';
import { checkConditions } from './conditions.ts';
import { define, defineVarsFiles, ownResult } from './definitions.ts';
import { checkFiles } from './files.ts';
import { addHandlers, checkNotify, isNotified } from './handlers.ts';
import { checkDelegate, checkHosts } from './hosts.ts';
import { enterInclude } from './includes.ts';
import { outside } from './inside.ts';
import { lookedUp } from './lookups.ts';
import { checkLoop } from './loops.ts';
import { checkModelReads } from './model-reads.ts';
import { checkBehindEnds, checkNever, isEnd, isRefusal } from './never-runs.ts';
import { isCaught, loadingAt, refuseMistakesOnCluster, reportFound } from './only-if.ts';
import { checkInternalVariables, checkOperationInputs } from './operation-inputs.ts';
import { failsAllHosts, reachOf } from './reach.ts';
import { readPlanChecks, refuseSkippedCommands } from './plan-checks.ts';
import { checkPlaySettings } from './play-settings.ts';
import { checkRoleArguments } from './role-arguments.ts';
import { anything, type Sources, templateNames } from './sources.ts';
import { targetsOf } from './static-targets.ts';
import type { TemplateFile, TemplateFiles } from './templates.ts';
import { createTools, type Tools } from './tools.ts';
import { checkUnread } from './unread.ts';
import { checkUnreadExtra } from './unread-extra.ts';
import { checkReads, type Reader, readerOf, visible } from './variables.ts';
import { checkVarsSchema } from './vars-schema.ts';
import { tasksBelow, type Visitor, walk } from './walk.ts';
import { createPlayScope, createWorld, type PlayScope, type View, type World } from './world.ts';

/** Checks playbooks for everything that can be known before a run: names, fields, handlers, hosts and files. Returns the tasks with modules of Ansible. */
export function checkPlaybooks(
  loading: Loading,
  playbooks: readonly Playbook[],
  /** The texts of all files that were read, by path. */
  texts: ReadonlyMap<string, string>,
): readonly BridgedTask[] {
  // Of a playbook past a limit only a part was read, so every other finding could be a consequence.
  if (loading.size.isPastLimit()) return [];
  const world = createWorld(loading);
  const tools = createTools(loading);
  const scopes = playbooks.flatMap(({ plays }) => plays.map((play) => checkPlay(world, tools, play)));
  const settings = checkClusterSettings(world, scopes, texts);
  for (const [file, hosts] of world.planChecks ?? []) checkPlanChecks(loading, file, hosts);
  checkUnread(
    world,
    scopes.map((scope) => scope.sources),
    texts,
    settings,
  );
  checkInternalVariables(loading, scopes);
  const operations = [...new Set(scopes.flatMap(({ play }) => play.operation ?? []))];
  if (playbooks.some(({ plays }) => plays.length > 0 && plays.every(({ operation }) => operation !== undefined)))
    checkOperationInputs(loading, operations, scopes, settings);
  else checkUnreadExtra(world, scopes, texts, settings);
  return world.bridged.all;
}

/** The operator's checks get a reading of their own, in which the results that hlb's roles register are undefined. */
function checkPlanChecks({ options, report }: Loading, file: string, hosts: readonly string[]): void {
  const loading = createLoading(options);
  const play = readPlanChecks(loading, file, hosts);
  if (play !== undefined) {
    const tools = createTools(loading);
    checkPlay(createWorld(loading), tools, play);
    refuseSkippedCommands(loading, play, tools.expander);
  }
  report.add(loading.report.all());
}

export function checkPlay(world: World, tools: Tools, play: Play): PlayScope {
  const isMisspelt = checkHosts(world, play);
  if (!(play.gatherFacts?.kind === 'constant' && play.gatherFacts.value === false)) world.facts = true;
  const scope = createPlayScope(world, play, isMisspelt);
  const { expander } = tools;
  defineVarsFiles(scope);
  checkPlaySettings(scope);
  addHandlers(scope.handlers, play.handlers);
  // A handler can run after any section, so the variables it sets may be defined for every later task.
  for (const handler of tasksBelow(play.handlers, expander)) define(scope, handler);
  const visitor = visitorOf(scope, tools);
  for (const section of play.sections) {
    walk(section.entries, visitor, expander, outside);
    checkBehindEnds(world.loading.report, section.entries);
  }
  for (const handler of play.handlers)
    walk([handler], visitor, expander, { ...outside, isLedTo: once(() => isNotified(scope, handler)) });
  for (const { view, task } of scope.notifying) checkNotify(view, task);
  checkVarsSchema(scope);
  checkModelReads(scope);
  checkMisplacedSettings(scope);
  refuseMistakesOnCluster(scope);
  return scope;
}

function visitorOf(scope: PlayScope, tools: Tools): Visitor {
  return {
    task: (task, inside) => {
      const reader = readerOf({ scope, ...inside }, task);
      checkTask(reader, task, tools.templates);
      noteBridged(scope.world.bridged, scope.play, task, inside);
      // The variables of a loop may hide others of the same name.
      define(scope, task, task.loop === undefined ? reader.own.outsideLoop.ofName : undefined);
    },
    targets: (include, inside) => targetsOf({ scope, ...inside }, include),
    include: (include, inside, brought) => enterInclude(scope, tools, include, inside, brought),
  };
}

function checkTask(reader: Reader, task: Task, templates: TemplateFiles): void {
  const { view } = reader;
  const { scope } = view;
  const { ofName } = reader.own.outsideLoop;
  const reads = readsOfTask(task);
  if (task.errors !== undefined) loadingAt(view, task).report.add(task.errors);
  checkReads(reader, reads, () => ownResult(task));
  checkTemplates(reader, task, reads, templates);
  checkOnce(view, task);
  checkDelegate(scope.world, task);
  checkLoop(view, task, ofName);
  checkConditions(view, task, ofName);
  if (task.notify.length > 0) scope.notifying.push({ view, task });
  noteEnd(view, task);
  checkNever(scope.world.loading.report, task);
}

/** Notes a task that may end the play for a host, or with which the playbook itself refuses this inventory. */
function noteEnd(view: View, task: Task): void {
  const { scope } = view;
  const refuses = isRefusal(task) && task.failedWhen === undefined && !isCaught(view, task);
  if (!refuses && !isEnd(task)) return;
  // Earlier ends only make a place less certain, which does not matter here.
  const before: View = { ...view, scope: { ...scope, ends: [] } };
  scope.ends.push(once(() => (refuses ? failsAllHosts(before, task) : reachOf(before, task) !== 'never')));
}

/** Checks a role's arguments once per play, at the role's first task. */
function checkOnce(view: View, task: Task): void {
  const { role } = task;
  const { checkedRoles } = view.scope;
  if (role === undefined || checkedRoles.has(role)) return;
  checkedRoles.add(role);
  checkRoleArguments(view, task, role);
}

/** Checks the files that a task needs or looks up, and the variables that templates among them read. */
function checkTemplates(reader: Reader, task: Task, reads: readonly Read[], templates: TemplateFiles): void {
  const { view } = reader;
  const { world, play } = view.scope;
  const from = { file: task.file, role: task.role, baseDir: play.baseDir };
  for (const { formula } of reads.filter((read) => read.formula.names.lookups)) {
    const loading = loadingAt(view, task, { formula });
    for (const file of lookedUp({ ...world, loading }, from, formula, templates)) checkTemplate(reader, file);
  }
  if (task.module.needs === undefined) return;
  const files = checkFiles({ ...world, loading: loadingAt(view, task) }, task, play.baseDir);
  for (const { need, path } of files) {
    if (need.kind === 'template') checkTemplate(reader, templates.read(path, need.options, from));
  }
  checkComputedInputs(view, task, templates);
}

function checkTemplate(reader: Reader, { template, includes, sets, found }: TemplateFile): void {
  reportFound(reader.view, reader.entry, found);
  const inFile: Sources = new Map(templateNames.map((name) => [name, [anything]]));
  const readIn = (formula: Template, moment: Moment): void => {
    const outsideLoop = visible(reader.view, [inFile, ...reader.own.outsideLoop.layers]);
    checkReads({ ...reader, own: { ...reader.own, outsideLoop } }, [{ formula, moment }]);
  };
  if (template !== undefined) readIn(template, 'item');
  // An included file also sees the names set in the other files, and it is only read if its tag is reached.
  for (const name of sets) inFile.set(name, [anything]);
  for (const formula of includes) readIn(formula, 'included');
}
