import { isSlip } from '../../../core/diagnostic.ts';
import type { Location } from '../../../core/source.ts';
import { isList } from '../../../language/expr/types/filters.ts';
import { elementOf, type Type, type TypeOfName, unknown } from '../../../language/expr/types/type.ts';
import { isLocalhost } from '../../inventory/address.ts';
import type { Term } from '../../../language/vars/term.ts';
import type { Loading } from '../loading.ts';
import { namedFactsOf } from '../named-facts.ts';
import { variableFiles } from '../read/role/role-files.ts';
import { literalOfTerm } from '../read/text.ts';
import { readVariablesFile } from '../read/variables.ts';
import { findFile, meant, type SearchFrom, similarFile } from '../search.ts';
import type { Task } from '../tree.ts';
import { possibleFiles, reportUnread } from './computed-files.ts';
import { possibleTexts } from './literal-arguments.ts';
import { typeOf } from './loop-type.ts';
import { attemptType, resultType } from './result-type.ts';
import { addSource, addVariables, anything, everyLayer, type Sources } from './sources.ts';
import { typeOfTerm } from './type.ts';
import type { PlayScope, World } from './world.ts';

/** Records the variables that a task sets for later tasks. `ofName` gives the types of the variables that it reads. */
export function define(scope: PlayScope, task: Task, ofName: TypeOfName = () => unknown): void {
  const { world } = scope;
  const { global } = world;
  if (task.loop?.control.computedVar !== undefined) world.open = true;
  world.writesHere ||= mayWriteHere(scope, task);
  if (task.register !== undefined) addSource(global, task.register, { type: resultType(task), at: task.at });
  if (task.register !== undefined) world.registered.add(task.register);
  switch (task.module.name) {
    case 'set_fact':
      return setFacts(world, task, ofName);
    case 'include_vars':
      return includeVars(scope, task);
    case 'add_host':
      return addHost(world, task);
    case 'group_by':
      return groupBy(world, task);
    case 'setup':
    case 'gather_facts':
      world.facts = true;
      return;
    case 'service_facts':
    case 'package_facts':
      for (const name of namedFactsOf(task)) addSource(global, name, anything);
      return;
    case 'meta':
      if (argument(task, task.module.freeForm ?? '') === 'refresh_inventory') {
        world.open = true;
        world.openGroups = true;
      }
      return;
    default:
      if ('ansible_facts' in task.module.returns.shape) world.open = true;
  }
}

/** Returns true if a task can create files on the controller: it fetches one, or it may run there. */
function mayWriteHere(scope: PlayScope, task: Task): boolean {
  if (task.module.name === 'fetch' || (task.module.name === 'synchronize' && argument(task, 'mode') === 'pull'))
    return true;
  const { delegateTo, connection } = task.keywords;
  const isHere = (term: Term): boolean => isLocalhost(literalOfTerm(term) ?? 'localhost');
  if (delegateTo !== undefined) return isHere(delegateTo);
  if (connection !== undefined && literalOfTerm(connection) !== 'local') return false;
  const isLocal = scope.inventory?.get('ansible_connection')?.some(({ term }) => literalOfTerm(term) === 'local');
  if (isLocal === true && (task.args.entries.has('dest') || task.module.farReaching === true)) return true;
  const { hosts } = scope.play;
  if (scope.hosts?.some(isLocalhost) === true) return true;
  return connection !== undefined || (hosts.kind === 'list' ? hosts.items : [hosts]).some(isHere);
}

/** Returns the result of a task, and what set_fact sets, as its own `until`, `changed_when` and `failed_when` see it. */
export function ownResult(task: Task): Sources {
  const own: Sources = new Map();
  if (task.module.name === 'set_fact')
    for (const [name] of argumentsOf(task)) if (name !== undefined) own.set(name, [anything]);
  if (task.register !== undefined) own.set(task.register, [{ type: attemptType(task), at: task.at }]);
  return own;
}

export function argument(task: Task, name: string): string | undefined {
  return literalOfTerm(task.args.entries.get(name));
}

function setFacts(world: World, task: Task, ofName: TypeOfName): void {
  for (const [name, term] of argumentsOf(task)) {
    if (name === undefined) world.open = true;
    else if (name !== 'cacheable') addSource(world.global, name, { type: typeOfFact(term, ofName), at: term.at });
  }
}

/** A computed list keeps the type of its elements. Other computed values are unknown: set_fact converts some of them. */
function typeOfFact(term: Term, ofName: TypeOfName): Type {
  const computed = term.kind === 'template' ? typeOf(term, ofName) : unknown;
  return isList(computed) && elementOf(computed).kind !== 'unknown' ? computed : typeOfTerm(term);
}

/** Returns the arguments as pairs of name and value. A name that is known only at run time is `undefined`. */
function argumentsOf({ args }: Task): readonly (readonly [string | undefined, Term])[] {
  if (args.kind === 'mapping') return [...args.entries];
  const { term } = args;
  if (term.kind !== 'mapping') return [[undefined, term]];
  return term.entries.map(({ key, value }) => [literalOfTerm(key), value]);
}

/**
 * Records the variables of an include_vars. For a computed name, all files that match are read. A folder can define any
 * name.
 */
