import type { Expression, FreeNames, Template } from '../../language/expr/api.ts';
import type { Term } from '../../language/vars/term.ts';
import type { Include, Keywords, Loop, Task } from './tree.ts';

export type Use = FreeNames['variables'][number];

/** The moment at which part of a task is evaluated. It decides which variables are visible. */
export type Moment =
  /** Before the loop, when there is no item yet. */
  | 'before-loop'
  /** Once for each item. */
  | 'item'
  /** After the module ran, when its own result is available. */
  | 'after'
  /** Possibly, in a file that a template includes. */
  | 'included'
  /** For display only. An undefined name stays as written. */
  | 'shown';

/** A template or expression, evaluated as a whole. */
export type Formula = Template | Expression;

export interface Read {
  readonly formula: Formula;
  readonly moment: Moment;
}

/** Returns all templates and expressions in a term, including those in nested terms. */
export function formulasOf(term: Term | undefined): readonly Formula[] {
  if (term === undefined) return [];
  switch (term.kind) {
    case 'template':
      return [term.template];
    case 'expression':
      return [term.expression];
    case 'list':
      return term.items.flatMap(formulasOf);
    case 'mapping':
      return term.entries.flatMap(({ key, value }) => [...formulasOf(key), ...formulasOf(value)]);
    case 'constant':
    case 'unknown':
      return [];
  }
}

/** A rule for each field that lists what is evaluated in it. A new field without a rule is a compile error. */
type Rules<T> = { readonly [Key in keyof T]-?: (value: NonNullable<T[Key]>, object: T) => readonly Read[] };

function readsBy<T extends object>(rules: Rules<T>, object: T): readonly Read[] {
  const found: Read[] = [];
  for (const key in rules) {
    const value = object[key];
    if (value !== undefined && value !== null) found.push(...rules[key](value, object));
  }
  return found;
}

const none: readonly Read[] = [];
const nothing = () => none;
const formulas = (moment: Moment) => (list: readonly Formula[]) => list.map((formula): Read => ({ formula, moment }));
const term = (moment: Moment) => (one: Term) => formulas(moment)(formulasOf(one));
const terms = (moment: Moment) => (list: readonly Term[]) =>
  list.filter(({ kind }) => kind !== 'constant').flatMap(term(moment));

const loopRules: Rules<Loop> = {
  kind: nothing,
  term: term('before-loop'),
  control: (control) => readsBy(controlRules, control),
  at: nothing,
};

const controlRules: Rules<Loop['control']> = {
  loopVar: nothing,
  computedVar: term('before-loop'),
  indexVar: nothing,
  label: term('shown'),
  pause: term('item'),
  extended: nothing,
  allItems: nothing,
  parallel: nothing,
  breakWhen: formulas('after'),
};

const keywordRules: Rules<Keywords> = {
  when: formulas('item'),
  tags: nothing,
  collections: nothing,
  become: term('item'),
  becomeUser: term('item'),
  becomeMethod: term('item'),
  becomeFlags: term('item'),
  becomeExe: term('item'),
  remoteUser: term('item'),
  port: term('item'),
  connection: term('item'),
  environment: terms('item'),
  ignoreErrors: term('item'),
  ignoreUnreachable: term('item'),
  anyErrorsFatal: term('item'),
  checkMode: term('item'),
  diff: term('item'),
  noLog: term('item'),
  throttle: term('item'),
  runOnce: term('item'),
  delegateTo: term('item'),
  delegateFacts: term('item'),
  timeout: term('item'),
  // Variables are evaluated where they are read.
  vars: nothing,
  // Each task evaluates the defaults of its own module.
  moduleDefaults: nothing,
};

const taskRules: Rules<Task> = {
  kind: nothing,
  id: nothing,
  at: nothing,
  name: term('shown'),
  keywords: (keywords, { module }) => [
    ...readsBy(keywordRules, keywords),
    ...keywords.moduleDefaults.flatMap((one) => one.get(module.name) ?? []).flatMap(term('item')),
  ],
  role: nothing,
  file: nothing,
  action: nothing,
  module: nothing,
  errors: nothing,
  args: (args) => terms('item')([...(args.kind === 'dynamic' ? [args.term] : []), ...args.entries.values()]),
  loop: (loop) => readsBy(loopRules, loop),
  register: nothing,
  until: formulas('after'),
  retries: term('item'),
  delay: term('item'),
  changedWhen: formulas('after'),
  failedWhen: formulas('after'),
  notify: terms('item'),
  async: term('item'),
  poll: term('item'),
  disrupts: nothing,
};

/**
 * Lists everything that a task evaluates. Both the playbook checks and the fusing of tasks use this list, so they
 * cannot disagree about a keyword.
 */
export function readsOfTask(task: Task): readonly Read[] {
  return readsBy(taskRules, task);
}

const includeRules: Rules<Include> = {
  kind: nothing,
  id: nothing,
  at: nothing,
  name: term('shown'),
  // The other keywords apply to the included tasks, through `apply`.
  keywords: ({ when }) => formulas('item')(when),
  role: nothing,
  file: nothing,
  action: nothing,
  what: nothing,
  depth: nothing,
  target: term('item'),
  loop: (loop) => readsBy(loopRules, loop),
  register: nothing,
  apply: nothing,
  ownVars: nothing,
  notify: nothing,
  disrupts: nothing,
  baseDir: nothing,
  tasksFrom: term('item'),
  varsFrom: term('item'),
  defaultsFrom: term('item'),
  handlersFrom: term('item'),
  public: term('item'),
  allowDuplicates: nothing,
  validates: nothing,
};

/** Lists everything that an include itself evaluates. */
export function readsOfInclude(include: Include): readonly Read[] {
  return readsBy(includeRules, include);
}
