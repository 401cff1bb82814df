import type { Diagnostic } from '../../../core/diagnostic.ts';
import { oneSlipAway } from '../../../core/near.ts';
import type { Location } from '../../../core/source.ts';
import { closest } from '../../../core/suggest.ts';
import { shortName } from '../../../language/expr/types/attribute.ts';
import { aliasesOf, parameterName } from '../../../modules/contract/arguments.ts';
import { computedModule } from '../../../modules/contract/computed-module.ts';
import type { Module } from '../../../modules/contract/define.ts';
import { isKnownElsewhere } from '../../../modules/contract/known-elsewhere.ts';
import { unknownModule } from '../../../modules/contract/unknown-module.ts';
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../../language/yaml/node.ts';
import { isOpen } from './arguments/validate.ts';
import { findBridged, isOfAnsible } from './bridged.ts';
import { asMeant, type Fields, nearestKeyword, unknownKey } from './fields.ts';
import { part } from '../key-value.ts';
import { findKeyword, type Holder, keywordsOf } from '../keywords.ts';
import type { Loading } from '../loading.ts';
import { isNothing, readTerm } from './text.ts';
import { kindOf, scalarText } from './values.ts';
import type { Where } from './where.ts';

/** The module or inclusion of a task, with its arguments as written. */
export interface Action {
  /** The name as written. */
  readonly name: string;
  readonly at: Location;
  readonly does: { readonly kind: 'module'; readonly module: Module } | { readonly kind: Inclusion };
  readonly value: YamlNode;
  /** True for `local_action`. */
  readonly local: boolean;
  /**
   * Parameters written beside the module instead of below it. They were reported there, so they are not reported as
   * missing too.
   */
  readonly beside: readonly string[];
  /** The name of the module, if a template computes it. */
  readonly computed?: YamlScalar;
  /** The error that no module has this name. */
  readonly errors?: readonly Diagnostic[];
}

export type ModuleAction = Action & { readonly does: Extract<Action['does'], { readonly kind: 'module' }> };

export function isOfModule(action: Action): action is ModuleAction {
  return action.does.kind === 'module';
}

/** The action of a task, and its fields with misspelt keywords replaced by those that were meant. */
export interface ReadAction {
  readonly fields: Fields;
  readonly action: Action;
}

export type Inclusion = 'include_tasks' | 'import_tasks' | 'include_role' | 'import_role';
const inclusions: readonly Inclusion[] = ['include_tasks', 'import_tasks', 'include_role', 'import_role'];

/** Returns the inclusion with this name. `ansible.builtin.import_tasks` is `import_tasks`. */
export function inclusionOf(name: string): Inclusion | undefined {
  const short = name.replace(/^ansible\.(builtin|legacy)\./, '');
  return inclusions.find((one) => one === short);
}

interface Candidate {
  readonly name: string;
  readonly entry: YamlEntry;
  readonly does: Action['does'] | undefined;
}

const keywordsOfTasks = keywordsBeside('task');
const keywordsOfHandlers = keywordsBeside('handler');

function keywordsBeside(holder: Holder): ReadonlySet<string> {
  const holders: readonly Holder[] = ['include', 'import', holder];
  return new Set(holders.flatMap(keywordsOf));
}

/**
 * Returns the action of a task. Reports a task with no action, several actions or an unknown one, and every key that is
 * neither a keyword nor an action. Instead of an unknown module it returns the one that was probably meant, or
 * `unknownModule`, so that one mistake does not hide others in the same task.
 */
