import pLimit from 'p-limit';
import type { Assumption } from '../../core/assumption.ts';
import type { NodeBackends } from '../../core/events.ts';
import type { Failure } from '../../core/failure.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { perKey, perObject } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { isMapping, type Json, type JsonObject, type Mapping, toJson } from '../../core/value.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Facts } from '../../host/facts.ts';
import { keyOf } from '../../host/key.ts';
import type { Observation } from '../../host/observation.ts';
import { clusterEnvironment } from '../../host/proxy.ts';
import { matchHosts } from '../../project/inventory/patterns.ts';
import { groupNames } from '../../project/inventory/relations.ts';
import { canonicalArguments } from '../../modules/contract/arguments.ts';
import type {
  Cluster,
  ClusterHost,
  Disruption,
  Guard,
  GuardVerdict,
  HostSnapshot,
  Situation,
  Snapshot,
} from '../../modules/contract/guard.ts';
import type { Rolling } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import { valueOf } from '../../language/vars/value-of.ts';
import { hostShell } from '../connection/open-shell.ts';
import type { BatchContext } from '../context.ts';
import { answererFor } from '../controller/answerer.ts';
import { createAnswers, settle } from '../controller/ask.ts';
import { type HostState, newHostState } from '../host-state.ts';
import { differing, type SomeHosts } from '../play/same-for-all.ts';
import { type Knowledge, observe } from '../task/observe.ts';
import { environmentOf } from '../variables/variables.ts';
import { evenlySpaced, partOf } from './cluster-part.ts';

/** The maximum number of rounds in which a guard can ask for observations; the same limit as for modules. */
const maximumRounds = 4;

export interface Judged extends GuardVerdict {
  readonly guard: string;
}

/** The guards of one rollout with their evaluated arguments. */
export interface Guarding {
  readonly cluster: Cluster;
  /** Takes a snapshot for all guards together. */
  readonly observe: () => Promise<Snapshot>;
  /**
   * Returns the same guards, which observe and judge only the hosts that this work can affect. `whole` is the latest
   * snapshot of all hosts.
   */
  readonly around: (disruptions: ReadonlyMap<string, Disruption>, whole: Snapshot) => Guarding;
  /** Returns a function that counts live API servers on a bounded number of hosts. It does not ask the `busy` ones. */
  readonly sample: (busy: readonly string[]) => () => Promise<readonly NodeBackends[]>;
  readonly judge: (
    snapshot: Snapshot,
    disruptions: ReadonlyMap<string, Disruption>,
    moment: Situation['moment'],
    assumed?: readonly Assumption[],
  ) => readonly Judged[];
  /**
   * Judges whether a host may return to its state at the snapshot `before`. Only guards with an `undo` check are asked.
   */
  readonly judgeUndo: (snapshot: Snapshot, before: Snapshot, host: string) => readonly Judged[];
  /** Returns the live API servers behind the balancer of every node that the guards see; empty if no guard counts them. */
  readonly backends: (snapshot: Snapshot) => readonly NodeBackends[];
  /** Returns what works, for each guard in the order of the verdicts. */
  readonly working: (snapshot: Snapshot) => readonly (readonly string[])[];
  /** Milliseconds that guards wait for a verdict to become a pass after a batch. */
  readonly patienceMs: number;
}

interface Ready {
  readonly guard: Guard;
  readonly params: unknown;
  /** The hosts that the guard sees. */
  readonly cluster: Cluster;
}

/** The number of nodes that are asked during a batch, beside the hosts that every verdict needs. */
const sampledHosts = 16;

/** Evaluates the arguments of the guards for every host of the rollout. They must be the same for all hosts. */
export async function createGuarding(
  rolling: Rolling,
  hosts: SomeHosts,
  batch: BatchContext,
): Promise<Result<Guarding, string>> {
  const ready: Omit<Ready, 'cluster'>[] = [];
  for (const use of rolling.guards) {
    const guard = batch.play.run.options.guard(use.name);
    if (guard === undefined) return err(`There is no guard "${use.name}"`);
    const args = await argumentsOf(use, hosts[0], batch);
    if (!args.ok) return args;
    const differs =
      use.args === undefined
        ? ok(undefined)
        : await differing(use.args, hosts, (host) => argumentsOf(use, host, batch));
    if (!differs.ok) return differs;
    if (differs.value !== undefined)
      return err(
        `Expected the arguments of the guard "${use.name}" to be the same for all hosts, found ${differs.value}`,
      );
    const parsed = guard.params.safeParse(canonicalArguments(guard, args.value));
    if (!parsed.success) {
      const issues = parsed.error.issues.map(({ path, message }) => [...path, message].join(': '));
      return err(`Invalid arguments of the guard "${use.name}": ${issues.join('; ')}`);
    }
    ready.push({ guard, params: parsed.data });
  }
  const cluster = await clusterFor(ready, batch);
  const seeing = ready.map((one) => ({ ...one, cluster }));
  return ok(guardingOf(seeing, cluster, batch));
}

