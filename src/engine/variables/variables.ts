import { dirname } from 'node:path';
import { once } from '../../core/memo.ts';
import { type DataObject, fromData, type Value } from '../../core/value.ts';
import { type Deferred, type Environment, OMIT } from '../../language/expr/api.ts';
import { hostLayers } from '../../project/inventory/layers.ts';
import { noKeywords } from '../../project/playbook/inherit.ts';
import { inOrder } from '../../project/playbook/precedence.ts';
import { bareRoleName } from '../../project/playbook/read/role/role-files.ts';
import type { Include, Keywords, Role, Task } from '../../project/playbook/tree.ts';
import { createScope } from '../../language/vars/scope.ts';
import type { Level, Term, Variable, Variables } from '../../language/vars/term.ts';
import type { BatchContext } from '../context.ts';
import { answererFor } from '../controller/answerer.ts';
import { type Answers, createAnswers } from '../controller/ask.ts';
import { rolesAround } from '../controller/search.ts';
import type { HostState } from '../host-state.ts';
import { failedTask } from './failed-task.ts';
import { hostvarsOf, partsOf } from './hostvars.ts';
import { allPlayHosts, batchHosts, playHosts } from './play-hosts.ts';
import { absolute, type Magic, type MagicValue, type OnHost, ofHost, ofModel, ofRun } from './run-variables.ts';

/** The context of an evaluation, in addition to the host. */
export interface Setting {
  readonly keywords?: Keywords;
  readonly role?: Role | undefined;
  /** Loop variables and other variables of this evaluation only. They have the highest precedence. */
  readonly extra?: ReadonlyMap<string, Value> | undefined;
  /** The task's own result under its `register` name, for conditions such as `failed_when`. */
  readonly own?: Variables;
  /** The host that the task is delegated to. */
  readonly delegate?: string;
  /** The file that contains the task. */
  readonly file?: string;
}

const nowhere = { source: { path: '(hlb)', text: '' }, start: 0, end: 0 };

/** Wraps a computed value as a variable. */
export function known(value: Value, level: Level, origin: string): Variable {
  return { term: { kind: 'constant', value, at: nowhere }, level, origin };
}

export function knownAll(values: DataObject, level: Level, origin: string): [string, Variable][] {
  return Object.entries(values).map(([name, value]) => [name, known(fromData(value), level, origin)]);
}

/**
 * Returns the variables of a host in Ansible's order of precedence, weakest first:
 * https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_variables.html#understanding-variable-precedence
 */
export function layersOf(batch: BatchContext, host: HostState, setting: Setting): readonly Variables[] {
  const { play, run } = batch.play;
  const { keywords } = setting;
  return [
    ...inOrder({
      ...(keywords === undefined ? {} : { weakest: reachedAs(batch, host, keywords, setting.delegate) }),
      roles: [...play.roles, ...batch.play.publicRoles],
      role: setting.role,
      inventory: hostLayers(run.inventory, host.name, play.baseDir),
      facts: host.facts.all,
      play,
      files: batch.play.fileVars.get(host.name) ?? [],
      own: keywords?.vars ?? [],
      includeVars: host.includeVars.all,
      setFacts: host.setFacts.all,
      extra: run.options.extraVars,
    }),
    ...(setting.own === undefined ? [] : [setting.own]),
  ];
}

/**
 * Returns the connection settings and environment of a task under Ansible's variable names. These are the weakest
 * layer, so they apply only where the variables are not set.
 */
function reachedAs(
  batch: BatchContext,
  host: HostState,
  { remoteUser, environment }: Keywords,
  delegate: string | undefined,
): Variables {
  const { run, play } = batch.play;
  const layers = hostLayers(run.inventory, delegate ?? host.name, play.baseDir);
  const inInventory = (name: string): Variable | undefined => layers.findLast((layer) => layer.has(name))?.get(name);
  const address =
    inInventory('ansible_host') ??
    inInventory('ansible_ssh_host') ??
    known(delegate ?? host.name, 'inventory-host', 'inventory_hostname');
  const user = remoteUser?.kind === 'constant' ? known(remoteUser.value, 'play', 'remote_user') : undefined;
  const own: Term = { kind: 'list', items: environment, at: nowhere };
  const names = [
    ['ansible_host', address] as const,
    ['ansible_ssh_host', address] as const,
    ['environment', { term: own, level: 'play', origin: 'environment' }] as const,
  ];
  return new Map(user === undefined ? names : [...names, ['ansible_user', user], ['ansible_ssh_user', user]]);
}

/** Returns all variables that an expression of a task can read on a host. */
export function environmentOf(batch: BatchContext, host: HostState, setting: Setting, answers: Answers): Environment {
  const { clock, random } = batch.play.run.options;
  // Many tasks have no template, and each keeps its environment until its host has answered.
  const scope = once(() => scopeOf(batch, host, setting, answers));
  return {
    resolve: (name) => scope().resolve(name),
    names: () => scope().names(),
    answer: answers.known,
    now: () => clock.now(),
    random,
  };
}

/** Returns what a term of a task needs on a host: its variables, and the answers to its lookups. */
export function scopeOfTask(batch: BatchContext, host: HostState, task: Task | Include, extra?: Setting['extra']) {
  const answers = createAnswers(answererFor(batch.play, task));
  return { env: environmentOf(batch, host, { keywords: task.keywords, role: task.role, extra }, answers), answers };
}