export function readAction(where: Where, fields: Fields, holder: 'task' | 'handler'): ReadAction {
  const { loading } = where;
  const keywords = holder === 'task' ? keywordsOfTasks : keywordsOfHandlers;
  const native: Candidate[] = [];
  fields.entries.forEach((entry, name) => {
    if (!keywords.has(name) && !name.startsWith('with_')) native.push({ name, entry, does: meaningOf(loading, name) });
  });
  const older = [fields.entries.get('action'), fields.entries.get('local_action')].filter((one) => one !== undefined);
  const isNative = older.length > 0 || native.some(({ does }) => does !== undefined);
  const all = isNative ? native : native.map((one) => ({ ...one, does: bridgedMeaningOf(where, fields, one.name) }));
  const known = all.filter(({ does }) => does !== undefined);
  const unknown = all.filter(({ does }) => does === undefined);

  if (known.length + older.length > 1) reportSeveral(loading, fields, known, older);
  const [only] = known;
  const [old] = older;
  const missing = only === undefined && old === undefined ? pickMisspelt(loading, unknown, holder) : undefined;
  const beside: { readonly name: string; readonly entry: YamlEntry }[] = [];
  const misspelt: string[] = [];
  for (const { name, entry } of unknown) {
    if (entry === missing?.entry) continue;
    if (only !== undefined && looksIndented(only, entry, name)) {
      beside.push({ name, entry });
    } else {
      unknownKey(loading, name, entry, holder, loading.options.registry.names());
      misspelt.push(name);
    }
  }
  const meant = misspelt.length === 0 ? fields : asMeant(fields, misspelt, [...keywords]);
  const found = (action: Action): ReadAction => ({ fields: meant, action });
  if (only?.does !== undefined) {
    const { name, entry, does } = only;
    misplaced(loading, name, beside);
    const at = entry.key.at;
    return found({ name, at, does, value: entry.value, local: false, beside: beside.map((one) => one.name) });
  }
  if (old !== undefined) return found(olderForm(where, fields, old));
  if (missing !== undefined) {
    const { entry, name } = missing;
    reportUnknownModule(where, fields, name, entry.key.at);
    return found({ ...meantModule(loading, name, entry.value), at: entry.key.at, value: entry.value, ...plain });
  }
  if (!unknown.some(({ name }) => findKeyword(name)?.where.includes('block'))) reportNoAction(loading, fields, holder);
  return found(noAction(fields.at));
}

const plain = { local: false, beside: [] };

/** Stands for an action that is missing or cannot be read. */
function noAction(at: Location): Action {
  const value: YamlScalar = { kind: 'scalar', value: null, text: '', style: 'plain', at, place: () => at };
  return { name: unknownModule.name, at, does: { kind: 'module', module: unknownModule }, value, ...plain };
}

/** Returns the action that a misspelt name stands for, if most of the parameters that it is given are its own. */
function meantModule(loading: Loading, name: string, value: YamlNode): Pick<Action, 'name' | 'does'> {
  const near = nearestModule(loading, name);
  const does = near === undefined ? undefined : meaningOf(loading, near);
  if (near === undefined || does === undefined || (does.kind === 'module' && !takesMost(does.module, value)))
    return { name, does: { kind: 'module', module: unknownModule } };
  return { name: near, does };
}

function takesMost(module: Module, value: YamlNode): boolean {
  if (value.kind !== 'mapping' || isOpen(module)) return true;
  const known = value.entries.filter(({ key }) => parameterName(module, scalarText(key)) in module.params.shape);
  return known.length * 2 >= value.entries.length;
}

function meaningOf(loading: Loading, name: string): Action['does'] | undefined {
  const inclusion = inclusionOf(name);
  if (inclusion !== undefined) return { kind: inclusion };
  const module = loading.options.registry.find(name);
  return module === undefined ? undefined : { kind: 'module', module };
}

function bridgedMeaningOf(where: Where, fields: Fields, name: string): Action['does'] | undefined {
  const module = findKeyword(name) === undefined ? findBridged(where, fields, name) : undefined;
  return module === undefined || 'because' in module ? undefined : { kind: 'module', module };
}

/**
 * Picks the unknown key that was probably meant as the action: a qualified name or one of Ansible's, one similar to a
 * module name, or the only unknown key if it is not similar to a keyword.
 */
