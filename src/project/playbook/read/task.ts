import { type Diagnostic, ifReached, isSlip } from '../../../core/diagnostic.ts';
import { parameterName } from '../../../modules/contract/arguments.ts';
import type { Term } from '../../../language/vars/term.ts';
import type { YamlMapping, YamlScalar } from '../../../language/yaml/node.ts';
import { unknownModule } from '../../../modules/contract/unknown-module.ts';
import { type Action, isOfModule, type ModuleAction, readAction, type ReadAction } from './action.ts';
import { readArguments } from './arguments/arguments.ts';
import { checkBackground } from './background.ts';
import { withoutDelegation } from './delegation.ts';
import { type Fields, fieldsOf, refuseKeywords, unknownKey } from './fields.ts';
import { type Disruption, inherit, type OwnKeywords } from '../inherit.ts';
import { findKeyword, type Holder } from '../keywords.ts';
import type { Loading } from '../loading.ts';
import { changingErrors } from './report.ts';
import { readLoop } from './loop.ts';
import { withGroupDefaults } from './module-defaults.ts';
import { checkWords, ownKeywords } from './own-keywords.ts';
import { type RawArguments, rawArguments } from './arguments/raw-arguments.ts';
import { isNothing, literalOfTerm, readTerm } from './text.ts';
import type { Task } from '../tree.ts';
import { conditions, literalTexts, literalWord, numberTerm, textTerm, textTerms } from './values.ts';
import { readVariableName } from './variables.ts';
import type { Where } from './where.ts';

const disruptions = ['nothing', 'balancer', 'api_server', 'etcd', 'node'] as const;

/** Reads the fields and the action of a task. */
export function readTaskAction(where: Where, node: YamlMapping, holder: 'task' | 'handler'): ReadAction {
  const fields = fieldsOf(node);
  refuseKeywords(where.loading, fields);
  // Ansible too refuses a misspelt module wherever it stands.
  const { loading, errors } = holdingErrors(
    where.loading,
    (one) => one.code === 'playbook/unknown-module' && !isSlip(one),
  );
  const read = readAction({ ...where, loading }, fields, holder);
  if (errors.length === 0) return read;
  if (!isOfModule(read.action)) where.loading.report.add(errors);
  return { ...read, action: { ...read.action, errors } };
}

/**
 * Returns a reading that reports some errors as warnings, and collects them. They fail only a host that runs the task, and
 * check/only-if.ts decides whether one does.
 */
function holdingErrors(
  loading: Loading,
  isHeld: (error: Diagnostic) => boolean,
): { readonly loading: Loading; readonly errors: readonly Diagnostic[] } {
  const errors: Diagnostic[] = [];
  const report = changingErrors(loading.report, (error) => {
    if (!isHeld(error)) return error;
    errors.push(error);
    return ifReached(error);
  });
  return { loading: { ...loading, report }, errors };
}

/** Keywords that imported tasks do not inherit. Ansible accepts them on an import and ignores them. */
const ofOneTask = new Set(['async', 'poll', 'until', 'retries', 'delay', 'changed_when', 'failed_when']);

/** Reports keywords that other kinds of task can carry but this one cannot. */
export function checkHolder(where: Where, fields: Fields, holder: Holder, action: Action): void {
  for (const [name, entry] of fields.entries) {
    const keyword = findKeyword(name);
    if (keyword === undefined || keyword.type === 'refused' || keyword.where.includes(holder)) continue;
    if (entry === fields.entries.get(action.name)) continue;
    if (holder === 'import' && ofOneTask.has(name)) {
      const message = `"${name}" does nothing on an import: what is imported does not have it from there`;
      where.loading.report.warning(
        'playbook/misplaced-keyword',
        entry.key.at,
        message,
        'Write it on the tasks themselves',
      );
      continue;
    }
    unknownKey(where.loading, name, entry, holder);
  }
}

/** Reads a task that runs a module. */
export function readModuleTask(
  where: Where,
  fields: Fields,
  action: ModuleAction,
  holder: 'task' | 'handler',
  id: string,
): Task {
  const { loading, inherited } = where;
  const { module } = action.does;
  checkHolder(where, fields, holder, action);
  const name =
    nameOf(where, fields) ?? (action.computed === undefined ? undefined : readTerm(loading, action.computed));
  const keywordsHere = ownKeywords(loading, fields, 'task', originOf(holder, name));
  const local: Partial<Task['keywords']> = action.local
    ? { delegateTo: { kind: 'constant', value: 'localhost', at: action.at } }
    : {};
  const held = holdingErrors(loading, () => true);
  const all = withGroupDefaults(module, inherit(inherited.keywords, { ...keywordsHere, ...local }));
  const keywords = withoutDelegation(held.loading, module, all);
  checkWords(held.loading, keywords);
  const defaulted = new Set([
    ...keywords.moduleDefaults.flatMap((defaults) => defaultedBy(defaults.get(module.name))),
    ...action.beside.map((one) => parameterName(module, one)),
  ]);
  const own = rawArguments(held.loading, action.value, fields.get('args'), {
    what: `"${action.name}"`,
    freeForm: module.freeForm,
    isOption: (option) =>
      action.computed !== undefined ||
      (isOption(module.name, module.freeForm, option) && Object.hasOwn(module.params.shape, option)),
  });
  const raw = action.computed === undefined ? own : withModule(own, action.computed);
  const register = fields.get('register');
  const registered =
    register === undefined || isNothing(register) ? undefined : readVariableName(loading, register, 'register');
  const loop = readLoop(loading, fields);
  const rest = readRest(where, fields);
  checkBackground(held.loading, action.name, module.name, rest.async);
  const args: Task['args'] =
    raw === undefined
      ? { kind: 'mapping', entries: new Map(), at: action.at }
      : readArguments(held.loading, module, raw, action, defaulted);
  const errors = [...(action.errors ?? []), ...held.errors];
  // The engine acts on "meta" itself, and some of its actions ignore conditions.
  if (module.name === 'meta') loading.report.add(errors);
  return {
    kind: 'task',
    id,
    at: fields.at,
    keywords,
    file: where.file,
    action: action.name,
    // Without its arguments, which were reported, the rest of the task is still checked.
    module: raw === undefined ? unknownModule : module,
    args,
    ...(errors.length === 0 ? {} : { errors }),
    ...(name === undefined ? {} : { name }),
    ...(where.role === undefined ? {} : { role: where.role }),
    ...(loop === undefined ? {} : { loop }),
    ...(registered === undefined ? {} : { register: registered }),
    ...rest,
  };
}

