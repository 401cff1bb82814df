import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import type { DataObject } from '../../core/value.ts';
import type { Environment, ExprError, Expression } from '../../language/expr/api.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Answers } from '../controller/ask.ts';
import type { CallResult } from './call.ts';
import { templateFailure } from '../failures.ts';
import { decide } from './conditions.ts';

/** The scope of conditions such as `failed_when`. */
export interface AfterCall {
  /** Creates an environment that contains a result. */
  readonly withResult: (result: CallResult) => Environment;
  readonly answers: Answers;
}

/** Returns whether `judge` may change the results of a task. Otherwise the result of the module is final. */
export function isJudged({ changedWhen, failedWhen }: Task): boolean {
  return changedWhen !== undefined || failedWhen !== undefined;
}

/** Applies `failed_when` and `changed_when` to a result. */
export async function judge(task: Task, result: CallResult, { withResult, answers }: AfterCall): Promise<CallResult> {
  let judged = result;
  if (task.changedWhen !== undefined && judged.outcome !== 'skipped') {
    const verdict = await all(task.changedWhen, withResult(judged), answers);
    if (!verdict.ok) return withoutVerdict(judged, templateFailure(verdict.error));
    judged = {
      ...judged,
      result: { ...judged.result, changed: verdict.value },
      outcome: changedOutcome(judged.outcome, verdict.value),
    };
  }
  if (task.failedWhen !== undefined && judged.outcome !== 'skipped') {
    const verdict = await all(task.failedWhen, withResult(judged), answers);
    if (!verdict.ok) return withoutVerdict(judged, templateFailure(verdict.error));
    if (verdict.value) {
      const condition = task.failedWhen.map((one) => one.text).join(' and ');
      return failed(
        judged,
        {
          reason: 'command-failed',
          message: `"failed_when" holds: ${condition}`,
          retry: 'permanent',
          at: task.at,
          ...evidence(judged),
        },
        { failed_when_result: true },
      );
    }
    const { failure: _, ...rest } = judged;
    judged = {
      ...rest,
      outcome: judged.outcome === 'failed' ? (judged.result['changed'] === true ? 'changed' : 'ok') : judged.outcome,
      result: { ...judged.result, failed: false, failed_when_result: false },
    };
  }
  return judged;
}

/**
 * Handles a condition that cannot be evaluated. In check mode, the result is unknown if the condition needs a value of
 * the real run.
 */
function withoutVerdict(result: CallResult, failure: Failure): CallResult {
  if (result.unknown === undefined || failure.reason !== 'not-known') return failed(result, failure);
  return { ...result, outcome: 'unknown', note: result.note ?? failure.message };
}

function changedOutcome(outcome: CallResult['outcome'], changed: boolean): CallResult['outcome'] {
  if (outcome === 'failed') return outcome;
  return changed ? 'changed' : 'ok';
}

/** Returns the exit code and stderr of a command, to explain the failure. */
function evidence(result: CallResult): Pick<Failure, 'exitCode' | 'stderr'> {
  const { rc, stderr } = result.result;
  return {
    ...(typeof rc === 'number' ? { exitCode: rc } : {}),
    ...(typeof stderr === 'string' && stderr !== '' ? { stderr } : {}),
  };
}

function failed(result: CallResult, failure: Failure, more: DataObject = {}): CallResult {
  return {
    ...result,
    outcome: 'failed',
    failure,
    result: { msg: failure.message, ...result.result, ...more, failed: true },
  };
}

/** Returns whether all conditions are true. */
export async function all(
  conditions: readonly Expression[],
  env: Environment,
  answers: Answers,
): Promise<Result<boolean, ExprError>> {
  for (const condition of conditions) {
    const verdict = await decide(condition, env, answers);
    if (!verdict.ok || !verdict.value) return verdict;
  }
  return ok(true);
}

/** Returns whether `until` is true. With only `retries`, returns whether the task succeeded. */
export async function untilHolds(
  task: Task,
  result: CallResult,
  { withResult, answers }: AfterCall,
): Promise<Result<boolean, ExprError>> {
  if (task.until.length === 0) return ok(result.outcome !== 'failed');
  return all(task.until, withResult(result), answers);
}
