import type { Failure } from '../../core/failure.ts';
import type { Task } from '../../project/playbook/tree.ts';
import { constantOf } from '../../language/vars/constant.ts';
import type { BatchContext } from '../context.ts';
import { ownName } from '../events/emit.ts';
import { type HostState, isOut } from '../host-state.ts';
import { flag, numeric } from '../task/keyword.ts';
import { scopeOfTask } from '../variables/variables.ts';

/**
 * Returns whether a task may ignore errors: `ignore_errors` is set to anything but a literal false. `any_errors_fatal`
 * then has no effect. As in Ansible, templates are not evaluated for this.
 */
function mayIgnore({ keywords: { ignoreErrors } }: Task): boolean {
  return ignoreErrors !== undefined && constantOf(ignoreErrors) !== false;
}

/**
 * Applies `any_errors_fatal` and `max_fail_percentage`: stops all hosts of the batch after too many failures. As in
 * Ansible, this is checked after each task.
 */
export async function enforceLimits(task: Task, hosts: readonly HostState[], batch: BatchContext): Promise<void> {
  const first = hosts.find(isOut);
  if (first === undefined) return;
  const { env, answers } = scopeOfTask(batch, first, task);
  const fatal = await flag(task.keywords.anyErrorsFatal, env, answers, false);
  if (fatal.ok && fatal.value && !mayIgnore(task))
    return stopAll(task, hosts, batch, `"any_errors_fatal" is set and "${first.name}" failed`);
  const most = await numeric('max_fail_percentage', batch.play.play.maxFailPercentage, env, answers);
  // A limit that cannot be read allows no failure, except in check mode, where it may be unknown.
  if (!most.ok && most.error.reason !== 'unknown') stopAll(task, batch.hosts, batch, most.error.message);
  const allowed = most.ok ? most.value : undefined;
  if (allowed === undefined) return;
  const gone = batch.hosts.filter(hasFailedForGood).length;
  // As in Ansible, the percentage of the batch must be exceeded, not only reached.
  if ((gone / batch.size) * 100 > allowed)
    stopAll(task, batch.hosts, batch, `${gone} of ${batch.size} hosts failed, more than ${allowed} %`);
}

/**
 * Returns whether a host counts as failed. Unreachable hosts do not count, nor do those with a rescue or always section
 * to run.
 */
function hasFailedForGood({ stopped }: HostState): boolean {
  return stopped?.kind === 'failed' && !stopped.more;
}

/** Stops all hosts that have not failed by themselves. A rescue releases them, as it does the others. */
export function stopAll(task: Task, hosts: readonly HostState[], batch: BatchContext, message: string): void {
  const name = ownName(task, batch, hosts[0]);
  const result = { changed: false, failed: true, msg: message };
  const failure: Failure = { reason: 'aborted', message, retry: 'permanent', at: task.at };
  for (const host of hosts) host.stopped ??= { kind: 'failed', task, name, failure, result, more: false };
}
