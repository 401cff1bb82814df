import type { Diagnostic } from '../../../core/diagnostic.ts';
import { limits } from '../../../core/limits.ts';
import { perObject } from '../../../core/memo.ts';
import { oneSlipAway } from '../../../core/near.ts';
import { closest, editDistance, fold } from '../../../core/suggest.ts';
import type { FreeNames } from '../../../language/expr/api.ts';
import { infer, takesAnything, typesAskedBy } from '../../../language/expr/types/infer.ts';
import { followPath, type Suspect } from '../../../language/expr/types/path.ts';
import type { TypeOfName } from '../../../language/expr/types/type.ts';
import type { Variables } from '../../../language/vars/term.ts';
import { type Formula, formulasOf, type Moment, type Read, type Use } from '../evaluated.ts';
import type { Include, Role, Task } from '../tree.ts';
import { mayBeFact, nearestFact, ungatheredReads } from './facts.ts';
import { checkGroupUse } from './hosts.ts';
import { loopNames } from './loops.ts';
import { placeOfKey, placeOfRegister } from './name-place.ts';
import { typeNames } from './name-types.ts';
import { isRefusal } from './never-runs.ts';
import { asReached, isCaught, loadingAt } from './only-if.ts';
import { reachOf, termsOf } from './reach.ts';
import { addVariables, type Source, type Sources } from './sources.ts';
import { addRole, isOpen, knownNames, readsModel, sourcesOf, type View } from './world.ts';

/** The variables that are visible at one moment of a task, besides those of its play. */
export interface Visible {
  readonly layers: readonly Sources[];
  readonly ofName: TypeOfName;
}

export function visible(view: View, layers: readonly Sources[]): Visible {
  return { layers, ofName: typeNames(view, layers) };
}

/** Adds a layer to those that are visible. */
function within(view: View, outer: Visible, layer: Sources): Visible {
  return layer.size === 0 ? outer : visible(view, [layer, ...outer.layers]);
}

/** Variables specific to a task: its own, those of its role and loop, and its result. */
export interface OwnNames {
  /** The task's variables and those of its role. */
  readonly outsideLoop: Visible;
  /** Variables that the loop sets in each iteration. */
  readonly loop: Sources;
  /** Names that the task's conditions test. If one of them is undefined, the task is not evaluated. */
  readonly guarded: ReadonlySet<string>;
}

export function readerOf(view: View, entry: Task | Include): Reader {
  if (entry.loop?.control.computedVar !== undefined) view.scope.world.open = true;
  const { keywords, role } = entry;
  for (const layer of keywords.vars) view.scope.layers.add(layer);
  if (role !== undefined) view.scope.layers.add(role.params);
  const outsideLoop = visible(view, [
    ...keywords.vars.map(layerSources),
    ...(role === undefined ? [] : [roleSources(role)]),
  ]);
  const guarded = entry.keywords.when.flatMap((one) => one.names.variables.filter((use) => use.guarded));
  const loop = loopNames(entry, outsideLoop.ofName);
  return { view, entry, own: { outsideLoop, loop, guarded: new Set(guarded.map((use) => use.name)) } };
}

const layerSources = perObject((layer: Variables): Sources => {
  const sources: Sources = new Map();
  addVariables(sources, layer);
  return sources;
});

const roleSources = perObject((role: Role): Sources => {
  const sources: Sources = new Map();
  addRole(sources, role);
  return sources;
});

/** The entry that reads variables, and its context. */
export interface Reader {
  readonly view: View;
  readonly entry: Task | Include;
  readonly own: OwnNames;
}

/**
 * Reports undefined variables and unknown fields in everything that a task evaluates. `self` returns the task's own
 * result, which is visible after the module ran.
 */
export function checkReads(reader: Reader, reads: readonly Read[], self = (): Sources => new Map()): void {
  const visited = new Set<FreeNames>();
  const { view, entry, own } = reader;
  const { outsideLoop, loop } = own;
  const inLoop = within(view, outsideLoop, loop);
  let after: Visible | undefined;
  for (const { formula, moment } of reads) {
    const { layers, ofName } =
      moment === 'before-loop' ? outsideLoop : moment === 'after' ? (after ??= within(view, inLoop, self())) : inLoop;
    const context: Context = {
      view,
      entry,
      own,
      layers,
      ofName,
      formula,
      moment,
      conditional: false,
      visited,
      depth: 0,
    };
    checkNames(context, formula.names, undefined);
    checkTypes(context, formula, undefined);
    checkCalls(context, formula);
    checkGathered(context, formula);
  }
}

