import pLimit from 'p-limit';
import type { Failure } from '../../core/failure.ts';
import { getOrAdd, perObject } from '../../core/memo.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import { mayChangeBalancer } from '../../modules/contract/balancer-files.ts';
import type { Disrupts, Listing } from '../../modules/contract/define.ts';
import { combineDisruptions, type Disruption } from '../../modules/contract/guard.ts';
import type { Entry, Include, Task } from '../../project/playbook/tree.ts';
import type { Shell } from '../connection/shell.ts';
import { createShells, type Shells } from '../connection/shells.ts';
import type { BatchContext } from '../context.ts';
import { loadIncluded, wantedBy, withVars } from '../play/included.ts';
import { type HostState, newHostState } from '../host-state.ts';
import { handlersOf } from '../play/handler-names.ts';
import { notifiedBy } from '../play/notifications.ts';
import { passesOver } from '../play/role-once.ts';
import { selects } from '../play/selection.ts';
import type { CallResult } from '../task/call.ts';
import { isParallel } from '../task/call-stream.ts';
import { executeCalls } from '../task/calls.ts';
import { onlyReads } from '../task/assumptions.ts';
import { mayList, mostOf } from '../task/disruption.ts';
import { carryOut } from '../task/effects.ts';
import { argumentsIn, type KnownArguments, knownArguments } from '../task/known-arguments.ts';
import { namedBy } from '../task/observe.ts';
import { optional } from '../task/keyword.ts';
import { prepareTask } from '../task/prepare.ts';
import type { PreparedCall } from '../task/prepare-call.ts';
import { failedCall, skippedCall, taskResult } from '../task/task-result.ts';
import { markFactsUnknown, markHostUncertain, markUncertain } from '../task/uncertain.ts';
import { dependsOn, unknownCall } from '../task/unknown.ts';
import { answererFor } from '../controller/answerer.ts';
import { createAnswers } from '../controller/ask.ts';
import { environmentOf } from '../variables/variables.ts';

/**
 * Predicts, before anything is changed, what the entries would disrupt on each host. All plans are made in check mode.
 * If a plan is unknown, for example because it depends on the output of a command, the maximum disruption of its module
 * counts. The disruption of a delegated task counts for its delegate.
 */
export async function predictDisruption(
  entries: readonly Entry[],
  hosts: readonly HostState[],
  batch: BatchContext,
): Promise<Prediction> {
  const limit = pLimit(Math.max(1, batch.play.run.options.forks));
  const quiet = quietly(batch);
  const visits = hosts.map(({ name }): Visit => {
    const host = quiet.play.run.host(name);
    return {
      host,
      batch: quiet,
      shells: createShells(host, quiet, async () => [], { changesNothing: true }),
      disruptions: [],
      written: undefined,
    };
  });
  await Promise.all(visits.map((visit) => limit(() => visitAll(entries, visit))));
  return new Map(visits.map((visit) => [visit.host.name, visit.disruptions]));
}

/** Predicts several batches, each as its own tasks will see it. */
export function predictBatches(
  entries: readonly Entry[],
  batches: readonly (readonly HostState[])[],
  batchOf: (hosts: readonly HostState[]) => BatchContext,
): Promise<readonly Prediction[]> {
  const { forks } = batchOf([]).play.run.options;
  const largest = batches.reduce((most, { length }) => Math.max(most, length), 1);
  const limit = pLimit(Math.max(1, Math.floor(forks / largest)));
  return Promise.all(batches.map((some) => limit(() => predictDisruption(entries, some, batchOf(some)))));
}

/** The predicted disruptions, by the host that runs the tasks; delegated tasks may disrupt another host. */
export type Prediction = ReadonlyMap<string, readonly TaskDisruption[]>;

/** Returns whether any entry or handler may load a server list into a balancer. Dynamic includes always may. */
export const mayLoadLists = (entries: readonly Entry[], { play }: BatchContext): boolean =>
  mayLoad([...entries, ...handlersOf(play)], true);

/** The same without the dynamic includes. */
export const namesListModule = (entries: readonly Entry[], { play }: BatchContext): boolean =>
  mayLoad([...entries, ...handlersOf(play)], false);

function mayLoad(entries: readonly Entry[], ofIncludes: boolean): boolean {
  return entries.some((entry) => {
    if (entry.kind === 'block') return mayLoad([...entry.entries, ...entry.rescue, ...entry.always], ofIncludes);
    return entry.kind === 'include' ? ofIncludes : entry.module.lists !== undefined;
  });
}

export const loadsLists = (prediction: Prediction): boolean =>
  [...prediction.values()].some((tasks) => tasks.some(({ list }) => list !== undefined));

