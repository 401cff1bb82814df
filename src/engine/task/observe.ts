import type { Failure } from '../../core/failure.ts';
import { createMemo, perObject } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { type Facts, type Problem, problemOf } from '../../host/facts.ts';
import { keyOf } from '../../host/key.ts';
import type { Observation } from '../../host/observation.ts';
import { type CompiledObservations, compileObservations } from '../../host/observe.ts';
import type { Stage } from '../../modules/contract/define.ts';
import { namedWith } from '../../modules/contract/seen.ts';
import { entryName } from '../../project/playbook/select.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Shell } from '../connection/shell.ts';
import { simulate } from './assumptions.ts';
import type { Call } from './call.ts';
import { type Given, sharedByCalls } from './shared-calls.ts';

/** The maximum number of rounds in which a module can ask for observations. */
export const maximumRounds = 4;

/** Returns what a module asks for, given these facts. */
export function namedBy(call: Call, facts: Facts): readonly Observation[] {
  if (facts.size === 0) return namedFirst(call);
  return named(call, [facts], () => observationsOf(call, facts));
}

function observationsOf({ task, params, inputs, context }: Given, facts: Facts): readonly Observation[] {
  return namedWith((seen) => task.module.observe(params, seen, inputs, context), facts);
}

const namedFirst = sharedByCalls((given) => observationsOf(given, nothingKnown.facts));

/** The last observations of each call, since observing, planning and error messages need them for the same facts. */
const named = createMemo<readonly Observation[]>();

/**
 * Returns whether a call needs a fact without a value: not observed yet, not answered, or made unknown by a planned
 * change.
 */
export function lacks(call: Call, facts: Facts): boolean {
  return namedBy(call, facts).some((observation) => facts.get(keyOf(observation))?.fact === undefined);
}

/** The known facts about a host. */
export interface Knowledge {
  readonly facts: Facts;
  /** Check mode: the task that made a fact unknown, by `keyOf`. */
  readonly causes: ReadonlyMap<string, Task>;
}

export const nothingKnown: Knowledge = { facts: new Map(), causes: new Map() };

/** Returns the first problem that prevented a needed observation. */
export function problemAmong(observations: readonly Observation[], facts: Facts): Problem | undefined {
  return firstOf(observations, (observation) => problemOf(facts, observation));
}

/** Returns the task that made a needed fact unknown. */
export function causeOf(call: Call, { facts, causes }: Knowledge): Task | undefined {
  return firstOf(namedBy(call, facts), (observation) => causes.get(keyOf(observation)));
}

function firstOf<T>(
  observations: readonly Observation[],
  find: (observation: Observation) => T | undefined,
): T | undefined {
  for (const observation of observations) {
    const found = find(observation);
    if (found !== undefined) return found;
  }
  return undefined;
}

/**
 * Makes all observations that the calls need and that are still missing, in one round trip. Repeats this if the answers
 * lead to further observations.
 */
export async function observeFor(
  calls: readonly Call[],
  before: Knowledge,
  shell: Shell,
): Promise<Result<Knowledge, Failure>> {
  let knowledge = before;
  const asked = new Set<string>();
  const changing = calls.find(isSureToChange);
  for (let round = 0; round < maximumRounds; round += 1) {
    const wanted = new Map<string, Wanted>();
    for (const call of calls) {
      for (const observation of namedBy(call, knowledge.facts)) {
        const key = keyOf(observation);
        // A fact without a value was made unknown by a change; observe it once more.
        const known = knowledge.facts.get(key);
        const isSettled = known?.fact !== undefined || known?.problem !== undefined || asked.has(key);
        if (isSettled) continue;
        asked.add(key);
        const place = textOf(call.environment);
        const together = wanted.get(place) ?? { environment: call.environment, observations: [] };
        together.observations.push(observation);
        wanted.set(place, together);
      }
    }
    if (wanted.size === 0) return ok(knowledge);
    // Only items of a loop can differ in their environments, so this is one round trip as a rule.
    for (const { observations, environment } of wanted.values()) {
      const answered = await observe(observations, shell, { environment, changing });
      if (!answered.ok) return answered;
      knowledge = {
        facts: new Map([...knowledge.facts, ...answered.value.facts]),
        causes: new Map([...knowledge.causes, ...answered.value.causes]),
      };
    }
  }
  return ok(knowledge);
}

