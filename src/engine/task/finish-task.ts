import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import type { Value } from '../../core/value.ts';
import type { ExprError } from '../../language/expr/api.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Shells } from '../connection/shells.ts';
import { sleepUnlessAborted, stopped } from '../connection/sleep.ts';
import type { BatchContext } from '../context.ts';
import { answererFor } from '../controller/answerer.ts';
import { createAnswers, settle } from '../controller/ask.ts';
import { templateFailure } from '../failures.ts';
import type { HostState } from '../host-state.ts';
import { environmentOf, knownAll } from '../variables/variables.ts';
import type { Call, CallResult } from './call.ts';
import { type CallStream, streamCalls } from './call-stream.ts';
import { carryOut } from './effects.ts';
import type { GroupListener } from './group-listener.ts';
import { type AfterCall, all, isJudged, judge, untilHolds } from './judge.ts';
import { numeric } from './keyword.ts';
import type { Prepared } from './prepare.ts';
import { itemOf, type PreparedCall } from './prepare-call.ts';
import { registerSecrets } from './register-secrets.ts';
import { finishedBefore, withEarlierChange } from './resume.ts';
import { retried } from './retry.ts';
import {
  doneCall,
  failedCall,
  isStop,
  lostCall,
  lostResult,
  skippedCall,
  type TaskResult,
  taskResult,
} from './task-result.ts';
import { markFactsUnknown, markUncertain } from './uncertain.ts';
import { callTerm, dependsOn, unknownCall } from './unknown.ts';

/** The group that a task belongs to, on one host. */
export interface Surroundings {
  readonly host: HostState;
  readonly batch: BatchContext;
  readonly listener: GroupListener;
  /** The hosts that receive the result and the facts: this host, or with `run_once` all hosts that the task is for. */
  readonly registerOn: readonly HostState[];
  readonly shells: Shells;
  readonly stream: CallStream;
}

/** The connection was lost, so that the result of a call is unknown. */
interface Lost {
  readonly lost: Failure;
}

/** The controller could not do what a module asked for, such as saving a file. The whole task fails then. */
interface NotCarriedOut {
  readonly notCarriedOut: Failure;
}

/** Waits for the results of a task's calls, judges them and combines them. */
export async function finishTask(
  task: Task,
  index: number,
  prepared: Prepared,
  around: Surroundings,
): Promise<TaskResult> {
  if (prepared.kind === 'unknown') markUncertain(task, around.host, prepared.note);
  if (prepared.kind !== 'calls') return taskResult(task, prepared, []);
  const [only] = prepared.calls;
  if (prepared.loop || only === undefined) return finishLoop(task, index, prepared, around);
  const finished = await finishItem(task, index, only, around);
  return 'outcome' in finished ? taskResult(task, prepared, [finished]) : unfinished(task, prepared, finished);
}

type Calls = Extract<Prepared, { kind: 'calls' }>;

function unfinished(task: Task, prepared: Calls, why: Lost | NotCarriedOut): TaskResult {
  if ('lost' in why) return lostResult(task, why.lost, prepared.hidden);
  return taskResult(task, { ...prepared, kind: 'failed', failure: { at: task.at, ...why.notCarriedOut } }, []);
}

async function finishLoop(task: Task, index: number, prepared: Calls, around: Surroundings): Promise<TaskResult> {
  const results: CallResult[] = [];
  const add = (result: CallResult): void => {
    // The effects were carried out, and may hold large variables.
    results.push({ ...result, effects: [] });
    if (result.item !== undefined) around.listener.item(index, result, result.item, prepared.hidden);
  };
  for (let at = 0; ; at += 1) {
    const isLate = at >= prepared.calls.length;
    const one = isLate ? await furtherCall(at, prepared, results.at(-1), around) : prepared.calls[at];
    if (one === undefined || (at > 0 && !(await pauseBetween(task, one, around)))) break;
    if (isLate && around.batch.play.run.options.signal.aborted) return unfinished(task, prepared, { lost: stopped });
    const stream = isLate ? streamCalls(callsIn([one]), around.shells) : around.stream;
    const finished = await finishItem(task, index, one, { ...around, stream });
    // As in Ansible, the other items of the loop may be for other hosts.
    if ('lost' in finished && one.kind === 'call' && one.call.delegate !== undefined && !isStop(finished.lost)) {
      add(lostCall(one.call.item, finished.lost));
      continue;
    }
    if (!('outcome' in finished)) return unfinished(task, prepared, finished);
    add(finished);
    const enough = one.kind === 'call' ? await breaks(task, one.call, finished, around) : ok(false);
    if (enough.ok && !enough.value) continue;
    const isUnknown = !enough.ok && enough.error.reason === 'unknown' && finished.unknown !== undefined;
    if (!enough.ok && !isUnknown) results.splice(-1, 1, failedCall(itemOf(one), templateFailure(enough.error)));
    break;
  }
  return taskResult(task, prepared, results);
}