interface Context extends Reader {
  readonly layers: readonly Sources[];
  readonly ofName: TypeOfName;
  /** The complete formula that is evaluated. */
  readonly formula: Formula;
  /** True if only one branch on the way to this point reads the name. */
  readonly conditional: boolean;
  readonly moment: Moment;
  readonly visited: Set<FreeNames>;
  /** The number of variables between the formula and this point. */
  readonly depth: number;
}

/** Checks the names in a formula. `through` is the use of the variable that contains the formula, if any. */
function checkNames(context: Context, names: FreeNames, through: Use | undefined): void {
  if (context.visited.has(names)) return;
  context.visited.add(names);
  for (const use of names.variables) checkUse(context, use, through);
}

function checkUse(context: Context, use: Use, through: Use | undefined): void {
  const { view, layers, own } = context;
  view.scope.readNames.add(use.name);
  const sources = sourcesOf(view, layers, use.name);
  const isGuarded = use.guarded || own.guarded.has(use.name);
  if (sources.length === 0) {
    const setter = view.scope.world.skipped.get(use.name);
    if (setter !== undefined && !isGuarded) skippedVariable(context, use, through, setter);
    if (isGuarded) noteOptional(context, use.name);
    if (setter !== undefined || isOpen(view)) return;
    if (isGuarded) suspectVariable(context, use);
    else undefinedVariable(context, use, through);
    return;
  }
  if (use.name === 'groups' || use.name === 'hostvars') {
    checkGroupUse(view.scope.world, use, isGuarded || severityOf(context, use, false) !== 'error');
  }
  checkPath(context, use, sources, isGuarded);
  if (!isGuarded) checkFact(context, use);
  if (isGuarded) return;
  const [only] = sources;
  if (sources.length === 1 && only !== undefined) return checkSource(context, only, use, use.conditional);
  if (sources.some(({ term }) => formulasOf(term).some(({ badCalls }) => badCalls !== undefined)))
    for (const term of termsOf(view, context.entry, use.name))
      for (const formula of formulasOf(partOf(term, use.path)))
        checkCalls({ ...context, conditional: context.conditional || use.conditional }, formula);
  // Which of several sources applies is not known. What they read is worth a warning only if a task that sets it is skipped.
  if (view.scope.world.skipped.size > 0) for (const source of sources) checkSource(context, source, use, true);
}

function noteOptional({ view, entry, formula }: Context, name: string): void {
  const { optional, demanded } = view.scope.world;
  optional.add(name);
  if (entry.kind !== 'task' || !isRefusal(entry) || formula.kind !== 'expression') return;
  const isAsked = new RegExp(`\\b${name}\\s+is\\s+(not\\s+)?(un)?defined`).test(formula.text);
  if (isAsked && reachOf(view, entry, { formula }) !== 'never') demanded.add(name);
}

/** Checks what a variable reads that `use` reads. */
function checkSource(context: Context, { term }: Source, use: Use, conditional: boolean): void {
  if (term === undefined) return;
  const part = partOf(term, use.path);
  // The parts of a list or mapping are evaluated only if they are read.
  const isLazy = (part?.kind === 'list' || part?.kind === 'mapping') && !readsModel(context.view.scope);
  const inner = { ...context, conditional: conditional || context.conditional, depth: context.depth + 1 };
  for (const formula of formulasOf(part)) {
    if (inner.depth > limits.variableDepth) return reportAsReached(inner, tooDeep(use), false);
    if (!context.visited.has(formula.names)) checkTypes(inner, formula, use);
    checkCalls(inner, formula);
    checkGathered(inner, formula);
    checkNames(isLazy ? { ...inner, conditional: true } : inner, formula.names, use);
  }
}