const textOf = perObject((environment: Call['environment']) => JSON.stringify(environment));

interface Wanted {
  readonly environment: Call['environment'];
  readonly observations: Observation[];
}

/** Makes all observations of a later stage again, since the changes before it may have altered the facts. */
export async function observeStage(
  stage: Stage,
  before: Facts,
  shell: Shell,
  environment: Call['environment'],
): Promise<Result<{ readonly facts: Facts; readonly problem: Problem | undefined }, Failure>> {
  let facts = before;
  const asked = new Map<string, Observation>();
  for (let round = 0; round < maximumRounds; round += 1) {
    const wanted = namedWith(stage.observe, facts).filter((observation) => !asked.has(keyOf(observation)));
    if (wanted.length === 0) break;
    for (const observation of wanted) asked.set(keyOf(observation), observation);
    const answered = await observe(wanted, shell, { environment });
    if (!answered.ok) return answered;
    facts = new Map([...facts, ...answered.value.facts]);
  }
  return ok({ facts, problem: problemAmong([...asked.values()], facts) });
}

/** Returns whether a call certainly changes its host if it runs, without any observation, as a plain command does. */
function isSureToChange(call: Call): boolean {
  return call.task.module.convergence(call.params) === 'always' && namedBy(call, nothingKnown.facts).length === 0;
}

/** The call that follows, and the environment of the programs that look. */
interface Around {
  readonly changing?: Call | undefined;
  readonly environment?: Call['environment'];
}

/**
 * Makes observations in one round trip. In check mode, applies the assumed changes of earlier tasks to the facts. If the
 * call `changing` follows, takes the lock of the host in the same round trip.
 */
export async function observe(
  observations: readonly Observation[],
  shell: Shell,
  around: Around = {},
): Promise<Result<Knowledge, Failure>> {
  if (observations.length === 0) return ok(nothingKnown);
  const { answers } = shell;
  const asked = await ask(
    observations.filter((one) => answers?.has(keyOf(one)) !== true),
    shell,
    around,
  );
  if (!asked.ok || answers === undefined) return asked.ok ? ok(simulate(asked.value, shell.assumed)) : asked;
  for (const [key, known] of asked.value) answers.set(key, known);
  return ok(simulate(answers, shell.assumed));
}

const lastCompiled = createMemo<CompiledObservations>();

async function ask(
  observations: readonly Observation[],
  shell: Shell,
  { changing, environment }: Around,
): Promise<Result<Facts, Failure>> {
  const [first] = observations;
  if (first === undefined) return ok(new Map());
  const session = await shell.session();
  if (!session.ok) return session;
  const batch = lastCompiled(
    first,
    [JSON.stringify(environment), shell.timeoutFactor, ...observations.map(keyOf)],
    () => compileObservations(observations, environment, shell.timeoutFactor),
  );
  const marks = shell.marks?.ask(session.value) ?? [];
  const lock = changing === undefined ? undefined : await shell.lock(session.value, entryName(changing.task));
  const locking = lock?.ahead() ?? [];
  // Otherwise a host could fill the memory of the controller.
  const { answerLimit = 256 } = shell;
  const mostBytes = answerLimit * 2 ** 20;
  const steps = batch.steps.map((step) => ({ mostBytes, ...step }));
  const results = await session.value.run([...locking, ...steps, ...marks], { signal: shell.signal });
  if (!results.ok) return results;
  if (locking.length > 0) lock?.answeredAhead(results.value[0]);
  if (marks.length > 0) shell.marks?.answered(session.value, shell.session, results.value.at(-1));
  if (results.value.some((one) => 'stdout' in one && one.stdout.length > mostBytes)) {
    const message = `Expected an answer of at most ${answerLimit} MiB, and the host has sent more`;
    return err({ reason: 'command-failed', retry: 'permanent', message });
  }
  const { facts, forward } = batch.decode(results.value.slice(locking.length, locking.length + batch.steps.length));
  if (forward.size === 0) return ok(facts);
  const connection = await shell.connection();
  if (!connection.ok) return connection;
  const found = new Map(facts);
  // Imported on demand: it is seldom needed and loads HTTP and TLS.
  const { observeThrough } = await import('../../host/fallback.ts');
  for (const [key, observation] of forward)
    found.set(key, await observeThrough(connection.value, observation, shell.clock, mostBytes));
  return ok(found);
}
