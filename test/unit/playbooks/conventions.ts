import { basename } from 'node:path';
import { settings } from '../../../src/cluster/model/settings/all.ts';
import { type Location, placeText } from '../../../src/core/source.ts';
import { statementsIn } from '../../../src/language/expr/check/walk.ts';
import { outside } from '../../../src/project/playbook/check/inside.ts';
import { literalTargets } from '../../../src/project/playbook/check/targets.ts';
import { createExpander, walk } from '../../../src/project/playbook/check/walk.ts';
import { formulasOf, readsOfTask } from '../../../src/project/playbook/evaluated.ts';
import { createLoading } from '../../../src/project/playbook/loading.ts';
import { readPlaybook } from '../../../src/project/playbook/read/playbook.ts';
import { readVariablesFile } from '../../../src/project/playbook/read/variables.ts';
import { tasksIn } from '../../../src/project/playbook/tasks-in.ts';
import type { Include, Play, Role, Task } from '../../../src/project/playbook/tree.ts';
import { constantOf } from '../../../src/language/vars/constant.ts';
import type { Term, Variables } from '../../../src/language/vars/term.ts';
import { termOf } from '../../../src/language/vars/term-of.ts';
import { optionsOf } from '../project/playbook/harness.ts';

/** The texts of a folder with playbooks and `roles/`, by relative path. */
type Texts = Readonly<Record<string, string>>;

/** A place that gives a name its value. */
interface Definition {
  readonly name: string;
  readonly kind: 'default' | 'variable' | 'fact' | 'register';
  readonly at: Location;
  readonly term?: Term;
}

interface Tree {
  /** Errors of the loader. With one of them, a part of the tree may be missing. */
  readonly errors: readonly string[];
  readonly playbooks: readonly (readonly Play[])[];
  readonly tasks: readonly Task[];
  readonly definitions: readonly Definition[];
  /** The names that a play or role declares in `vars_schema` or in its argument specification. */
  readonly declared: ReadonlySet<string>;
  /** The content of every YAML file. */
  readonly documents: readonly Term[];
}

const roleOf = (path: string): string | undefined => /^roles\/([^/]+)\//.exec(path)?.[1];

/** Returns a playbook that imports every tasks file of every role, since computed includes reach some of them. */
function everyRoleFile(paths: readonly string[]): string {
  const imports = paths.flatMap((path) => {
    const [, name, file] = /^roles\/([^/]+)\/tasks\/(.+)$/.exec(path) ?? [];
    return name === undefined ? [] : [{ import_role: { name, tasks_from: file } }];
  });
  return JSON.stringify([{ hosts: 'all', tasks: imports }]);
}