/** `whole` is the cluster with all hosts, of which each guard may see a part. */
function guardingOf(ready: readonly Ready[], whole: Cluster, batch: BatchContext): Guarding {
  const counting = ready.find(({ guard }) => guard.backends !== undefined);
  const guarding: Guarding = {
    cluster: whole,
    observe: () => takeSnapshot(ready, batch, []),
    around: (disruptions, snapshot) => {
      const each = ready.map(({ guard, params }) =>
        guard.concerns?.(params, { cluster: whole, snapshot, disruptions }),
      );
      if (each.includes('all') || each.every((names) => names === undefined)) return guarding;
      const names = each.flatMap((some) => some ?? []);
      const part = partOf(whole, names);
      if (part.hosts.length === whole.hosts.length) return guarding;
      const seeing = ready.map((one) => (one.guard.concerns === undefined ? one : { ...one, cluster: part }));
      return guardingOf(seeing, whole, batch);
    },
    sample: (busy) => {
      if (counting === undefined) return async () => [];
      const { guard, params, cluster } = counting;
      const always = guard.concerns?.(params, { cluster, snapshot: new Map(), disruptions: new Map() }) ?? 'all';
      const some = evenlySpaced(cluster.hosts, sampledHosts).map(({ name }) => name);
      const part = partOf(cluster, [...(always === 'all' ? [] : always), ...some]);
      return async () =>
        guard.backends?.(params, part, await takeSnapshot([{ guard, params, cluster: part }], batch, busy)) ?? [];
    },
    judge: (snapshot, disruptions, moment, assumed = []) =>
      ready.map(({ guard, params, cluster }) => ({
        guard: guard.name,
        ...guard.verdict(params, { cluster, snapshot, disruptions, moment, assumed }),
      })),
    judgeUndo: (snapshot, before, host) => {
      const disruptions = new Map([[host, { disrupts: new Set<never>(), lists: [] }]]);
      return ready.flatMap(({ guard, params, cluster }) => {
        const verdict = guard.undo?.(params, { cluster, snapshot, disruptions }, before);
        return verdict === undefined ? [] : [{ guard: guard.name, ...verdict }];
      });
    },
    backends: (snapshot) => counting?.guard.backends?.(counting.params, counting.cluster, snapshot) ?? [],
    working: (snapshot) => ready.map(({ guard, params, cluster }) => guard.working?.(params, cluster, snapshot) ?? []),
    patienceMs:
      Math.max(0, ...ready.map(({ guard, params }) => guard.patience(params))) *
      1000 *
      (batch.play.run.options.timeoutFactor ?? 1),
  };
  return guarding;
}

async function argumentsOf(
  { name, args }: Rolling['guards'][number],
  host: HostState,
  batch: BatchContext,
): Promise<Result<JsonObject, string>> {
  if (args === undefined) return ok({});
  const answers = createAnswers(answererFor(batch.play, { file: args.at.source.path }));
  const outcome = await settle(() => evaluateTerm(args, environmentOf(batch, host, {}, answers)), answers);
  if (outcome.kind === 'failed') return err(`Arguments of the guard "${name}": ${outcome.error.message}`);
  if (outcome.value === null) return ok({});
  if (!isMapping(outcome.value)) return err(`Expected the arguments of the guard "${name}" to be a mapping`);
  return ok(Object.fromEntries([...outcome.value].map(([key, value]) => [toText(key), toJson(value)])));
}

/** All hosts share `hlb_cluster`, which lists all hosts: a copy for each would take quadratic time. */
const sharedJson = perObject((mapping: Mapping) => ({ json: toJson(mapping) }));

/** Returns every host of the inventory with the variables that the guards read, as the play sees them. */
async function clusterFor(ready: readonly Pick<Ready, 'guard'>[], batch: BatchContext): Promise<Cluster> {
  const { inventory } = batch.play.run;
  const names = [...new Set(ready.flatMap(({ guard }) => guard.variables))];
  const hosts: ClusterHost[] = [];
  for (const name of inventory.hosts.keys()) {
    const values = await variablesOf(name, names, batch);
    hosts.push({ name, groups: groupNames(inventory, name), get: (variable) => values.get(variable) });
  }
  return { hosts, match: perKey((pattern: string) => matchHosts(pattern, inventory).hosts) };
}