/** Adds the computed name of the module to its arguments. */
function withModule(raw: RawArguments | undefined, name: YamlScalar): RawArguments | undefined {
  if (raw === undefined) return undefined;
  const key: YamlScalar = { ...name, value: 'module', text: 'module', style: 'plain' };
  return { ...raw, entries: [{ key, name: 'module', value: name }, ...raw.entries] };
}

/** Ansible's options inside free-form text. Any other `name=` belongs to the command. */
const commandOptions = new Set([
  'creates',
  'removes',
  'chdir',
  'executable',
  'stdin',
  'stdin_add_newline',
  'strip_empty_ends',
]);

function isOption(module: string, freeForm: string | undefined, option: string): boolean {
  if (option === freeForm) return module === 'include_vars';
  return ['command', 'shell', 'raw', 'script'].includes(module) ? commandOptions.has(option) : true;
}

function defaultedBy(defaults: Term | undefined): readonly string[] {
  if (defaults?.kind !== 'mapping') return [];
  return defaults.entries.flatMap(({ key }) => literalOfTerm(key) ?? []);
}

export function nameOf(where: Where, fields: Fields): Term | undefined {
  const node = fields.get('name');
  if (node === undefined || isNothing(node)) return undefined;
  return textTerm(where.loading, node, 'name');
}

/** Returns the origin for the variables of a task, such as `task "Install haproxy"`. */
export function originOf(holder: string, name: Term | undefined): string {
  const text = literalOfTerm(name);
  return text === undefined ? holder : `${holder} "${text}"`;
}

type Rest = Pick<
  Task,
  'until' | 'retries' | 'delay' | 'changedWhen' | 'failedWhen' | 'notify' | 'async' | 'poll' | 'disrupts'
>;

/** Reads the keywords that only tasks with a module can carry. */
function readRest(where: Where, fields: Fields): Rest {
  const { loading, inherited } = where;
  const list = (name: string) => {
    const node = fields.get(name);
    return node === undefined ? [] : conditions(loading, node, name);
  };
  const number = (name: string, kind: 'integer' | 'number') => {
    const node = fields.get(name);
    if (node === undefined || isNothing(node)) return undefined;
    return numberTerm(loading, node, name, kind);
  };
  const changedWhen = list('changed_when');
  const failedWhen = list('failed_when');
  const retries = number('retries', 'integer');
  const delay = number('delay', 'number');
  const async = number('async', 'integer');
  const poll = number('poll', 'integer');
  const disrupts = readDisrupts(where, fields) ?? inherited.disrupts;
  return {
    until: list('until'),
    ...(retries === undefined ? {} : { retries }),
    ...(delay === undefined ? {} : { delay }),
    ...(changedWhen.length === 0 ? {} : { changedWhen }),
    ...(failedWhen.length === 0 ? {} : { failedWhen }),
    notify: [...inherited.notify, ...readNotify(where, fields)],
    ...(async === undefined ? {} : { async }),
    ...(poll === undefined ? {} : { poll }),
    ...(disrupts === undefined ? {} : { disrupts }),
  };
}

export function readNotify(where: Where, fields: Fields): readonly Term[] {
  const node = fields.get('notify');
  return node === undefined ? [] : textTerms(where.loading, node, 'notify');
}

export function readDisrupts(where: Where, fields: Fields): readonly Disruption[] | undefined {
  const node = fields.get('disrupts');
  if (node === undefined) return undefined;
  const nodes = node.kind === 'sequence' ? node.items : [node];
  return nodes.flatMap((item) => literalWord(where.loading, item, 'disrupts', disruptions) ?? []);
}

export function readListen(where: Where, fields: Fields): readonly string[] {
  const node = fields.get('listen');
  if (node === undefined) return [];
  return literalTexts(where.loading, node, 'listen').map((topic) => topic.text);
}

/** Returns the context for the entries of a block or an import, which inherit its `own` keywords. */
export function insideOf(where: Where, fields: Fields, own: OwnKeywords): Where {
  return {
    ...where,
    inherited: {
      keywords: inherit(where.inherited.keywords, own),
      notify: [...where.inherited.notify, ...readNotify(where, fields)],
      disrupts: readDisrupts(where, fields) ?? where.inherited.disrupts,
    },
  };
}