/** Returns the calls that must be sent. An interrupted run may have finished some of them. */
export function callsIn(prepared: readonly PreparedCall[]): readonly Call[] {
  return prepared.flatMap((one) => (one.kind === 'call' && finishedBefore(one.call) === undefined ? [one.call] : []));
}

/** Prepares the next item of a loop whose items read the result of the one before. */
async function furtherCall(
  at: number,
  { further }: Calls,
  last: CallResult | undefined,
  { batch }: Surroundings,
): Promise<PreparedCall | undefined> {
  if (last === undefined || further === undefined) return undefined;
  // Items that need no host would otherwise keep the event loop from other hosts and from Ctrl-C.
  await batch.play.run.takeTurn();
  batch.play.run.inputs.forget();
  return further(at, last.result);
}

/** Finishes one call: its result, the label of its item, and its effects on the controller. */
async function finishItem(
  task: Task,
  index: number,
  one: PreparedCall,
  around: Surroundings,
): Promise<CallResult | Lost | NotCarriedOut> {
  const finished = await finishCall(task, index, one, around);
  if ('lost' in finished) return finished;
  // Most calls have neither an item nor effects, and each async function costs time for every task on every host.
  const named = finished.item === undefined ? finished : await labelled(task, one, finished, around);
  if (one.kind !== 'call') return named;
  const effected = named.effects.length === 0 ? ok(named) : await carryOutAll(named, one.call, around);
  around.listener.done(one.call, effected.ok ? effected.value : { ...named, outcome: 'failed' });
  return effected.ok ? effected.value : { notCarriedOut: effected.error };
}

/**
 * Carries out the effects of a call and adds their results. An effect may set `changed` if only the controller can
 * determine it.
 */
async function carryOutAll(
  finished: CallResult,
  call: Call,
  around: Surroundings,
): Promise<Result<CallResult, Failure>> {
  let result = finished;
  for (const effect of finished.effects) {
    const done = await carryOut(
      effect,
      { host: around.host, factsOf: factsOwners(call, around) },
      around.batch,
      await around.shells.of(call),
    );
    if (!done.ok) return done;
    const isChanged = done.value['changed'] === true && result.outcome === 'ok';
    result = {
      ...result,
      result: { ...result.result, ...done.value },
      outcome: isChanged ? 'changed' : result.outcome,
    };
  }
  return ok(result);
}

/**
 * Returns the hosts that receive the facts of a call: its own host, all hosts with `run_once`, or the delegate with
 * `delegate_facts`.
 */
function factsOwners(call: Call, { batch, registerOn }: Surroundings): readonly HostState[] {
  return call.delegate !== undefined && call.delegateFacts ? [batch.play.run.host(call.delegate)] : registerOn;
}

/** Creates a scope for what is evaluated after a call. It answers lookups again, since the call may have changed the files. */
function afterCall(task: Task, call: { readonly item?: Call['item'] }, around: Surroundings): AfterCall {
  const { keywords, role, register } = task;
  const answers = createAnswers(answererFor(around.batch.play, task));
  const withResult: AfterCall['withResult'] = (result) => {
    const extra = call.item?.variables ?? new Map<string, Value>();
    // As in Ansible, these conditions see what set_fact is about to set.
    const own = new Map(
      result.effects.flatMap((one) =>
        one.kind === 'set-facts' && one.as === 'set_fact' ? knownAll(one.facts, 'set-fact', 'set_fact') : [],
      ),
    );
    if (register !== undefined)
      own.set(register, { term: callTerm(task, result, true), level: 'set-fact', origin: 'register' });
    return environmentOf(around.batch, around.host, { keywords, role, extra, own }, answers);
  };
  return { withResult, answers };
}