function pickMisspelt(loading: Loading, unknown: readonly Candidate[], holder: Holder): Candidate | undefined {
  const free = unknown.filter((one) => findKeyword(one.name) === undefined);
  const isNear = (one: Candidate): boolean => nearestModule(loading, one.name) !== undefined;
  const isKeyword = (one: Candidate): boolean => nearestKeyword(one.name, holder) !== undefined;
  return (
    free.find((one) => one.name.includes('.') || isKnownElsewhere(one.name)) ??
    free.find((one) => isNear(one) && !isKeyword(one)) ??
    free.find((one) => !isKeyword(one)) ??
    free.find(isNear)
  );
}

/** Returns the module or inclusion that a misspelt name probably means. */
function nearestModule(loading: Loading, name: string): string | undefined {
  const short = shortName(name);
  if (isKnownElsewhere(short)) return undefined;
  if (/^(ansible\.(builtin|legacy)\.)?[^.]+$/.test(name)) return closest(short, moduleNames(loading));
  // Collections have thousands of modules, so only a slip in a full name that hlb has counts.
  const { registry } = loading.options;
  const fullNames = registry.names().flatMap((one) => registry.find(one)?.aliases ?? []);
  return oneSlipAway(name, [...fullNames, ...inclusions.map((one) => `ansible.builtin.${one}`)]);
}

function moduleNames(loading: Loading): readonly string[] {
  return [...loading.options.registry.names(), ...inclusions];
}

function reportUnknownModule(where: Where, fields: Fields, name: string, at: Location): void {
  const { loading } = where;
  if (loading.options.brokenModules?.includes(name) === true) return;
  if (shortName(name) === 'include') {
    loading.report.error(
      'playbook/unknown-module',
      at,
      `"${name}" was removed from Ansible, its meaning was unclear`,
      'Write import_tasks (read before the play runs) or include_tasks (read when its turn comes)',
    );
    return;
  }
  const near = nearestModule(loading, name);
  const found = findBridged(where, fields, name);
  if (found !== undefined && 'because' in found && (found.isUnknown !== true || near === undefined)) {
    loading.report.error('playbook/unknown-module', at, `The module "${name}" ${found.because}`, found.help);
    return;
  }
  const isOn = loading.options.bridge !== undefined;
  const otherwise = isOn
    ? 'Neither hlb nor a library/ or an installed collection has it'
    : 'Set "ansible_modules: true" in hlb.yml to run the module of Ansible, or use one that hlb has';
  const help =
    near === undefined
      ? otherwise
      : isOn || !isOfAnsible(where, name)
        ? `Did you mean "${near}"?`
        : `Did you mean "${near}"? If not, set "ansible_modules: true" in hlb.yml to run the module of Ansible`;
  loading.report.error('playbook/unknown-module', at, `Unknown module "${name}"`, help);
}

function reportSeveral(
  loading: Loading,
  fields: Fields,
  known: readonly Candidate[],
  older: readonly YamlEntry[],
): void {
  const keys = [...known.map((one) => one.entry.key), ...older.map((entry) => entry.key)];
  const [first, second] = keys.sort((a, b) => a.at.start - b.at.start);
  loading.report.error(
    'playbook/several-actions',
    second?.at ?? fields.at,
    `A task does one thing, this one names ${keys.map((key) => `"${scalarText(key)}"`).join(' and ')}`,
    'Begin a task of its own with "- "',
    first === undefined ? undefined : [{ message: 'The first one', at: first.at }],
  );
  // The task continues with the first one. Of the others, at least the templates are checked.
  for (const { entry } of known.slice(1)) readTerm(loading, entry.value);
}

function reportNoAction(loading: Loading, fields: Fields, holder: 'task' | 'handler'): void {
  if (isCutShort(loading, fields.at)) return;
  const [first] = fields.entries.values();
  loading.report.error(
    'playbook/no-action',
    first?.key.at ?? fields.at,
    `This ${holder} names no module, so it would do nothing`,
    'Add a line such as "command: ..."',
  );
}

/** Returns true if the task ends at a line with a reported YAML error. Its module may be on that line. */
function isCutShort(loading: Loading, { source, end }: Location): boolean {
  const behind = loading.report
    .all()
    .find(({ code, at }) => code.startsWith('yaml/') && at?.source.path === source.path && at.start >= end);
  return behind?.at !== undefined && !/^\s*- /m.test(source.text.slice(end, behind.at.start));
}

