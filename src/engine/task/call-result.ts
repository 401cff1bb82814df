import type { Diff } from '../../core/events.ts';
import type { Failure } from '../../core/failure.ts';
import { type DataObject, fromData, isDataList } from '../../core/value.ts';
import type { Change, ChangeOutcome } from '../../host/change.ts';
import type { Facts } from '../../host/facts.ts';
import type { Plan } from '../../modules/contract/define.ts';
import type { Effect } from '../../modules/contract/effect.ts';
import { seenIn } from '../../modules/contract/seen.ts';
import { withReported } from './bridged-result.ts';
import { type Call, type CallResult, nothingDone } from './call.ts';
import { disruptionOf, disruptionOfRefused } from './disruption.ts';
import { changeFailure, failedResult, refused } from '../failures.ts';
import { str } from '../../language/python/repr.ts';
import type { Planned } from './plan.ts';
import { dependsOn } from './unknown.ts';

/** The applied changes of a call, with all stages in order. */
export interface Applied {
  readonly changes: readonly Change[];
  /** Empty in check mode. */
  readonly outcomes: readonly ChangeOutcome[];
  /** The facts including those of later stages. If absent, the facts that the plan is based on. */
  readonly facts?: Facts;
  /** Check mode: why the later stages are unknown. */
  readonly unknown?: string;
  /** Of the later stages. */
  readonly warnings?: readonly string[];
  /** Of all stages. */
  readonly effects?: readonly Effect[];
  /** Set if a poll refused, or a later stage before anything was changed. */
  readonly refusal?: Extract<Plan, { kind: 'refuse' }>;
}

/** Returns the result of a call after its plan was applied, or in check mode only computed. */
export function finishedCall(planned: Planned, applied: Applied, diffs: readonly Diff[]): CallResult {
  const result = resultOf(planned, applied, diffs);
  const finished = result.outcome === 'failed' ? { ...result, isUntouched: !hasBegun(applied) } : result;
  const hasReported = planned.call.task.module.bridged !== undefined && applied.outcomes.length > 0;
  return hasReported ? withReported(finished, planned.call) : finished;
}

function resultOf(planned: Planned, applied: Applied, diffs: readonly Diff[]): CallResult {
  const { call, plan } = planned;
  const facts = applied.facts ?? planned.facts;
  const { module } = call.task;
  const own = module.result(call.params, seenIn(facts), plan, applied.outcomes, call.inputs, call.context);
  const warnings = [
    ...(isDataList(own['warnings']) ? own['warnings'] : []),
    ...plan.warnings,
    ...(applied.warnings ?? []),
  ];
  const warned = warnings.length === 0 ? {} : { warnings };
  if (applied.refusal !== undefined)
    return refusedCall(call, { ...applied.refusal, result: { ...warned, ...applied.refusal.result } }, facts);
  const failedAt = applied.outcomes.findIndex((outcome) => outcome.status === 'failed');
  const failedChange = applied.changes[failedAt];
  const failedOutcome = applied.outcomes[failedAt];
  // The steps of a transaction are the module's own, so it may say what their failure means.
  const isExplained =
    (failedChange?.kind === 'transaction' || failedChange?.kind === 'fill-file' || module.bridged !== undefined) &&
    own['failed'] === true;
  const failure: Failure | undefined =
    failedChange !== undefined && failedOutcome?.status === 'failed' && !isExplained
      ? changeFailure(failedChange, failedOutcome, call.task.at)
      : own['failed'] === true
        ? { reason: 'command-failed', message: messageOf(own), retry: 'permanent', at: call.task.at }
        : undefined;
  // Only what runs programs has a message of its own for their failure; other modules describe what they planned.
  const hasMessage =
    'msg' in own && (failedChange === undefined || ['run', 'download', 'fill-file'].includes(failedChange.kind));
  const changed = typeof own['changed'] === 'boolean' ? own['changed'] : hasChanged(applied, call.context.check);
  const result: DataObject = {
    ...own,
    changed,
    failed: failure !== undefined,
    ...(failure === undefined || hasMessage ? {} : { msg: failure.message }),
    ...warned,
  };
  const common = {
    item: call.item,
    result,
    diffs,
    changes: applied.changes,
    durationMs: durationOf(applied.outcomes),
    ...(call.context.check ? { disruption: disruptionOf(planned) } : {}),
  };
  if (failure !== undefined) return { ...common, outcome: 'failed', failure, effects: [] };
  if (plan.skip === true) {
    const why = plan.why === undefined ? {} : { note: plan.why };
    return { ...common, result: { ...result, skipped: true }, outcome: 'skipped', effects: [], ...why };
  }
  const unknown = call.context.check ? (plan.unknown ?? applied.unknown) : undefined;
  // With `check_mode: true` on the task, no run would give a fuller result.
  const isPartial = changed && call.task.keywords.checkMode === undefined;
  const open = call.context.check && (unknown !== undefined || isPartial) ? { unknown: dependsOn(call.task) } : {};
  if (unknown !== undefined) return { ...common, ...open, outcome: 'unknown', effects: plan.effects, note: unknown };
  const why = plan.why === undefined ? {} : { note: plan.why };
  return { ...common, ...open, outcome: changed ? 'changed' : 'ok', effects: applied.effects ?? plan.effects, ...why };
}