/** Like `scopeOfTask`, for a term of the play itself. */
export function scopeOfPlay(batch: BatchContext, host: HostState) {
  const answers = createAnswers(answererFor(batch.play, { file: batch.play.play.at.source.path }));
  return { env: environmentOf(batch, host, {}, answers), answers };
}

function scopeOf(batch: BatchContext, host: HostState, setting: Setting, answers: Answers): Environment {
  const { run, play } = batch.play;
  // Compute the layers on demand: magic variables such as `item` need none.
  const layers = once(() => layersOf(batch, host, setting));
  const place: AtTask = { run, play, batch, host, setting, answers };
  const scope: Environment = createScope({
    layers,
    magic: (name) => {
      if (setting.extra?.has(name) === true) return setting.extra.get(name);
      return name === 'vars' ? everything() : (ofModel(name, place, answers.known) ?? magic.get(name)?.(place));
    },
    magicNames: () => [...magic.keys(), ...(setting.extra?.keys() ?? [])],
    answer: answers.known,
    now: () => run.options.clock.now(),
    random: run.options.random,
  });
  const everything = (): Deferred =>
    partsOf(scope, () => {
      // `vars` does not list the defaults of `reachedAs`, since nobody set them as variables.
      const listed = setting.keywords === undefined ? layers() : layers().slice(1);
      return [
        ...new Set([
          ...listed.flatMap((layer) => [...layer.keys()]),
          ...(setting.extra?.keys() ?? []),
          ...(setting.keywords === undefined ? [] : ['environment']),
          ...[...magic.keys()].filter((name) => !ofOneTask.has(name) && magic.get(name)?.(place) !== undefined),
        ]),
      ];
    });
  return scope;
}

/** Magic variables that `vars` does not list. */
const ofOneTask = new Set(['omit', 'ansible_search_path', 'ansible_delegated_vars']);

interface AtTask extends OnHost {
  readonly batch: BatchContext;
  readonly setting: Setting;
  readonly answers: Answers;
}

const magic: Magic<AtTask> = new Map<string, MagicValue<AtTask>>([
  ...ofHost,
  ['hostvars', ({ batch, answers }) => hostvarsOf(batch, answers)],
  ['ansible_play_hosts_all', ({ batch }) => allPlayHosts(batch)],
  ['ansible_play_hosts', ({ batch }) => playHosts(batch)],
  ['ansible_play_batch', ({ batch }) => batchHosts(batch)],
  ['play_hosts', ({ batch }) => batchHosts(batch)],
  ['ansible_play_name', ({ batch }) => batch.play.name],
  ['ansible_play_role_names', roleNames],
  ['ansible_dependent_role_names', dependencyNames],
  ['ansible_role_names', (place) => [...new Set([...dependencyNames(place), ...roleNames(place)])]],
  ['ansible_parent_role_names', ({ setting }) => includersOf(setting)?.map((role) => role.name)],
  ['ansible_parent_role_paths', ({ run, setting }) => includersOf(setting)?.map((role) => absolute(run, role.path))],
  ['role_names', roleNames],
  ['role_name', ({ setting: { role } }) => (role === undefined ? undefined : bareRoleName(role))],
  ['ansible_collection_name', ({ setting }) => setting.role?.collection],
  ['ansible_role_name', ({ setting }) => setting.role?.name],
  ['role_path', ({ run, setting: { role } }) => (role === undefined ? undefined : absolute(run, role.path))],
  ...ofRun,
  ['ansible_search_path', ({ batch, setting }) => searchPath(batch, setting)],
  ['ansible_delegated_vars', ({ batch, setting, answers }) => delegatedVars(batch, setting.delegate, answers)],
  [
    'ansible_failed_task',
    ({ batch, host, answers }) =>
      host.failedTask === undefined
        ? undefined
        : failedTask(host.failedTask.task, host.failedTask.name, ({ keywords, role, file }, own, name) =>
            environmentOf(batch, host, { keywords, role, file, own }, answers).resolve(name),
          ),
  ],
  [
    'ansible_failed_result',
    ({ host }) => (host.failedTask === undefined ? undefined : fromData(host.failedTask.result)),
  ],
  ['omit', () => OMIT],
]);

function roleNames({ play, batch }: AtTask): readonly string[] {
  return [...play.roles, ...batch.play.includedRoles].map((role) => role.name);
}

function dependencyNames({ play, batch }: AtTask): readonly string[] {
  return [...new Set([...play.roles, ...batch.play.includedRoles].flatMap((role) => role.dependencies))];
}

function includersOf({ role }: Setting): Role['includers'] | undefined {
  return role?.includers.length === 0 ? undefined : role?.includers;
}

/** Returns the folders in which a task looks for files, best first. */
function searchPath({ play: { play, run } }: BatchContext, { role, file }: Setting): Value | undefined {
  if (file === undefined) return undefined;
  const folders = [...rolesAround(role), dirname(file), play.baseDir];
  return [...new Set(folders.map((folder) => absolute(run, folder)))];
}

/** Returns `ansible_delegated_vars`: the variables of the delegate, under its name, with its connection settings. */
function delegatedVars(batch: BatchContext, delegate: string | undefined, answers: Answers): Deferred | undefined {
  if (delegate === undefined) return undefined;
  const setting: Setting = { keywords: noKeywords };
  return {
    kind: 'deferred',
    part: (key) => {
      if (key !== delegate) return undefined;
      const environment = environmentOf(batch, batch.play.run.host(delegate), setting, answers);
      return partsOf(environment, () => [...environment.names()]);
    },
    keys: () => [delegate],
    force: () => {
      throw new Error('ansible_delegated_vars are read one by one');
    },
  };
}
