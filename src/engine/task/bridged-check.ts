import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import { compileChange } from '../../host/apply.ts';
import type { Shell } from '../connection/shell.ts';
import { anything, mayBring } from './assumptions.ts';
import type { Call, CallResult } from './call.ts';
import { finishedCall, refusedCall } from './call-result.ts';
import { nothingKnown, observeFor } from './observe.ts';
import { drawPlans } from './plan.ts';
import { unknownCall } from './unknown.ts';

/**
 * Returns whether a call runs although the shell is in check mode, because only its module can say what it would change.
 * The prediction of a guard takes no such module at its word.
 */
export function checksOnHost({ task }: Call, shell: Shell): boolean {
  return shell.check && shell.answers === undefined && task.module.bridged?.knowsCheckMode === true;
}

/** Runs a bridged module in its own check mode. As in Ansible, it sees the host without the changes of earlier tasks. */
export async function checkOnHost(call: Call, shell: Shell): Promise<Result<CallResult, Failure>> {
  const observed = await observeFor([call], nothingKnown, { ...shell, assumed: [] });
  if (!observed.ok) return observed;
  const { background: _, ...attended } = call;
  const { planned, refusal } = drawPlans([attended], observed.value);
  const [first] = planned;
  const { task } = call;
  const orUnknown = (failed: CallResult): CallResult => {
    if (!shell.assumed.some(mayBring)) return failed;
    return unknownCall(call.item, `${failed.failure?.message ?? ''}; a task before this one may change that`);
  };
  const noted = (result: CallResult): Result<CallResult, Failure> => {
    if (result.outcome === 'changed' || result.outcome === 'unknown') shell.assumed.push({ change: anything, task });
    return ok(result);
  };
  if (refusal !== undefined) return noted(orUnknown(refusedCall(call, refusal.plan, refusal.facts)));
  if (first === undefined) throw new Error(`"${task.action}" has no plan`);
  const session = await shell.session();
  if (!session.ok) return session;
  const { unknown: _because, ...plan } = first.plan;
  const compiled = plan.changes.map((change) => compileChange(change, { env: call.environment }));
  const limit = call.timeoutMs === undefined ? {} : { timeoutMs: call.timeoutMs };
  const results = await session.value.run(
    compiled.map(({ step }) => ({ ...step, ...limit })),
    { signal: shell.signal },
  );
  if (!results.ok) return results;
  const outcomes = compiled.map((one, index) => one.decode(results.value[index] ?? { status: 'skipped' }));
  const result = finishedCall({ ...first, plan }, { changes: plan.changes, outcomes }, []);
  return noted(result.outcome === 'failed' ? orUnknown(result) : result);
}