/**
 * Returns the disruption that background tasks may still cause after their batch. Empty if the rollout waits for its
 * background jobs.
 */
export function lingeringDisruption(
  names: readonly string[],
  prediction: Prediction,
  entries: readonly Entry[],
): Prediction {
  if (waitsForJobs(entries)) return new Map();
  return new Map(
    names.flatMap((name) => {
      const left = (prediction.get(name) ?? []).filter((one) => one.lingers === true);
      return left.length === 0 ? [] : [[name, left] as const];
    }),
  );
}

function waitsForJobs(entries: readonly Entry[]): boolean {
  return entries.some((entry) => {
    if (entry.kind === 'block') return waitsForJobs([...entry.entries, ...entry.rescue, ...entry.always]);
    return entry.kind === 'task' && entry.module.name === 'async_status';
  });
}

/** The prediction for one host. */
interface Visit {
  /** A copy of the host's state, since the predicted changes are not real. */
  readonly host: HostState;
  readonly batch: BatchContext;
  readonly shells: Shells;
  readonly disruptions: TaskDisruption[];
  /** The servers in the balancer's file, if a task of the rollout writes them and no later task changes the file. */
  written: Listing | undefined;
}

interface TaskDisruption {
  readonly host: string;
  readonly disrupts: readonly Disrupts[];
  /** Set for a background task that nobody waits for: it may still run after its batch. */
  readonly lingers?: true;
  readonly list?: Listing;
  /** The failure that keeps its list unknown. */
  readonly problem?: string;
}

/** Copies the batch, in check mode and without events. A host is copied when it is first used. */
function quietly(batch: BatchContext): BatchContext {
  const { play } = batch;
  const copies = new Map<string, HostState>();
  const host = (name: string): HostState => {
    const copy = copies.get(name) ?? copyOf(play.run.states.get(name) ?? newHostState(name, play.run.writes));
    copies.set(name, copy);
    return copy;
  };
  const run = { ...play.run, host, options: { ...play.run.options, check: true, emit: () => undefined } };
  return {
    size: batch.size,
    hosts: batch.hosts.map((one) => host(one.name)),
    play: {
      ...play,
      run,
      dynamicHandlers: [...play.dynamicHandlers],
      publicRoles: [...play.publicRoles],
      includedRoles: [...play.includedRoles],
    },
  };
}

function copyOf(real: HostState): HostState {
  return {
    ...real,
    facts: real.facts.copy(),
    setFacts: real.setFacts.copy(),
    includeVars: real.includeVars.copy(),
    rolesRun: new Map(real.rolesRun),
    rolesEnded: new Set(real.rolesEnded),
    notified: new Set(real.notified),
    called: new Map(real.called),
    maybeNotified: new Map(real.maybeNotified),
    counts: { ...real.counts },
    assumed: [...real.assumed],
  };
}

/** Visits the entries, then the handlers that they notify. */
async function visitAll(entries: readonly Entry[], visit: Visit): Promise<void> {
  await visitEntries(entries, visit);
  const { host, batch } = visit;
  const ran = new Set<string>();
  for (;;) {
    const isDue = (id: string): boolean => !ran.has(id) && (host.notified.has(id) || host.maybeNotified.has(id));
    const due = handlersOf(batch.play).find((one) => isDue(one.id));
    if (due === undefined) return;
    ran.add(due.id);
    if (host.notified.has(due.id)) host.maybeNotified.delete(due.id);
    await (due.kind === 'include' ? visitInclude(due, visit) : visitTask(due, visit));
  }
}

async function visitEntries(entries: readonly Entry[], visit: Visit): Promise<void> {
  for (const entry of entries) {
    if (visit.batch.play.run.options.signal.aborted) return;
    if (entry.kind === 'block') await visitEntries([...entry.entries, ...entry.rescue, ...entry.always], visit);
    else if (!selects(visit.batch.play, entry) || passesOver(visit.host, entry.role)) continue;
    else if (entry.kind === 'include') await visitInclude(entry, visit);
    else await visitTask(entry, visit);
  }
}

/** The hosts of a prediction share what they include, as in a run. Each load adds roles whose variables all hosts read. */
const includedIn = perObject((_batch: BatchContext) =>
  perObject((_include: Include) => new Map<string, readonly Entry[]>()),
);