function tooDeep({ name, at }: Use): Diagnostic {
  const message = `Variables are nested more than ${limits.variableDepth} deep at "${name}"`;
  return { code: 'vars/too-deep', severity: 'error', message, at, help: 'Give one of them a value of its own' };
}

/** Reports the calls that a formula cannot make. Reading it has only warned of them. */
function checkCalls(context: Context, { badCalls = [] }: Formula): void {
  for (const { error, conditional } of badCalls) reportAsReached(context, error, conditional);
}

/** Reports facts that Ansible would have here, and hlb has not. Behind `default` they choose another branch without failing. */
function checkGathered(context: Context, formula: Formula): void {
  const { world } = context.view.scope;
  for (const { fact, help, node } of ungatheredReads(formula)) {
    const at = formula.place(node.from, node.to);
    const use = formula.names.variables.find((one) => one.at.start === at.start);
    if (
      world.global.has(`ansible_${fact}`) ||
      reachOf(context.view, context.entry, { formula: context.formula }) === 'never'
    )
      continue;
    const found = {
      code: 'playbook/ungathered-fact',
      message: `hlb does not gather the fact "${fact}"`,
      at,
      help,
    } as const;
    if (use === undefined || node.kind === 'call' || use.guarded || context.own.guarded.has(use.name))
      world.loading.report.add([{ ...found, severity: 'warning' }]);
    else reportAsReached(context, { ...found, severity: 'error' }, use.conditional);
  }
}

/** Reports an error that fails the evaluation of the context's formula. `conditional`: it lies in a branch. */
function reportAsReached(context: Context, error: Diagnostic, conditional: boolean): void {
  const { view, entry, formula, moment } = context;
  const reach = reachOf(view, entry, { formula });
  const mayBeLeftOut = conditional || context.conditional || moment === 'included' || moment === 'shown';
  view.scope.world.loading.report.add([
    asReached(
      view.scope,
      reach === 'certain' && mayBeLeftOut ? 'perhaps' : reach,
      error,
      view.includes.length > 0 || moment === 'included',
    ),
  ]);
}

/** Returns the part of a term that a path reads, as far as the term is literal. Other parts are not evaluated. */
function partOf(term: Source['term'], path: readonly string[]): Source['term'] {
  const [key, ...rest] = path;
  if (key === undefined || term === undefined) return term;
  if (term.kind === 'mapping') {
    const entry = term.entries.find((one) => one.key.kind === 'constant' && one.key.value === key);
    return entry === undefined ? undefined : partOf(entry.value, rest);
  }
  if (term.kind === 'list') return /^\d+$/.test(key) ? partOf(term.items[Number(key)], rest) : undefined;
  return term;
}

/**
 * Returns `error` if a host certainly reads the name, or if a host may read it and the name is misspelt. Returns
 * `warning` if hosts may read it. If no host reads it, returns `warning` for a probable typo and `none` otherwise.
 */
function severityOf(context: Context, use: Use, isMisspelt: boolean, isSlip = false): 'error' | 'warning' | 'none' {
  const { view, entry, formula, moment } = context;
  const conditional = context.conditional || use.conditional;
  // An included file is read only if its tag is reached, and the position of that tag is not analyzed.
  const isIncluded = moment === 'included';
  const reach = reachOf(
    view,
    entry,
    isIncluded ? undefined : { formula, ...(conditional && { branchName: use.name }) },
  );
  if (reach === 'never') return isSlip ? 'warning' : 'none';
  if (moment === 'shown' || (!isMisspelt && toleratesUndefined(entry, formula))) return 'warning';
  const isCertain = readsModel(view.scope)
    ? reach === 'certain' || isUnconditional(context, use)
    : reach === 'certain' && !isCaught(view, entry);
  return (isCertain && !isIncluded) || isMisspelt ? 'error' : 'warning';
}

/** `debug` prints that its `var` is undefined, and `with_first_found` goes on to the next name. */
function toleratesUndefined(entry: Task | Include, formula: Formula): boolean {
  const shown = entry.kind === 'task' && entry.module.name === 'debug' ? entry.args.entries.get('var') : undefined;
  const searched =
    entry.loop?.kind === 'first_found' && entry.loop.term.kind !== 'template' ? entry.loop.term : undefined;
  return [shown, searched].flatMap(formulasOf).includes(formula);
}

