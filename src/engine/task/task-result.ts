import type { Diff, Outcome } from '../../core/events.ts';
import type { Failure } from '../../core/failure.ts';
import { fromData, type Data, type DataObject, toData, type Value } from '../../core/value.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Term } from '../../language/vars/term.ts';
import { type CallResult, type Item, nothingDone } from './call.ts';
import { failedResult, falseCondition, noItems } from '../failures.ts';
import type { Prepared } from './prepare.ts';
import { callTerm, mappingTerm, unknownCall } from './unknown.ts';

/** The result of a task on one host, with all items of its loop combined. */
export interface TaskResult {
  readonly outcome: Outcome;
  readonly result: DataObject;
  /** Returns the value that `register` stores: the result, with fields that are unknown in check mode. */
  readonly term: () => Term;
  readonly failure?: Failure;
  readonly diffs: readonly Diff[];
  readonly ignored: boolean;
  /** Set by `no_log`: no part of the result is shown. */
  readonly hidden: boolean;
  readonly note?: string;
  readonly durationMs: number;
  /** Set if the host could not be reached; the outcome is then `unreachable`. */
  readonly lost?: Failure;
}

export function taskResult(task: Task, prepared: Prepared, results: readonly CallResult[]): TaskResult {
  const [only] = results;
  if (prepared.kind === 'calls' && !prepared.loop && only !== undefined) return resultOfCall(task, prepared, only);
  const reported = withoutTerm(task, prepared, results);
  return { ...reported, term: () => registered(task, prepared, results, reported.result) };
}

/** Returns the result of a task without a loop. */
function resultOfCall(task: Task, prepared: Prepared, only: CallResult): TaskResult {
  const { outcome, result, diffs, durationMs, failure, note } = only;
  return {
    result,
    diffs,
    durationMs,
    hidden: prepared.hidden,
    term: () => registered(task, prepared, [only], result),
    ...verdict(prepared, outcome, failure),
    ...(note === undefined ? {} : { note }),
  };
}

/** Returns how a task ended, and whether its host goes on. */
function verdict(
  { ignoreErrors }: Prepared,
  outcome: Outcome,
  failure: Failure | undefined,
): Pick<TaskResult, 'outcome' | 'ignored' | 'failure' | 'lost'> {
  const ignored = outcome === 'failed' && ignoreErrors;
  if (failure === undefined) return { outcome, ignored };
  return outcome === 'unreachable' ? { outcome, ignored, failure, lost: failure } : { outcome, ignored, failure };
}

function registered(task: Task, prepared: Prepared, results: readonly CallResult[], result: DataObject): Term {
  const mayFail = prepared.ignoreErrors;
  if (prepared.kind === 'unknown') return callTerm(task, unknownCall(undefined, prepared.note), mayFail);
  const isKnown = results.every((one) => one.unknown === undefined);
  const [only] = results;
  if (prepared.kind !== 'calls' || isKnown || only === undefined) return constant(task, fromData(result));
  return prepared.loop ? loopTerm(task, results, result, mayFail) : callTerm(task, only, mayFail);
}

function constant({ at }: Task, value: Value): Term {
  return { kind: 'constant', value, at };
}

/** Builds the result of a loop in which some values are unknown. */
function loopTerm(task: Task, results: readonly CallResult[], result: DataObject, mayFail: boolean): Term {
  const items = results.map((one) => callTerm(task, { ...one, result: itemResult(task, one) }, mayFail));
  const because = results.find((one) => one.outcome === 'unknown')?.unknown;
  const unknown = because === undefined || result['changed'] === true ? [] : ['changed', 'msg'];
  return mappingTerm(
    task,
    new Map<string, Term>([
      ...Object.entries(result).map(([name, value]): [string, Term] => [name, constant(task, fromData(value))]),
      ...unknown.map((name): [string, Term] => [name, { kind: 'unknown', because: because ?? '', at: task.at }]),
      ['results', { kind: 'list', items, at: task.at }],
    ]),
  );
}