function messageOf({ msg }: DataObject): string {
  if (msg === undefined) return 'The module says that it failed';
  return isDataList(msg) ? msg.map((line) => str(fromData(line))).join('\n') : str(fromData(msg));
}

function hasChanged(applied: Applied, check: boolean): boolean {
  return applied.changes.some((change, index) => {
    if (change.quiet === true || change.kind === 'wait-until') return false;
    if (check) return true;
    const outcome = applied.outcomes[index];
    return outcome?.status === 'done' && outcome.noop !== true;
  });
}

/** Reports whether a change was made, or failed in a way that may have left a part of it. */
function hasBegun(applied: Applied): boolean {
  const failedMidway = applied.changes.some(({ kind, quiet }, index) => {
    const outcome = applied.outcomes[index];
    if (outcome?.status !== 'failed' || quiet === true || kind === 'wait-until') return false;
    return kind === 'transaction' || !['validate', 'not-started', 'no-directory'].includes(outcome.reason);
  });
  return failedMidway || hasChanged(applied, false);
}

function durationOf(outcomes: readonly ChangeOutcome[]): number {
  return outcomes.reduce((sum, outcome) => sum + ('durationMs' in outcome ? outcome.durationMs : 0), 0);
}

export function refusedCall(call: Call, plan: Extract<Plan, { kind: 'refuse' }>, facts: Facts): CallResult {
  const failure = refused(plan.reason, call.task.at, plan.help);
  return {
    ...nothingDone,
    item: call.item,
    outcome: 'failed',
    failure,
    isUntouched: true,
    result: { changed: false, msg: plan.reason, ...plan.result, failed: true },
    ...(call.context.check ? { disruption: disruptionOfRefused(call, plan, facts) } : {}),
  };
}

/** Returns the failure of a call whose facts were stale at every attempt, because something else kept changing them. */
export function staleCall(call: Call, changes: readonly Change[], outcomes: readonly ChangeOutcome[]): CallResult {
  const seen = outcomes.flatMap((outcome) => (outcome.status === 'stale' ? [outcome.message] : []));
  const message = `The host changed between observation and change, in every attempt: ${seen.join('; ')}`;
  const failure: Failure = {
    reason: 'stale',
    message,
    retry: 'transient',
    at: call.task.at,
    help: 'Find the other program that writes there, then run the play again',
  };
  return { ...nothingDone, item: call.item, outcome: 'failed', failure, result: failedResult(failure), changes };
}