/** Returns true if no condition stands between the play and the read. */
function isUnconditional({ view, entry, conditional, moment }: Context, use: Use): boolean {
  if (conditional || use.conditional || moment === 'included' || moment === 'shown') return false;
  return view.choices.length === 0 && [...view.includes, entry].every(({ keywords }) => keywords.when.length === 0);
}

/** Reports a variable that only a task before `--start-at-task` sets. */
function skippedVariable(context: Context, use: Use, through: Use | undefined, setter: string): void {
  const severity = isOpen(context.view) ? 'warning' : severityOf(context, use, false);
  if (severity === 'none') return;
  const message = `The task "${setter}" sets "${use.name}", and --start-at-task skips it`;
  const help = 'Begin with that task or before it, or run everything again: what is done already stays as it is';
  const { report } = context.view.scope.world.loading;
  report[severity]('playbook/skipped-variable', use.at, message, help, relatedTo(through));
}

function undefinedVariable(context: Context, use: Use, through: Use | undefined): void {
  const { loading, optional, demanded } = context.view.scope.world;
  const { report, excused } = loading;
  if (excused.has(use.name)) return;
  // `dns2` beside `dns1` is another variable.
  const stem = use.name.replace(/\d/g, '');
  const known = knownNames(context.view, context.layers).filter((name) => name.replace(/\d/g, '') !== stem);
  const near = closest(use.name, known);
  // The variables of a role share a long prefix, so a similar name alone is no sign of a typo.
  const isSlip = !optional.has(use.name) && oneSlipAway(use.name, known) !== undefined;
  const isMisspelt = isSlip || (!optional.has(use.name) && near !== undefined && differsLittle(use.name, near));
  const reached = severityOf(context, use, isMisspelt, isSlip);
  const isSurvived = demanded.has(use.name) || isLeftOutOfEnvironment(context, use);
  const severity = reached === 'error' && isSurvived ? 'warning' : reached;
  if (severity === 'none') return;
  const message = `Nothing defines the variable "${use.name}"`;
  const help = near === undefined ? helpFor(use.name) : `Did you mean "${near}"?`;
  const related = [...relatedTo(through), ...placeOf(context, near)];
  const code = 'playbook/undefined-variable';
  report[severity](code, use.at, message, help, related);
  if (reached === 'warning' && isUnconditional(context, use) && context.view.scope.hosts?.length !== 0)
    context.view.scope.mayFail.push({ code, severity: 'error', at: use.at, message, help, related });
}

/** As in Ansible, a task runs without a variable of its `environment` that reads `ansible_env` before it is gathered. */
function isLeftOutOfEnvironment({ entry, formula }: Context, { name }: Use): boolean {
  const { environment } = entry.keywords;
  return (
    name === 'ansible_env' && environment.some((one) => one.kind === 'mapping' && formulasOf(one).includes(formula))
  );
}

function differsLittle(name: string, near: string): boolean {
  return editDistance(fold(name), fold(near)) <= 1;
}

/** Returns the location where the similar name is set. */
function placeOf(context: Context, name: string | undefined): NonNullable<Diagnostic['related']> {
  const places = name === undefined ? [] : sourcesOf(context.view, context.layers, name);
  const found = places.find((source) => source.at !== undefined);
  if (name === undefined || found?.at === undefined) return [];
  const at = found.term === undefined ? placeOfRegister(name, found.at) : placeOfKey(name, found.at);
  return [{ message: `"${name}" is set here`, at }];
}

/**
 * Warns about an undefined variable that is guarded by a test or default, if its name is one typo away from a defined
 * one.
 */
function suspectVariable(context: Context, use: Use): void {
  const { report, excused } = context.view.scope.world.loading;
  const near = excused.has(use.name) ? undefined : oneSlipAway(use.name, knownNames(context.view, context.layers));
  if (near === undefined || severityOf(context, use, false) === 'none') return;
  const message = `Nothing defines the variable "${use.name}", and there is one with nearly the same name`;
  report.warning('playbook/undefined-variable', use.at, message, `Did you mean "${near}"?`, placeOf(context, near));
}