function readTree(texts: Texts): Tree {
  const paths = Object.keys(texts).filter((path) => path.endsWith('.yml') && !/\/(files|templates)\//.test(path));
  const loading = createLoading(optionsOf({ files: { ...texts, 'every-role.yml': everyRoleFile(paths) } }));
  const playbooks = [...paths.filter((path) => !path.includes('/')), 'every-role.yml'].map(
    (path) => readPlaybook(loading, path).plays,
  );
  const plays = playbooks.flat();
  const entries: (Task | Include)[] = [];
  const visitor: Parameters<typeof walk>[1] = {
    task: (task) => entries.push(task),
    targets: literalTargets,
    include: (include, inside) => {
      entries.push(include);
      return inside;
    },
  };
  const expander = createExpander(loading);
  for (const play of plays)
    walk([...play.sections.flatMap((one) => one.entries), ...play.handlers], visitor, expander, outside);
  const roles = [...new Set([...plays.flatMap((play) => play.roles), ...entries.flatMap((one) => one.role ?? [])])];
  const files = (folder: string): readonly Variables[] =>
    paths.filter((path) => path.split('/')[2] === folder).map((path) => readVariablesFile(loading, path, 'role', path));
  const variables = new Set([
    ...files('vars'),
    ...plays.map((play) => play.vars),
    ...roles.flatMap((role) => [role.vars, role.params]),
    ...entries.flatMap((entry) => entry.keywords.vars),
  ]);
  const definitions = [
    ...files('defaults').flatMap((layer) => definedBy(layer, 'default')),
    ...[...variables].flatMap((layer) => definedBy(layer, 'variable')),
    ...entries.flatMap(setBy),
  ];
  const schemas = [...plays.map((play) => play.varsSchema), ...roles.flatMap(schemasOf)];
  return {
    errors: loading.report
      .all()
      .filter((one) => one.severity === 'error' || one.conditional === true)
      .map(({ at, message }) => `${at === undefined ? '' : placeText(at)}: ${message}`),
    playbooks,
    tasks: entries.filter((entry) => entry.kind === 'task'),
    definitions,
    declared: new Set(schemas.flatMap((schema) => [...(schema?.options.keys() ?? [])])),
    documents: paths.flatMap((path) => loading.yaml(path)?.root ?? []).map((root) => termOf(root).term),
  };
}

const schemasOf = (role: Role) => [role.varsSchema, role.argumentSpec];

function definedBy(layer: Variables, kind: Definition['kind']): readonly Definition[] {
  return [...layer].map(([name, { term }]) => ({ name, kind, at: term.at, term }));
}

function setBy(entry: Task | Include): readonly Definition[] {
  const facts = entry.kind === 'task' && entry.module.name === 'set_fact' ? [...argumentsOf(entry)] : [];
  return [
    ...facts.map(([name, term]): Definition => ({ name, kind: 'fact', at: term.at })),
    ...(entry.register === undefined ? [] : [{ name: entry.register, kind: 'register', at: entry.at } as const]),
  ];
}

function argumentsOf({ args }: Task): ReadonlyMap<string, Term> {
  return args.kind === 'mapping' ? args.entries : new Map();
}

function longLines(texts: Texts): readonly string[] {
  return Object.entries(texts).flatMap(([path, text]) =>
    text.split('\n').flatMap((line, index) => (line.length > 160 ? [`${path}:${index + 1}`] : [])),
  );
}

function programs({ documents }: Tree): readonly string[] {
  return documents
    .flatMap(formulasOf)
    .flatMap(({ syntax, place }) =>
      statementsIn(syntax).flatMap(({ kind, from, to }) =>
        ['for', 'set', 'set-block'].includes(kind) ? [`${placeText(place(from, to))} {% ${kind} %}`] : [],
      ),
    );
}

const registeredNames = ({ definitions }: Tree): ReadonlySet<string> =>
  new Set(definitions.filter(({ kind }) => kind === 'register').map(({ name }) => name));

const describe = ({ at, name }: Definition): string => `${placeText(at)} ${name}`;

/** Returns the defaults that read a registered result, directly or through other variables. */
function defaultsThatReadResults(tree: Tree): readonly string[] {
  const registered = registeredNames(tree);
  const readBy = ({ term }: Definition): readonly string[] =>
    formulasOf(term).flatMap(({ names }) =>
      names.variables.flatMap(({ name, path }) => (name === 'hostvars' ? path : name)),
    );
  const readsResult = (definition: Definition): boolean => {
    const read = new Set(readBy(definition));
    for (const name of read)
      for (const next of tree.definitions.filter((one) => one.name === name).flatMap(readBy)) read.add(next);
    return [...read].some((name) => registered.has(name));
  };
  return tree.definitions.filter((one) => one.kind === 'default' && readsResult(one)).map(describe);
}

function registeredAndDefined(tree: Tree): readonly string[] {
  const registered = registeredNames(tree);
  return tree.definitions.filter(({ kind, name }) => kind !== 'register' && registered.has(name)).map(describe);
}

/**
 * Returns the names that a role defines without its own name as prefix. It may also give defaults to declared inputs,
 * and pass variables to a connection or to another role.
 */
function withoutPrefix({ definitions, declared }: Tree, texts: Texts): readonly string[] {
  const roles = Object.keys(texts).flatMap((path) => roleOf(path) ?? []);
  const belongsTo = (role: string, name: string): boolean => name === role || name.startsWith(`${role}_`);
  return definitions
    .filter(({ name, kind, at }) => {
      const role = roleOf(at.source.path);
      if (role === undefined || belongsTo(role, name)) return false;
      if (kind === 'default') return !declared.has(name);
      if (kind !== 'variable' || at.source.path.includes('/vars/')) return true;
      return !(name.startsWith('ansible_') || declared.has(name) || roles.some((other) => belongsTo(other, name)));
    })
    .map(describe);
}

function wordsOf(term: Term | undefined): readonly string[] {
  if (term?.kind === 'list') return term.items.flatMap(wordsOf);
  if (term?.kind === 'template') return term.template.text.split(/[\s'",[\]]+/);
  return term?.kind === 'constant'
    ? [term.value].flat().flatMap((one) => (typeof one === 'string' ? one.split(/\s+/) : []))
    : [];
}

/** Returns true for `shell`, `raw`, and a `command` that starts a shell with `-c`. */
function runsShell(task: Task): boolean {
  if (task.module.name !== 'command') return ['shell', 'raw'].includes(task.module.name);
  const words = ['cmd', 'argv'].flatMap((name) => wordsOf(argumentsOf(task).get(name)));
  const shell = words.findIndex((word) => /^(ba|da)?sh$/.test(basename(word)));
  return shell >= 0 && words.slice(shell).some((word) => /^-\w*c\w*$/.test(word));
}

/** A guard assumes that such a task takes the whole node down, which refuses it on the only control plane. */
const hidesDisruption = ({ module, disrupts }: Task): boolean =>
  ['command', 'shell', 'raw', 'script'].includes(module.name) && disrupts === undefined;

const tasksOf = ({ sections }: Play): readonly Task[] => sections.flatMap(({ entries }) => tasksIn(entries));
const onlyChecks = ({ keywords: { checkMode } }: Play): boolean =>
  checkMode !== undefined && constantOf(checkMode) === true;

/**
 * "hlb plan" runs only the plays with `check_mode: true`. Returns the names that such a play or a planned rollout reads,
 * although only other plays set them: the plan would report the undefined name as a refusal.
 */
function missingInPreview(plays: readonly Play[]): readonly string[] {
  const namesSetIn = (some: readonly Play[]) =>
    some
      .flatMap(tasksOf)
      .flatMap(setBy)
      .map(({ name }) => name);
  const known = new Set(namesSetIn(plays.filter(onlyChecks)));
  return plays.flatMap((play, index) => {
    const isPlanned = play.rolling !== undefined && play.declared?.planner !== undefined;
    if (!onlyChecks(play) && !isPlanned) return [];
    const own = new Set(namesSetIn([play]));
    const terms = tasksOf(play).flatMap((task) => [
      ...argumentsOf(task).values(),
      ...task.keywords.vars.flatMap((layer) => [...layer.values()].map(({ term }) => term)),
    ]);
    const read = new Set([
      ...[play, ...tasksOf(play)].flatMap(({ keywords }) => keywords.when.flatMap(({ text }) => text.split(/\W+/))),
      ...terms.flatMap(formulasOf).flatMap(({ names }) => names.variables.flatMap(({ name, path }) => [name, ...path])),
    ]);
    return namesSetIn(plays.slice(0, index))
      .filter((name) => read.has(name) && !known.has(name) && !own.has(name))
      .map((name) => `${placeText(play.at)} ${name}`);
  });
}

/** Returns the playbooks with a play that only checks. Such a play runs before the confirmation. */
const withCheckingPlays = ({ playbooks }: Tree): readonly string[] =>
  playbooks
    .flat()
    .filter(onlyChecks)
    .map(({ operation, at }) => operation?.name ?? at.source.path);

/** The arguments that only show a text to the operator. */
const shownArguments = ['msg', 'fail_msg', 'reason'];

/** Returns the places that read the `msg` of a result for anything but showing it. Its wording is no interface. */
function messagesThatDecide(tree: Tree): readonly string[] {
  const results = new Set([...registeredNames(tree), 'ansible_failed_result']);
  const shown = new Set(
    tree.tasks.flatMap((task) => shownArguments.flatMap((name) => formulasOf(argumentsOf(task).get(name)))),
  );
  const formulas = [
    ...tree.tasks.flatMap(readsOfTask).map(({ formula }) => formula),
    ...tree.definitions.flatMap(({ term }) => formulasOf(term)),
    ...tree.playbooks.flat().flatMap(({ rolling }) => rolling?.when ?? []),
  ];
  return formulas
    .filter((formula) => !shown.has(formula))
    .flatMap(({ names }) => names.variables)
    .filter(({ name, path }) => path.includes('msg') && [name, ...path].some((one) => results.has(one)))
    .map(({ at, name }) => `${placeText(at)} ${name}`);
}

/** Returns the places that break each convention. A file that several playbooks use is listed once. */
export function findings(texts: Texts) {
  const tree = readTree(texts);
  const once = (places: readonly string[]): readonly string[] => [...new Set(places)].sort();
  return {
    errors: once(tree.errors),
    longLines: longLines(texts),
    programs: once(programs(tree)),
    defaultsThatReadResults: once(defaultsThatReadResults(tree)),
    registeredAndDefined: once(registeredAndDefined(tree)),
    withoutPrefix: once(withoutPrefix(tree, texts)),
    hiddenSettings: once(tree.definitions.filter(({ name }) => settings.has(name)).map(describe)),
    undeclaredCommands: once(tree.tasks.filter(hidesDisruption).map(({ at }) => placeText(at))),
    missingInPreview: once(tree.playbooks.flatMap(missingInPreview)),
    withCheckingPlays: once(withCheckingPlays(tree)),
    messagesThatDecide: once(messagesThatDecide(tree)),
    shellTasks: once(tree.tasks.filter(runsShell).map(({ at }) => placeText(at))),
  };
}