/** Visits the content of a dynamic include. If that is unknown, assumes the maximum disruption. */
async function visitInclude(include: Include, visit: Visit): Promise<void> {
  const { host, batch } = visit;
  const found = await wantedBy(include, host, batch);
  if (found.kind === 'skipped') return;
  if (found.kind !== 'wanted') {
    const failure = found.kind === 'failed' ? found.failure : undefined;
    const disrupts = include.disrupts ?? ['node'];
    visit.disruptions.push({ host: host.name, disrupts, list: 'unknown', ...problemOf('unknown', failure) });
    if (found.kind === 'unknown') markHostUncertain(host, found.note, 'run-end');
    return;
  }
  const before = host.uncertain;
  if (found.uncertain !== undefined) host.uncertain ??= { because: found.uncertain, until: 'play-end' };
  for (const one of found.wanted) {
    const own = withVars(include, one.vars);
    const entries = getOrAdd(includedIn(batch)(own), JSON.stringify([one.target, one.from]), () => {
      const loaded = loadIncluded({ ...one, include: own }, batch);
      if (!loaded.ok) return [];
      batch.play.dynamicHandlers.push(...loaded.value.handlers);
      batch.play.publicRoles.push(...loaded.value.roles);
      return loaded.value.entries;
    });
    await visitEntries(entries, visit);
  }
  if (host.uncertain?.until !== 'run-end') host.uncertain = before;
}

async function visitTask(written: Task, visit: Visit): Promise<void> {
  // Remove `check_mode: false`, since the task must change nothing during a prediction.
  const { checkMode: _, ...keywords } = written.keywords;
  const task: Task = { ...written, keywords };
  if (task.module.name === 'meta') return;
  const { host, batch } = visit;
  const prepared = await prepareTask(task, 0, host, batch);
  const isOpen =
    prepared.kind === 'calls' ? prepared.calls.some(({ kind }) => kind === 'unknown') : prepared.kind !== 'skipped';
  // A saved plan must also bind the files and lookups of a task that may run.
  if (isOpen && batch.play.run.options.onSearch !== undefined) {
    const certain = { ...host, uncertain: undefined, maybeNotified: new Map() };
    await prepareTask({ ...task, keywords: { ...keywords, when: [] } }, 0, certain, batch);
  }
  const results: CallResult[] = [];
  if (prepared.kind === 'unknown') markUncertain(task, host, prepared.note);
  if (prepared.kind === 'unknown' || prepared.kind === 'failed') {
    const failure = prepared.kind === 'failed' ? prepared.failure : undefined;
    const known = await knownArguments(task, undefined, host, batch);
    atMost(task, known, await delegateOf(task, undefined, visit), visit, failure);
  }
  if (prepared.kind === 'calls' && prepared.further === undefined && isParallel(task)) {
    const limit = pLimit(Math.max(1, batch.play.run.options.forks));
    results.push(...(await Promise.all(prepared.calls.map((one) => limit(() => visitCall(task, one, visit))))));
  } else if (prepared.kind === 'calls')
    for (let at = 0; ; at += 1) {
      const last = results.at(-1)?.result;
      const one = prepared.calls[at] ?? (last === undefined ? undefined : await prepared.further?.(at, last));
      if (one === undefined) break;
      results.push(await visitCall(task, one, visit));
    }
  const { term, outcome, result } = taskResult(task, prepared, results);
  if (task.register !== undefined)
    host.setFacts.set(task.register, { term: term(), level: 'set-fact', origin: 'register' });
  if (outcome === 'ok' || outcome === 'skipped') return;
  for (const { handler } of await notifiedBy(task, result, host, batch, () => undefined)) {
    if (outcome === 'changed') host.notified.add(handler.id);
    else host.maybeNotified.set(handler.id, dependsOn(task));
  }
}