/** Returns those of the variables that a host defines, as the play sees them. */
export async function variablesOf(
  host: string,
  names: readonly string[],
  batch: BatchContext,
): Promise<ReadonlyMap<string, Json>> {
  const values = new Map<string, Json>();
  const answers = createAnswers(answererFor(batch.play, { file: batch.play.play.at.source.path }));
  const env = environmentOf(batch, stateOf(host, batch), {}, answers);
  for (const variable of names) {
    if (env.resolve(variable) === undefined) continue;
    const outcome = await settle(() => valueOf(variable, env) ?? { kind: 'value', value: null }, answers);
    if (outcome.kind === 'value')
      values.set(variable, isMapping(outcome.value) ? sharedJson(outcome.value).json : toJson(outcome.value));
  }
  return values;
}

/**
 * Returns the state of a host. A host that no play has named gets a temporary state, so that it is not counted in the run.
 */
export function stateOf(name: string, batch: BatchContext): HostState {
  return batch.play.run.states.get(name) ?? newHostState(name, batch.play.run.writes);
}

/** Takes a snapshot for the guards of the cluster together, so that each round costs one round trip per host. */
async function takeSnapshot(ready: readonly Ready[], batch: BatchContext, busy: readonly string[]): Promise<Snapshot> {
  const { options } = batch.play.run;
  const limit = pLimit(Math.max(1, options.forks));
  const snapshot = new Map<string, HostSnapshot>(
    busy.map((name) => [name, { kind: 'unreachable', reason: 'busy with a task' }]),
  );
  const asked = new Map<string, Set<string>>();
  const askAll = async (guards: readonly Ready[], environment: typeof clusterEnvironment): Promise<void> => {
    for (let round = 0; round < maximumRounds; round += 1) {
      const wanted = wantedNow(guards, snapshot, asked);
      if (wanted.size === 0) break;
      await Promise.all(
        [...wanted].map(([name, observations]) =>
          limit(async () => {
            const answered = await observeSoon(name, observations, environment, batch);
            const before = snapshot.get(name);
            const known: Facts = before?.kind === 'seen' ? before.facts : new Map();
            snapshot.set(
              name,
              answered.ok
                ? { kind: 'seen', facts: new Map([...known, ...answered.value.facts]) }
                : { kind: 'unreachable', reason: answered.error.message },
            );
          }),
        ),
      );
    }
  };
  const downloading = ready.filter(({ guard }) => guard.downloads === true);
  const direct = ready.filter((one) => !downloading.includes(one));
  await askAll(direct, clusterEnvironment);
  await askAll(downloading, {});
  return snapshot;
}

/**
 * Observes a host. One that did not answer before gets a second, since each snapshot would otherwise take as long as a
 * connection attempt. The attempt goes on, so that a later snapshot sees the host when it is back.
 */
export async function observeSoon(
  name: string,
  observations: readonly Observation[],
  environment: typeof clusterEnvironment,
  batch: BatchContext,
): Promise<Result<Knowledge, Failure>> {
  const { silent, options } = batch.play.run;
  const before = silent.get(name);
  const asked = observe(observations, hostShell(stateOf(name, batch), batch), { environment }).then((answered) => {
    if (answered.ok) silent.delete(name);
    else silent.set(name, answered.error);
    return answered;
  });
  if (before === undefined) return asked;
  const answered = new AbortController();
  const late = options.clock.sleep(1000, AbortSignal.any([options.signal, answered.signal])).then(
    () => err(before),
    () => asked,
  );
  return Promise.race([asked, late]).finally(() => answered.abort());
}

/**
 * Returns the observations that the guards request and that were not made yet. Skips hosts that were unreachable
 * earlier in this snapshot.
 */
function wantedNow(
  ready: readonly Ready[],
  snapshot: Snapshot,
  asked: Map<string, Set<string>>,
): ReadonlyMap<string, readonly Observation[]> {
  const wanted = new Map<string, Observation[]>();
  for (const { guard, params, cluster } of ready) {
    for (const [name, observations] of guard.observe(params, cluster, snapshot)) {
      if (snapshot.get(name)?.kind === 'unreachable') continue;
      const known = asked.get(name) ?? new Set<string>();
      asked.set(name, known);
      for (const observation of observations) {
        const key = keyOf(observation);
        if (known.has(key)) continue;
        known.add(key);
        addTo(wanted, name, observation);
      }
    }
  }
  return wanted;
}