function withoutTerm(task: Task, prepared: Prepared, results: readonly CallResult[]): Omit<TaskResult, 'term'> {
  const common = { diffs: [], hidden: prepared.hidden, durationMs: 0 };
  if (prepared.kind === 'skipped') {
    const { note } = prepared;
    const empty = { result: { changed: false, skipped: true, skipped_reason: noItems, results: [] }, note };
    const skipped = note === noItems ? empty : skippedFields(note);
    return { ...common, outcome: 'skipped', ignored: false, ...skipped };
  }
  if (prepared.kind === 'unknown') {
    const { note } = prepared;
    return { ...common, outcome: 'unknown', ignored: false, note, result: unknownCall(undefined, note).result };
  }
  if (prepared.kind === 'failed')
    return { ...common, ...verdict(prepared, 'failed', prepared.failure), result: failedResult(prepared.failure) };
  const diffs = results.flatMap((one) => one.diffs);
  const durationMs = results.reduce((sum, one) => sum + one.durationMs, 0);
  const failure = results.find((one) => one.failure !== undefined)?.failure;
  const outcome = combined(results);
  const result = loopResult(task, results, outcome);
  return { diffs, durationMs, hidden: prepared.hidden, result, ...verdict(prepared, outcome, failure) };
}

function combined(results: readonly CallResult[]): Outcome {
  const outcomes = results.map((one) => one.outcome);
  for (const one of ['failed', 'unreachable', 'unknown', 'changed'] as const) if (outcomes.includes(one)) return one;
  return outcomes.every((one) => one === 'skipped') ? 'skipped' : 'ok';
}

/** Builds the result of a loop in Ansible's format. */
function loopResult(task: Task, results: readonly CallResult[], outcome: Outcome): DataObject {
  return {
    results: results.map((one) => itemResult(task, one)),
    changed: results.some((one) => one.result['changed'] === true),
    msg:
      outcome === 'failed'
        ? 'One or more items failed'
        : outcome === 'skipped'
          ? 'All items skipped'
          : 'All items completed',
    ...(outcome === 'skipped' ? { skipped: true } : { skipped: false }),
    ...(outcome === 'failed' ? { failed: true } : {}),
    ...(outcome === 'unreachable' ? { unreachable: true } : {}),
  };
}

function itemResult(task: Task, result: CallResult): DataObject {
  const variables: Record<string, Data> = {};
  for (const [name, value] of result.item?.variables ?? []) variables[name] = toData(value);
  return { ansible_loop_var: task.loop?.control.loopVar ?? 'item', ...result.result, ...variables };
}

/** Converts a condition back to its YAML value: `when: false` is a boolean. */
function written(condition: string): Data {
  return condition === 'false' ? false : condition;
}

function skippedFields(condition: string): { readonly result: DataObject; readonly note: string } {
  const result: DataObject = {
    changed: false,
    skipped: true,
    skip_reason: 'Conditional result was False',
    false_condition: written(condition),
  };
  return { result, note: falseCondition(condition) };
}

export function skippedCall(item: Item | undefined, condition: string): CallResult {
  return { ...nothingDone, item, outcome: 'skipped', ...skippedFields(condition) };
}

/** Returns the result of a call that an interrupted run had finished, so that it is not repeated. */
export function doneCall(item: Item | undefined, result: DataObject): CallResult {
  return { ...nothingDone, item, outcome: 'ok', result, note: 'done before the run was interrupted' };
}

export function failedCall(item: Item | undefined, failure: Failure): CallResult {
  return { ...nothingDone, item, outcome: 'failed', failure, result: failedResult(failure) };
}

/** Returns the result of an item whose host could not be reached. */
export function lostCall(item: Item | undefined, failure: Failure): CallResult {
  const result: DataObject = { unreachable: true, msg: failure.message };
  return { ...nothingDone, item, outcome: 'unreachable', failure, result };
}

/** Returns whether the operator stopped the run, or another run has the host. It then counts as failed. */
export const isStop = ({ reason }: Failure): boolean => reason === 'aborted' || reason === 'locked';

export function lostResult(task: Task, failure: Failure, hidden: boolean): TaskResult {
  const common = { diffs: [], ignored: false, hidden, durationMs: 0 };
  if (isStop(failure)) {
    const result = failedResult(failure);
    return { ...common, outcome: 'failed', result, term: () => constant(task, fromData(result)), failure };
  }
  const result: DataObject = { changed: false, unreachable: true, msg: failure.message };
  const term = (): Term => constant(task, fromData(result));
  return { ...common, outcome: 'unreachable', result, term, failure, lost: failure };
}
