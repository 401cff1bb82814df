import type { HostResult } from '../../core/events.ts';
import type { Failure } from '../../core/failure.ts';
import { type DataObject, jsonFields } from '../../core/value.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Include, Task } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Term } from '../../language/vars/term.ts';
import type { BatchContext, Inside, PlayContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { failedResult } from '../failures.ts';
import { handlersOf } from '../play/handler-names.ts';
import { scopeOfTask } from '../variables/variables.ts';

/** Returns the display name of a task, as Ansible prints it: `role : name`, or the action if it has no name. */
function nameOf(task: Task | Include, batch: BatchContext, host: HostState | undefined): string {
  const named = ownName(task, batch, host);
  if (task.kind === 'include' && task.what === 'role')
    return named === '' ? `${task.action} : ${textOf(task.target, task, batch, host)}` : named;
  const prefix = task.role === undefined ? '' : `${task.role.name} : `;
  return `${prefix}${named === '' ? task.action : named}`;
}

/** Returns the evaluated name from the playbook; empty if there is none. */
export function ownName(task: Task | Include, batch: BatchContext, host: HostState | undefined): string {
  return task.name === undefined ? '' : textOf(task.name, task, batch, host);
}

/** Evaluates a term with the variables of a host. Returns the text of the template if that fails. */
function textOf(term: Term, task: Task | Include, batch: BatchContext, host: HostState | undefined): string {
  if (term.kind === 'constant') return toText(term.value);
  if (host !== undefined) {
    const outcome = evaluateTerm(term, scopeOfTask(batch, host, task).env);
    if (outcome.kind === 'value') return toText(outcome.value);
  }
  return term.kind === 'template' ? term.template.text : '';
}

export type TaskKind = 'task' | 'handler' | 'gather-facts' | 'include';

/** Emits the start of a task. */
export function startTask(
  task: Task | Include,
  taskId: string,
  kind: TaskKind,
  batch: BatchContext,
  host: HostState | undefined,
  hosts: readonly string[],
): void {
  const { run, playId } = batch.play;
  const { clock, emit } = run.options;
  emit({
    type: 'task-start',
    at: clock.now(),
    playId,
    taskId,
    kind,
    name: nameOf(task, batch, host),
    module: task.kind === 'task' ? task.module.name : task.what === 'role' ? 'include_role' : 'include_tasks',
    hosts,
    place: task.at,
  });
}

export function emitResult(
  batch: BatchContext,
  taskId: string,
  host: HostState,
  rest: Pick<HostResult, 'outcome' | 'result'> & Partial<HostResult>,
): void {
  const { clock, emit } = batch.play.run.options;
  emit({
    type: 'host-result',
    at: clock.now(),
    taskId,
    host: host.name,
    diffs: [],
    ignored: false,
    rescued: false,
    durationMs: 0,
    notified: [],
    ...rest,
  });
}

export function reportSkipped(batch: BatchContext, taskId: string, host: HostState, note: string): void {
  host.counts.skipped += 1;
  emitResult(batch, taskId, host, { outcome: 'skipped', result: { changed: false, skipped: true }, note });
}

/** Check mode: reports an include whose condition or target is unknown. */
export function reportUnknown(batch: BatchContext, taskId: string, host: HostState, note: string): void {
  host.counts.unknown += 1;
  emitResult(batch, taskId, host, { outcome: 'unknown', result: { msg: note }, note });
}

export function reportIncluded(batch: BatchContext, taskId: string, host: HostState, result: DataObject): void {
  emitResult(batch, taskId, host, { outcome: 'ok', result: jsonFields(result) });
}

/** Counts and reports a failure outside of any module, and stops the host. */
export function reportFailure(
  batch: BatchContext,
  taskId: string,
  task: Task | Include,
  host: HostState,
  failure: Failure,
  inside: Inside,
): void {
  const result = failedResult(failure);
  host.counts[inside.rescuable ? 'rescued' : 'failed'] += 1;
  host.stopped = { kind: 'failed', task, name: ownName(task, batch, host), result, failure, more: inside.more };
  emitResult(batch, taskId, host, {
    outcome: 'failed',
    result: jsonFields(result),
    failure,
    rescued: inside.rescuable,
  });
}

/**
 * Reports handlers that were notified but did not run before the play ended. A later run does not notify them again if
 * nothing changes.
 */
export function reportHandlersNotRun(play: PlayContext): void {
  const { clock, emit } = play.run.options;
  const batch = { play, hosts: play.hosts, size: play.hosts.length };
  for (const handler of handlersOf(play)) {
    const hosts = play.hosts.filter((host) => host.notified.has(handler.id));
    if (hosts.length === 0) continue;
    emit({
      type: 'handler-not-run',
      at: clock.now(),
      playId: play.playId,
      name: nameOf(handler, batch, hosts[0]),
      hosts: hosts.map((host) => host.name),
      place: handler.at,
    });
  }
}