/** Waits for `loop_control.pause` seconds. Returns false if the run was stopped during the pause. */
async function pauseBetween(task: Task, one: PreparedCall, around: Surroundings): Promise<boolean> {
  if (one.kind !== 'call') return true;
  const pause = await numeric('pause', task.loop?.control.pause, one.call.env, one.call.answers);
  const seconds = pause.ok ? (pause.value ?? 0) : 0;
  const { clock, signal } = around.batch.play.run.options;
  return seconds > 0 ? sleepUnlessAborted(clock, seconds * 1000, signal) : true;
}

/** Returns whether `loop_control.break_when` ends the loop after this item. */
async function breaks(
  task: Task,
  call: Call,
  result: CallResult,
  around: Surroundings,
): Promise<Result<boolean, ExprError>> {
  const conditions = task.loop?.control.breakWhen ?? [];
  if (conditions.length === 0) return ok(false);
  const { withResult, answers } = afterCall(task, call, around);
  return all(conditions, withResult(result), answers);
}

async function finishCall(
  task: Task,
  index: number,
  one: PreparedCall,
  around: Surroundings,
): Promise<CallResult | Lost> {
  if (one.kind === 'skipped') return skippedCall(one.item, one.note);
  if (one.kind === 'failed') {
    const failed = failedCall(one.item, one.failure);
    return one.isResult === true ? judge(task, failed, afterCall(task, one, around)) : failed;
  }
  if (one.kind === 'unknown') {
    markUncertain(task, around.host, one.note);
    return unknownCall(one.item, one.note);
  }
  const { call } = one;
  const before = finishedBefore(call);
  if (before !== undefined) {
    registerSecrets(call, before, around.batch.play.run.options);
    return doneCall(call.item, before);
  }
  const judgeOne = async (result: CallResult): Promise<CallResult> => {
    registerSecrets(call, result.result, around.batch.play.run.options);
    const judged = isJudged(task) ? await judge(task, result, afterCall(task, call, around)) : result;
    if (judged.outcome === 'unknown') markFactsUnknown(task, around.host, judged.note ?? dependsOn(task));
    return judged.outcome === 'ok' ? { ...judged, result: withEarlierChange(call, judged.result) } : judged;
  };
  if (task.until.length > 0 || task.retries !== undefined) {
    const because = await around.shells.unknown(call);
    if (because !== undefined) return unknownCall(call.item, because);
    return retried(call, await around.shells.of(call), {
      judge: judgeOne,
      until: (result) => untilHolds(task, result, afterCall(task, call, around)),
      report: (attempt, left, message) => around.listener.retry(index, attempt, left, message, call.hidden),
    });
  }
  const next = await around.stream.next();
  if (next.done === true) throw new Error('The calls ended before their tasks');
  if (next.value.kind === 'lost') return { lost: next.value.failure };
  return judgeOne(next.value.result);
}

/**
 * Evaluates the label again, since it may use the item's result. As in Ansible, an item whose label fails has failed,
 * although it ran.
 */
async function labelled(task: Task, one: PreparedCall, result: CallResult, around: Surroundings): Promise<CallResult> {
  const problem = itemOf(one)?.labelProblem;
  if (result.item === undefined || problem === undefined) return result;
  let error = problem;
  if (one.kind === 'call' && task.loop?.control.label !== undefined) {
    const { label } = task.loop.control;
    const { withResult, answers } = afterCall(task, one.call, around);
    const env = withResult(result);
    const outcome = await settle(() => evaluateTerm(label, env), answers);
    if (outcome.kind === 'value') return { ...result, item: { ...result.item, label: toText(outcome.value) } };
    error = outcome.error;
  }
  const failure = templateFailure(error);
  if (failure.reason === 'not-known') return result;
  const message = `Failed to template loop_control.label: ${failure.message}`;
  return {
    ...result,
    outcome: 'failed',
    failure: result.failure ?? { ...failure, message },
    result: { ...result.result, failed: true, msg: message },
  };
}
