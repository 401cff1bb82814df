import type { Failure } from '../../core/failure.ts';
import type { Shell } from '../connection/shell.ts';
import { sleepUnlessAborted, stopped } from '../connection/sleep.ts';
import type { Call, CallResult } from './call.ts';
import { executeCalls } from './calls.ts';
import { templateFailure } from '../failures.ts';
import type { untilHolds } from './judge.ts';
import { numeric } from './keyword.ts';
import { failedCall } from './task-result.ts';

/** Ansible's defaults: three retries with a delay of five seconds. */
const defaultRetries = 3;
const defaultDelaySeconds = 5;

export interface Judges {
  readonly judge: (result: CallResult) => Promise<CallResult>;
  /** Evaluates `until` for a result. */
  readonly until: (result: CallResult) => ReturnType<typeof untilHolds>;
  readonly report: (attempt: number, left: number, message: string) => void;
}

/** Repeats a call until `until` is true, with at most `retries` attempts after the first. */
export async function retried(
  call: Call,
  shell: Shell,
  judges: Judges,
): Promise<CallResult | { readonly lost: Failure }> {
  const { task, env, answers } = call;
  const retries = await numeric('retries', task.retries, env, answers);
  const delay = await numeric('delay', task.delay, env, answers);
  if (!retries.ok) return failedCall(call.item, templateFailure(retries.error));
  if (!delay.ok) return failedCall(call.item, templateFailure(delay.error));
  const most = 1 + Math.max(0, retries.value ?? defaultRetries) * shell.timeoutFactor;
  const delayMs = 1000 * Math.max(0, delay.value ?? defaultDelaySeconds);
  let hasFailedMidway = false;
  for (let attempt = 1; ; attempt += 1) {
    const next = await executeCalls([call], shell).next();
    if (next.done === true) throw new Error('A call ended without a result');
    if (next.value.kind === 'lost') return { lost: next.value.failure };
    const came = next.value.result;
    hasFailedMidway ||= came.isUntouched === false;
    // `changed_when` and `failed_when` can read `attempts` too.
    const result = await judges.judge({
      ...came,
      ...(hasFailedMidway && { isUntouched: false }),
      result: { ...came.result, ...(most > 1 ? { attempts: attempt } : {}) },
    });
    // Without retries Ansible does not look at `until`.
    if (call.context.check || most === 1) return result;
    const met = await judges.until(result);
    if (!met.ok) return failedCall(call.item, templateFailure(met.error));
    if (met.value) return result;
    if (attempt >= most) return exhausted(result, call, attempt);
    judges.report(attempt, most - attempt, typeof result.result['msg'] === 'string' ? result.result['msg'] : '');
    if (!(await sleepUnlessAborted(shell.clock, delayMs, shell.signal))) return { lost: stopped };
  }
}

function exhausted(result: CallResult, call: Call, attempts: number): CallResult {
  // As in Ansible, `attempts` excludes the first attempt here, but includes it after a success.
  const given = { attempts: attempts - 1, failed: true };
  // What `failed_when` says counts, although the registered result tells of a failure.
  if (result.result['failed_when_result'] === false) return { ...result, result: { ...result.result, ...given } };
  const condition = call.task.until.map((one) => one.text).join(' and ');
  const last = result.failure === undefined ? '' : `. The last one: ${result.failure.message}`;
  const message = `Not met after ${attempts} attempts: ${condition === '' ? 'the task succeeds' : condition}${last}`;
  const failure: Failure = {
    ...result.failure,
    reason: 'until-not-met',
    message,
    retry: 'transient',
    at: call.task.at,
  };
  return {
    ...result,
    outcome: 'failed',
    failure,
    effects: [],
    result: { msg: message, ...result.result, ...given },
  };
}