function includeVars({ world, play }: PlayScope, task: Task): void {
  const { loading } = world;
  const args = task.args.kind === 'mapping' ? task.args.entries : new Map<string, Term>();
  const from = { file: task.file, role: task.role, baseDir: play.baseDir };
  const term = args.get('file');
  const dir = literalOfTerm(args.get('dir'));
  const folder = dir === undefined ? undefined : findFile(loading.options, from, 'vars', dir);
  // These files are read only for what hlb lacks in them.
  for (const path of folder === undefined ? [] : variableFiles(loading, folder)) addFile(loading, new Map(), path);
  const into = args.get('name');
  if (into !== undefined) {
    for (const path of (term && possibleFiles(loading, from, 'vars', term, task)) ?? [])
      addFile(loading, new Map(), path);
    const name = literalOfTerm(into);
    if (name === undefined) world.open = true;
    else addSource(world.global, name, anything);
    return;
  }
  const literal = term === undefined ? undefined : possibleTexts(term, task.loop);
  for (const name of literal ?? []) {
    const path = findFile(loading.options, from, 'vars', name);
    const similar = path ?? similarFile(loading.options, from, 'vars', name);
    if (path !== undefined) addVariables(world.global, readVariablesFile(loading, path, 'include-vars', path));
    else if (similar !== undefined) addFile(loading, world.global, similar);
    else world.open = true;
  }
  if (literal !== undefined) return;
  const paths = term === undefined ? undefined : possibleFiles(loading, from, 'vars', term, task);
  if (paths === undefined) world.open = true;
  for (const path of paths ?? []) addFile(loading, world.global, path);
}

/**
 * Adds the variables of a file that may never be read, and returns their names. What is wrong in it is only a warning.
 */
function addFile(loading: Loading, sources: Sources, path: string): Iterable<string> {
  // A name such as "{{ site }}.yml" also matches playbooks.
  if (loading.ifRead().yaml(path)?.root?.kind === 'sequence') return [];
  const variables = readVariablesFile(loading.ifRead(), path, 'include-vars', path);
  addVariables(sources, variables);
  return variables.keys();
}

/** Adds the variables of all hosts and groups, because hosts can join groups from here on. */
function openInventory(world: World): void {
  const { inventory } = world.loading.options;
  for (const layer of inventory === undefined ? [] : everyLayer(inventory)) addVariables(world.global, layer);
}

function addHost(world: World, task: Task): void {
  openInventory(world);
  for (const [name, term] of argumentsOf(task)) {
    if (name === undefined) {
      world.open = true;
      world.openGroups = true;
    } else if (['name', 'groups', 'group', 'groupname', 'hostname', 'host'].includes(name)) addNames(world, task, term);
    else addSource(world.global, name, anything);
  }
}

function groupBy(world: World, task: Task): void {
  openInventory(world);
  if (task.args.kind === 'dynamic') world.openGroups = true;
  else for (const name of ['key', 'parents']) addNames(world, task, task.args.entries.get(name));
}

/** Records hosts and groups that a later play can use. */
function addNames(world: World, task: Task, term: Term | undefined): void {
  if (term === undefined) return;
  if (term.kind === 'list') return term.items.forEach((item) => addNames(world, task, item));
  const text = literalOfTerm(term);
  if (text === undefined) world.openGroups = true;
  for (const name of text?.split(',') ?? []) {
    world.addedGroups.add(name.trim());
    if (task.keywords.when.length === 0 && task.loop === undefined) world.certainGroups.add(name.trim());
  }
}

/**
 * Records the variables of a play's vars_files. Of alternatives, all existing files count, because the set of existing
 * files can change.
 */
export function defineVarsFiles(scope: PlayScope): void {
  const { world, play, sources } = scope;
  const { loading } = world;
  const from = { file: play.at.source.path, role: undefined, baseDir: play.baseDir };
  for (const { candidates, at } of play.varsFiles) {
    const names = candidates.map(literalOfTerm);
    const literal = names.flatMap((name) =>
      name === undefined ? [] : [findFile(loading.options, from, 'vars', name)],
    );
    for (const path of literal) {
      if (path === undefined) continue;
      const variables = readVariablesFile(loading, path, 'vars-file', path);
      addVariables(sources, variables);
      if (candidates.length === 1) scope.files.push(variables);
      else for (const name of variables.keys()) scope.uncertain.add(name);
    }
    const computed = candidates.filter((_, index) => names[index] === undefined);
    for (const candidate of computed) {
      const paths = possibleFiles(loading, from, 'vars', candidate);
      if (paths === undefined) scope.open = true;
      if (paths === undefined) reportUnread(loading, candidate, 'variables');
      for (const path of paths ?? []) for (const name of addFile(loading, sources, path)) scope.uncertain.add(name);
    }
    if (computed.length === 0 && literal.every((path) => path === undefined))
      reportMissingFile(
        scope,
        from,
        names.flatMap((name) => name ?? []),
        at,
      );
  }
}

/** Ansible skips an entry of `vars_files` without a file, and trees use that for optional settings. */
function reportMissingFile(scope: PlayScope, from: SearchFrom, names: readonly string[], at: Location): void {
  const { loading, writesHere } = scope.world;
  const [first = ''] = names;
  const similar = similarFile(loading.options, from, 'vars', first);
  const error = {
    code: 'playbook/file-not-found',
    severity: 'error',
    at,
    message: names.length === 1 ? `There is no variables file "${first}"` : 'None of these variables files is there',
    help: meant(similar) ?? 'Create it, or remove the entry',
  } as const;
  if (similar !== undefined && isSlip(error)) {
    loading.report.add([error]);
    addFile(loading, scope.sources, similar);
    return;
  }
  loading.report.add([{ ...error, severity: 'warning', help: meant(similar) ?? 'The play runs without it' }]);
  scope.mayFail.push(error);
  // An earlier play may write it.
  scope.open ||= writesHere;
}
