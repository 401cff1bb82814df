import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import { type DataObject, jsonFields } from '../../core/value.ts';
import type { Change } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import type { Facts } from '../../host/facts.ts';
import { writeFile } from '../../modules/contract/change.ts';
import type { Plan } from '../../modules/contract/define.ts';
import { jobsDirectory } from '../../modules/contract/job.ts';
import { seenIn } from '../../modules/contract/seen.ts';
import type { Shell } from '../connection/shell.ts';
import { applyChanges } from './apply.ts';
import type { Background, Call, CallResult } from './call.ts';

/**
 * Modules that run a single command. Only these can run in the background; all others finish before their task ends.
 */
const commands = new Set(['command', 'shell']);

/**
 * Changes the plan of a background call: its command starts as a job (`poll: 0`), or runs detached from the connection
 * while the task waits.
 */
export function inBackground(call: Call, plan: Plan, facts: Facts): Plan {
  const { background, task } = call;
  if (background === undefined || plan.kind !== 'plan') return plan;
  const isBridged = task.module.bridged !== undefined;
  if (!isBridged && !commands.has(task.module.name)) return plan;
  const start = (change: Change): Change => {
    if (change.kind !== 'run') return change;
    if (background.awaited) return { ...change, detach: true };
    return {
      kind: 'start-job',
      id: background.id,
      directory: jobsDirectory,
      run: change,
      ...(isBridged ? { printsResult: true } : {}),
      limitMs: background.seconds * 1000,
      known: jsonFields(task.module.result(call.params, seenIn(facts), plan, [], call.inputs, call.context)),
    };
  };
  return { ...plan, changes: plan.changes.map(start) };
}

/**
 * Returns the value that `register` stores for a background call: the job, and the result if the task waited for it.
 */
export function backgroundResult(result: CallResult, { id, seconds, awaited }: Background): CallResult {
  const job: DataObject = { ansible_job_id: id, started: true, results_file: `${jobsDirectory}/${id}` };
  if (!awaited) {
    const { failure: _, ...rest } = result;
    return {
      ...rest,
      outcome: result.outcome === 'unknown' ? 'unknown' : 'changed',
      result: { ...job, changed: true, failed: false, finished: false },
      effects: [],
    };
  }
  const output: DataObject = { stdout: '', stdout_lines: [], stderr: '', stderr_lines: [] };
  if (result.failure?.reason !== 'timeout')
    return { ...result, result: { ...output, ...result.result, ...job, finished: true } };
  const msg = `async task did not complete within the requested time - ${seconds}s`;
  return {
    ...result,
    failure: { ...result.failure, message: msg },
    result: { changed: false, failed: true, msg, async_result: { ...output, ...job, finished: false } },
  };
}

/**
 * Completes a background call. If the task does not wait but its work is already done, stores the result on the host
 * for `async_status`.
 */
export async function settleJob(
  result: CallResult,
  call: Call,
  background: Background,
  shell: Shell,
): Promise<Result<CallResult, Failure>> {
  if (result.changes.some((change) => change.kind === 'start-job')) {
    if (result.failure !== undefined) return ok(result);
    const { stdout } = result.result;
    const started = backgroundResult(result, background);
    const place: DataObject = typeof stdout === 'string' ? { results_file: stdout } : {};
    return ok({ ...started, result: { ...started.result, ...place } });
  }
  if (!background.awaited && !shell.check) {
    const text = JSON.stringify({ ...result.result, ansible_job_id: background.id });
    const changes: readonly Change[] = [
      { kind: 'make-directory', path: jobsDirectory, parents: true, mode: 0o700 },
      writeFile(`${jobsDirectory}/${background.id}`, contentOf(text), { mode: 0o600 }),
    ];
    const applied = await applyChanges([{ call, changes }], shell);
    if (!applied.ok) return applied;
  }
  return ok(backgroundResult(result, background));
}