async function visitCall(task: Task, one: PreparedCall, visit: Visit): Promise<CallResult> {
  const { host, batch, shells } = visit;
  if (one.kind === 'skipped') return skippedCall(one.item, one.note);
  if (one.kind !== 'call') {
    const name = await delegateOf(task, one.item?.variables, visit);
    const failure = one.kind === 'failed' ? one.failure : undefined;
    atMost(task, await knownArguments(task, one.item?.variables, host, batch), name, visit, failure);
    if (one.kind === 'failed') return failedCall(one.item, one.failure);
    markUncertain(task, host, one.note);
    return unknownCall(one.item, one.note);
  }
  const { call } = one;
  const name = await delegateOf(task, call.item?.variables, visit);
  // Do not run a call that waits for a condition, or whose host is unknown: its answer now says nothing about the real
  // run.
  const waits = namedBy(call, new Map()).some((observation) => observation.kind === 'wait');
  const where = await shells.unknown(call);
  const shell = waits || where !== undefined ? undefined : await shells.of(call);
  const before = shell?.assumed.length ?? 0;
  const next = shell === undefined ? undefined : await executeCalls([call], shell).next();
  if (shell === undefined || next === undefined || next.done === true || next.value.kind === 'lost') {
    atMost(task, argumentsIn(call.params), name, visit);
    return unknownCall(call.item, where ?? dependsOn(task));
  }
  const { result } = next.value;
  // A plan that is refused now may be allowed after the tasks before it, so assume the maximum disruption.
  if (result.disruption === undefined) atMost(task, argumentsIn(call.params), name, visit, result.failure);
  else {
    const { disrupts, list } = result.disruption;
    const isLeft = call.background?.awaited === false;
    const loads = list === undefined ? undefined : asLeft(list, visit, shell);
    visit.disruptions.push({
      host: name,
      disrupts,
      ...(loads === undefined ? {} : { list: loads }),
      ...(isLeft ? { lingers: true } : {}),
      ...problemOf(loads, result.failure),
    });
    if (typeof list === 'object' && name === host.name) visit.written = list;
    else if (list === undefined && changesBalancer(shell, before)) visit.written = undefined;
  }
  if (result.outcome === 'unknown') markFactsUnknown(task, host, result.note ?? dependsOn(task));
  for (const effect of result.effects)
    if (effect.kind === 'set-facts') await carryOut(effect, { host, factsOf: [host] }, batch, shell);
  return result;
}

/** Adds the maximum disruption of a task whose plan is unknown. */
function atMost(task: Task, known: KnownArguments, host: string, visit: Visit, failure?: Failure): void {
  const list = mayList(task, known);
  const loads = list === 'changed-file' ? (visit.written ?? list) : list;
  visit.disruptions.push({
    host,
    disrupts: mostOf(task, known),
    ...(loads === undefined ? {} : { list: loads }),
    ...problemOf(loads, failure),
  });
  if (typeof list === 'object' && host === visit.host.name) visit.written = list;
  else if (list === undefined && !onlyReads(task.module)) visit.written = undefined;
}

const problemOf = (list: Listing | undefined, failure: Failure | undefined): { readonly problem?: string } =>
  list === 'unknown' && failure !== undefined ? { problem: failure.message } : {};

/**
 * Returns the servers that a service loads from its file if a task of the rollout writes them, or `changed-file` if
 * another task may have changed the file.
 */
function asLeft(list: Listing, { written }: Visit, shell: Shell): Listing {
  if (list !== 'file') return list;
  return written ?? (changesBalancer(shell, 0) ? 'changed-file' : list);
}

const changesBalancer = ({ assumed }: Shell, from: number): boolean =>
  assumed.slice(from).some(({ change }) => mayChangeBalancer(change));

/**
 * Returns the host that a task works on: its own or its delegate. If the delegate is unknown, returns a text that is no
 * host name, so that guards refuse it.
 */
async function delegateOf(
  task: Task,
  extra: Parameters<typeof knownArguments>[1],
  { host, batch }: Visit,
): Promise<string> {
  const { keywords, role } = task;
  const answers = createAnswers(answererFor(batch.play, task));
  const env = environmentOf(batch, host, { keywords, role, ...(extra === undefined ? {} : { extra }) }, answers);
  const delegate = await optional(keywords.delegateTo, env, answers);
  if (!delegate.ok) return 'a host that cannot be known in advance';
  return delegate.value === undefined ? host.name : toText(delegate.value);
}

/** Combines the disruptions of several hosts, by the host that is disrupted. */
export function disruptionBy(names: readonly string[], prediction: Prediction): ReadonlyMap<string, Disruption> {
  const disruptions = names.flatMap((name) => prediction.get(name) ?? []);
  return combineDisruptions(
    disruptions.map(({ host, disrupts, list, problem }) => [
      host,
      { disrupts, lists: list === undefined ? [] : [list], problem },
    ]),
  );
}

/** Adds the hosts of a batch that have no disruption, so that guards observe them too. */
export function withHosts(
  names: readonly string[],
  disruptions: ReadonlyMap<string, Disruption>,
): ReadonlyMap<string, Disruption> {
  const none: Disruption = { disrupts: new Set(), lists: [] };
  return new Map([...names.map((name) => [name, none] as const), ...disruptions]);
}

/** Returns the server lists that will be loaded, by host, without any other disruption. */
export function predictedLists(prediction: Prediction): ReadonlyMap<string, Disruption> {
  const all = disruptionBy([...prediction.keys()], prediction);
  return new Map([...all].map(([host, work]) => [host, { ...work, disrupts: new Set<never>() }]));
}
