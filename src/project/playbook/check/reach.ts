import { isList, isMapping, type Value } from '../../../core/value.ts';
import type { Environment, Outcome } from '../../../language/expr/api.ts';
import { globalNames } from '../../../language/expr/globals.ts';
import { hostLayers } from '../../inventory/layers.ts';
import { groupNames, groupsDictionary } from '../../inventory/relations.ts';
import { evaluateFormula, evaluateTerm } from '../../../language/vars/evaluate.ts';
import { createScope } from '../../../language/vars/scope.ts';
import type { Term, Variables } from '../../../language/vars/term.ts';
import { type Formula, formulasOf } from '../evaluated.ts';
import { inOrder } from '../precedence.ts';
import type { Include, Loop, Task } from '../tree.ts';
import type { Reach } from './inside.ts';
import { isBuiltIn } from './sources.ts';
import type { View } from './world.ts';

const manyHosts = 500;

/** A part of a task that is evaluated. */
export interface Reading {
  /** The complete formula. */
  readonly formula: Formula;
  /** A name that only one branch of the formula, or of a variable it uses, reads. */
  readonly branchName?: string;
}

/** A host of the play; `undefined` stands for any of them. */
type Host = string | undefined;

/**
 * Determines whether a formula is evaluated. Evaluates the enclosing conditions and loops on each host of the play, as far as
 * their variables are known before the run. Without a reading, determines whether the task runs at all.
 */
export function reachOf(view: View, entry: Task | Include, reading?: Reading): Reach {
  return reachAmong(hostsOf(view), view, entry, reading);
}

/** Returns true for a `fail` or an `assert` that certainly fails on every host of the play. */
export function failsAllHosts(view: View, task: Task): boolean {
  const { module, args } = task;
  const asserted = formulasOf(args.entries.get('that'));
  const fails = (host: Host): boolean =>
    module.name === 'fail' || asserted.some((formula) => tryOut(view, task, host, formula).value === false);
  return hostsOf(view).every((host) => fails(host) && reachAmong([host], view, task) === 'certain');
}

function reachAmong(hosts: readonly Host[], view: View, entry: Task | Include, reading?: Reading): Reach {
  const around = [...view.includes, entry];
  const all = around.flatMap((one) => one.keywords.when);
  const own = all.findIndex((condition) => condition === reading?.formula);
  const conditions = own === -1 ? all : all.slice(0, own);
  const isOfLoop = reading !== undefined && formulasOf(entry.loop?.term).includes(reading.formula);
  const looping = isOfLoop ? view.includes : around;
  const onHosts = onSomeHost(hosts, (host) => {
    const trial = (formula: Formula): Trial => tryOut(view, entry, host, formula);
    return allOf([
      () => chosenOn(view, host),
      ...looping.map((one) => () => hasItems(view, one, host)),
      ...conditions.map((condition) => () => holds(trial(condition))),
      () => (reading?.branchName === undefined ? 'certain' : reads(trial(reading.formula), reading.branchName)),
    ]);
  });
  const isAskedFor = around.some((one) => one.keywords.tags.includes('never'));
  return allOf([
    () => onHosts,
    () => view.isLedTo?.() ?? 'certain',
    () => (isAskedFor || view.scope.mayHaveNoHosts || view.scope.ends.some((ends) => ends()) ? 'perhaps' : 'certain'),
  ]);
}

/** Returns the least certain of the steps, which must all be passed. */
function allOf(steps: readonly (() => Reach)[]): Reach {
  let least: Reach = 'certain';
  for (const step of steps) {
    const reach = step();
    if (reach === 'never') return reach;
    if (reach === 'perhaps') least = reach;
  }
  return least;
}

function onSomeHost(hosts: readonly Host[], reachOn: (host: Host) => Reach): Reach {
  let best: Reach = 'never';
  for (const host of hosts) {
    const reach = reachOn(host);
    if (reach === 'certain') return reach;
    if (reach === 'perhaps') best = reach;
  }
  return best;
}

function hostsOf({ scope: { hosts } }: View): readonly Host[] {
  return hosts === undefined || hosts.length > manyHosts ? [undefined] : hosts;
}

/** Determines whether the enclosing includes choose the file that contains the task. */
function chosenOn(view: View, host: Host): Reach {
  return allOf(
    view.choices.map(({ include, formula, value }) => () => {
      const trial = tryOut(view, include, host, formula);
      return trial.value === undefined ? 'perhaps' : trial.value === value ? 'certain' : 'never';
    }),
  );
}

function holds({ value }: Trial): Reach {
  if (value === undefined) return 'perhaps';
  return (isMapping(value) || isList(value) ? !isEmpty(value) : value) ? 'certain' : 'never';
}

/** A formula that has a value may have read the name in another place than the branch in question. */
function reads({ asked, isSure, value }: Trial, name: string): Reach {
  if (asked.has(name)) return isSure && value === undefined ? 'certain' : 'perhaps';
  return value === undefined ? 'perhaps' : 'never';
}

/** Loops that search for their items, or take them from inside the values that they are given. */
const searching: ReadonlySet<Loop['kind']> = new Set([
  'fileglob',
  'filetree',
  'ini',
  'inventory_hostnames',
  'lines',
  'nested',
  'subelements',
  'url',
  'varnames',
]);