/** Returns true for a parameter that is written beside its module instead of below it. */
function looksIndented(action: Candidate, entry: YamlEntry, name: string): boolean {
  if (action.does?.kind !== 'module') return false;
  const { value } = action.entry;
  const isEmpty = isNothing(value);
  const { shape } = action.does.module.params;
  const known = Object.entries(shape).some(([field, schema]) => field === name || aliasesOf(schema).includes(name));
  return known && (isEmpty || entry.key.at.start > action.entry.key.at.start);
}

/** Reports all misplaced parameters in one diagnostic, because they are one mistake. */
function misplaced(
  loading: Loading,
  action: string,
  beside: readonly { readonly name: string; readonly entry: YamlEntry }[],
): void {
  const [first, ...others] = beside;
  if (first === undefined) return;
  const last = others.at(-1);
  const names = [first, ...others.slice(0, -1)].map(({ name }) => `"${name}"`).join(', ');
  loading.report.error(
    'playbook/misplaced-parameter',
    first.entry.key.at,
    last === undefined
      ? `${names} is a parameter of "${action}" and is beside it`
      : `${names} and "${last.name}" are parameters of "${action}" and are beside it`,
    `Indent ${last === undefined ? 'it, so that it is' : 'them, so that they are'} below "${action}:"`,
  );
}

/** Reads the older forms `action: copy src=a dest=b` and `action: {module: copy, src: a}`. */
function olderForm(where: Where, fields: Fields, entry: YamlEntry): Action {
  const { loading } = where;
  const local = scalarText(entry.key) === 'local_action';
  const found = entry.value.kind === 'mapping' ? fromMapping(loading, entry.value) : fromText(loading, entry.value);
  if (found === undefined) return noAction(entry.key.at);
  if (found.name.includes('{{')) {
    const module = computedModule((name) => loading.options.registry.find(name) ?? findBridged(where, fields, name));
    return { ...found, does: { kind: 'module', module }, local, beside: [] };
  }
  const does = meaningOf(loading, found.name) ?? bridgedMeaningOf(where, fields, found.name);
  if (does === undefined) {
    reportUnknownModule(where, fields, found.name, found.at);
    return { ...found, ...meantModule(loading, found.name, found.value), local, beside: [] };
  }
  return { ...found, does, local, beside: [] };
}

type Split = Pick<Action, 'name' | 'at' | 'value' | 'computed'>;

function fromText(loading: Loading, node: YamlNode): Split | undefined {
  if (node.kind !== 'scalar' || typeof node.value !== 'string') {
    loading.report.error(
      'args/not-a-mapping',
      node.at,
      `action expects a module and its arguments, found ${kindOf(node)}`,
    );
    return undefined;
  }
  const [, before = '', name = '', blank = ''] = /^(\s*)((?:\{\{.*?\}\}|\S)+)(\s*)/.exec(node.value) ?? [];
  const from = before.length + name.length + blank.length;
  return {
    name,
    ...(name.includes('{{') ? { computed: part(node, node.value, before.length, before.length + name.length) } : {}),
    at: node.place(before.length, before.length + name.length),
    value: from >= node.value.length ? nothing(node) : part(node, node.value, from, node.value.length),
  };
}

function fromMapping(loading: Loading, node: YamlMapping): Split | undefined {
  const module = node.entries.find((entry) => scalarText(entry.key) === 'module');
  if (module?.value.kind !== 'scalar' || typeof module.value.value !== 'string') {
    loading.report.error('playbook/no-action', node.at, 'action names no module', 'Add "module: ..." to it');
    return undefined;
  }
  const name = module.value.value.trim();
  const entries = node.entries.filter((entry) => entry !== module);
  const computed = name.includes('{{') ? { computed: module.value } : {};
  return { name, at: module.value.at, value: { ...node, entries }, ...computed };
}

function nothing(node: YamlScalar): YamlScalar {
  return { ...node, value: null, text: '', style: 'plain' };
}