/** Warns about a field that resembles a known one, on a value that can have any field. */
function warnOfSuspect(context: Context, use: Use, suspect: Suspect | undefined): void {
  if (suspect === undefined || severityOf(context, use, false) === 'none') return;
  const owner = [use.name, ...use.path.slice(0, suspect.index)].join('.');
  const message = `"${owner}" is not known to have a field "${suspect.key}"`;
  context.view.scope.world.loading.report.warning(
    'playbook/unknown-field',
    use.at,
    message,
    `Did you mean "${suspect.near}"?`,
  );
}

/**
 * Reports operations that the types of their operands do not support. If any variable may be set under a computed name,
 * only problems with fields are reported.
 */
function checkTypes(context: Context, formula: Formula, through: Use | undefined): void {
  if (takesAnything(formula)) return;
  const { view, entry, ofName } = context;
  for (const problem of infer(formula, ofName).problems) {
    const isOfNames = problem.kind === 'type' && problem.names.size > 0;
    if (isOfNames && isOpen(view)) continue;
    if (reachOf(view, entry, { formula: context.formula }) === 'never') continue;
    const { report } = view.scope.world.loading;
    const code = problem.kind === 'field' ? 'playbook/unknown-field' : 'playbook/type-mismatch';
    const isLeftOut = problem.conditional || context.conditional || mayBeAsked(context, problem.names);
    const to = problem.isMisspelt === true ? report : loadingAt(view, entry, { formula: context.formula }).report;
    const severity = isLeftOut && problem.isMisspelt !== true ? 'warning' : 'error';
    to[severity](code, problem.at, problem.message, problem.help, relatedTo(through));
  }
}

/**
 * Returns true if an enclosing condition tests the type of one of the names. Values of other types then never reach the
 * formula.
 */
function mayBeAsked({ view, entry }: Context, names: ReadonlySet<string>): boolean {
  const conditions = [...view.includes, entry].flatMap((one) => one.keywords.when);
  return conditions.some((one) => typesAskedBy(one).some((name) => names.has(name)));
}

function helpFor(name: string): string {
  return name.startsWith('ansible_')
    ? 'If it is a fact, gather facts before it is read'
    : 'Define it in vars, defaults, the inventory or with -e, or read it with "| default(...)"';
}

function relatedTo(through: Use | undefined): NonNullable<Diagnostic['related']> {
  return through === undefined ? [] : [{ message: `Read here, through "${through.name}"`, at: through.at }];
}

/** Reports misspelt facts, such as `ansible_facts.hostnam`. Any other unknown name can be a valid fact. */
function checkFact(context: Context, use: Use): void {
  const [fact] = use.path;
  if (use.name !== 'ansible_facts' || fact === undefined || mayBeFact(fact) || isOpen(context.view)) return;
  const { report } = loadingAt(context.view, context.entry, { formula: context.formula });
  report.error(
    'playbook/unknown-field',
    use.at,
    `Nothing gathers the fact "${fact}"`,
    `Did you mean "${nearestFact(fact)}"?`,
  );
}

function checkPath(context: Context, use: Use, sources: readonly Source[], isGuarded: boolean): void {
  if (use.path.length === 0) return;
  const found = followPath(context.ofName(use.name), use.path);
  if (found.ok) return warnOfSuspect(context, use, found.suspect);
  const { report } = context.view.scope.world.loading;
  // A guard exists to test for missing fields. Only a task's result has a fixed set of fields, so only there is a
  // guarded unknown field reported.
  if (isGuarded && sources.some((source) => source.term !== undefined)) return;
  const severity = isGuarded
    ? 'warning'
    : severityOf(context, use, found.near !== undefined, oneSlipAway(found.key, [found.near ?? ''], 3) !== undefined);
  if (severity === 'none') return;
  const owner = [use.name, ...use.path.slice(0, found.index)].join('.');
  const message = `"${owner}" has no field "${found.key}"`;
  if (severity === 'warning') {
    report.warning('playbook/unknown-field', use.at, message, found.help);
    return;
  }
  const places = sources.flatMap(({ at }) => (at === undefined ? [] : [{ message: `"${use.name}" is set here`, at }]));
  report.error('playbook/unknown-field', use.at, message, found.help, places.slice(0, 3));
}