function hasItems(view: View, entry: Task | Include, host: Host): Reach {
  const { loop } = entry;
  if (loop === undefined) return 'certain';
  if (searching.has(loop.kind)) return 'perhaps';
  const flattens = loop.kind !== 'loop' && loop.kind !== 'list';
  const isItem = (term: Term): boolean => !flattens || (term.kind !== 'template' && term.kind !== 'list');
  if (loop.term.kind === 'list' && loop.term.items.some(isItem)) return 'certain';
  const { value } = trialOf(view, entry, host, (scope) => evaluateTerm(loop.term, scope));
  if (value === undefined) return 'perhaps';
  return isEmpty(flattens && isList(value) ? value.flat() : value) ? 'never' : 'certain';
}

function isEmpty(value: Value): boolean {
  return isMapping(value) ? value.size === 0 : isList(value) && value.length === 0;
}

/**
 * Returns the distinct values of a formula on the hosts of the play, or `undefined` if they are known only at run time.
 */
export function valuesOf(view: View, entry: Task | Include, formula: Formula): readonly Value[] | undefined {
  const values = new Set<Value>();
  for (const host of hostsOf(view)) {
    const { value } = tryOut(view, entry, host, formula);
    if (value === undefined) return undefined;
    values.add(value);
  }
  return [...values];
}

/** Returns the definitions of a variable that win on the hosts of the play, as far as they are known before the run. */
export function termsOf(view: View, entry: Task | Include, name: string): ReadonlySet<Term> {
  const known = hostsOf(view).filter((host) => !isDynamic(view, entry, host, name));
  const winners = known.map((host) => layersOf(view, entry, host).findLast((layer) => layer.has(name)));
  return new Set(winners.flatMap((layer) => layer?.get(name)?.term ?? []));
}

interface Trial {
  /** True if every value that was read is known before the run. */
  readonly isSure: boolean;
  /** Absent if it is not sure, or if the evaluation fails. */
  readonly value: Value | undefined;
  readonly asked: ReadonlySet<string>;
}

function tryOut(view: View, entry: Task | Include, host: Host, formula: Formula): Trial {
  return trialOf(view, entry, host, (scope) => evaluateFormula(formula, scope));
}

function trialOf(view: View, entry: Task | Include, host: Host, evaluate: (scope: Environment) => Outcome): Trial {
  const asked = new Set<string>();
  const { env } = view.scope.world.loading.options;
  let isSure = true;
  let listsNames = false;
  const unsure = <T>(value: T): T => {
    isSure = false;
    return value;
  };
  const scope = createScope({
    layers: layersOf(view, entry, host),
    magic: (name) => {
      asked.add(name);
      const known = magicOf(view, entry, host, name);
      return known === undefined && isDynamic(view, entry, host, name) ? unsure(undefined) : known;
    },
    names: () => {
      listsNames = true;
      return [];
    },
    answer: (request) => {
      const text = request.kind === 'env' ? env?.(request.name) : undefined;
      return text === undefined ? unsure(undefined) : { kind: 'text', text };
    },
    now: () => unsure(0),
    random: () => unsure(0),
  });
  const outcome = evaluate(scope);
  // A failure lists the names too, for its suggestion.
  return { isSure, asked, value: isSure && !listsNames && outcome.kind === 'value' ? outcome.value : undefined };
}

/** Returns true if the variable may be set during the run, or differs between hosts that are not known. */
function isDynamic(view: View, entry: Task | Include, host: Host, name: string): boolean {
  const { scope, locals } = view;
  const { world, play } = scope;
  const { loop } = entry;
  const { extraVars, extraVarNames } = world.loading.options;
  if (extraVarNames.includes(name)) return extraVars?.has(name) !== true;
  const isOwn = play.vars.has(name) || entry.keywords.vars.some((layer) => layer.has(name));
  return (
    world.open ||
    scope.open ||
    world.global.has(name) ||
    locals.has(name) ||
    scope.uncertain.has(name) ||
    (host === undefined && !isOwn && (scope.inventory?.has(name) ?? !globalNames.includes(name))) ||
    play.varsPrompt.some((prompt) => prompt.name === name) ||
    name === loop?.control.loopVar ||
    name === loop?.control.indexVar ||
    name.startsWith('ansible_') ||
    (isBuiltIn(name) && !globalNames.includes(name))
  );
}

/** Returns the layers of variables that are known before the run. */
function layersOf(view: View, entry: Task | Include, host: Host): readonly Variables[] {
  const { play, files, world } = view.scope;
  const { inventory, extraVars } = world.loading.options;
  const none: Variables = new Map();
  return inOrder({
    roles: play.roles,
    role: entry.role,
    inventory: inventory === undefined || host === undefined ? [] : hostLayers(inventory, host, play.baseDir),
    facts: none,
    play,
    files,
    own: entry.keywords.vars,
    includeVars: none,
    setFacts: none,
    extra: extraVars ?? none,
  });
}

/** Returns the value of a variable that hlb sets itself, if it is known before the run. */
function magicOf(view: View, entry: Task | Include, host: Host, name: string): Value | undefined {
  const { world, play } = view.scope;
  const inventory = world.openGroups || world.addedGroups.size > 0 ? undefined : world.loading.options.inventory;
  switch (name) {
    case 'inventory_hostname':
      return host;
    case 'inventory_hostname_short':
      return host?.split('.')[0];
    case 'group_names':
      return inventory === undefined || host === undefined ? undefined : groupNames(inventory, host);
    case 'groups':
      return inventory === undefined ? undefined : groupsDictionary(inventory);
    case 'playbook_dir':
      return play.baseDir;
    case 'role_name':
      return entry.role?.name;
    case 'role_path':
      return entry.role?.path;
    default:
      return undefined;
  }
}
