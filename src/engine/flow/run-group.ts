import pLimit from 'p-limit';
import type { Emit } from '../../core/events.ts';
import type { Task } from '../../project/playbook/tree.ts';
import type { Variable } from '../../language/vars/term.ts';
import type { BatchContext, Inside } from '../context.ts';
import { ownName, startTask, type TaskKind } from '../events/emit.ts';
import { orderEvents } from '../events/ordered.ts';
import { createResultReporter, type Notified } from '../events/report-results.ts';
import { type HostState, isActive } from '../host-state.ts';
import { notifiedBy } from '../play/notifications.ts';
import type { GroupListener } from '../task/group-listener.ts';
import { runGroupOnHost } from '../task/host-group.ts';
import { flag, numeric } from '../task/keyword.ts';
import type { TaskResult } from '../task/task-result.ts';
import { dependsOn } from '../task/unknown.ts';
import { scopeOfTask } from '../variables/variables.ts';
import { isLastGroup, leaveHosts } from './leave-hosts.ts';
import { enforceLimits, stopAll } from './limits.ts';

/** Runs a group of tasks on at most `forks` (or `throttle`) hosts at the same time, and waits for all of them. */
export async function runGroup(
  tasks: readonly [Task, ...Task[]],
  hosts: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
  kind: (task: Task) => TaskKind = kindOf,
): Promise<void> {
  const [first] = tasks;
  const [firstHost] = hosts;
  if (firstHost === undefined) return;
  const { options, inputs } = batch.play.run;
  inputs.forget();
  const settings = await groupSettings(first, firstHost, batch);
  const chosen = settings.once ? [firstHost] : hosts;
  const isLast = isLastGroup(tasks, batch.play);
  const limit = pLimit(Math.max(1, Math.min(options.forks, settings.throttle ?? options.forks)));
  // Hosts that take turns may build on each other's work, also on the controller's files by way of SSH.
  const takesTurns = settings.throttle !== undefined || options.forks === 1;
  const ids = tasks.map(() => batch.play.run.nextId('task'));
  const begin = (index: number, names: readonly string[]): void => {
    const task = tasks[index];
    const id = ids[index];
    if (task !== undefined && id !== undefined) startTask(task, id, kind(task), batch, firstHost, names);
  };
  const ordered = orderEvents(
    chosen.map((host) => host.name),
    tasks.length,
    begin,
    options.emit,
  );
  const { run } = batch.play;
  if (chosen.length > 1) run.modelInventory = run.inventory;
  await Promise.all(
    chosen.map((host) =>
      limit(async () => {
        if (options.signal.aborted) {
          ordered.left(host.name);
          return;
        }
        let changesController = false;
        const reporter = createResultReporter(ids, host, settings.once ? batch.hosts : [], batch, inside, ordered.add);
        const registerOn = settings.once ? hosts : [host];
        const heard: GroupListener = {
          item: reporter.item,
          retry: reporter.retry,
          intend: (changes, keywords) => {
            changesController ||= keywords['connection'] === 'local';
            return reporter.intend(changes, keywords);
          },
          withdraw: reporter.withdraw,
          done: reporter.done,
          earlier: reporter.earlier,
          task: async (index, result) => {
            const task = tasks[index];
            if (task === undefined) return false;
            await settleTask(
              task,
              result,
              { host, registerOn, batch, inside },
              {
                name: () => ownName(task, batch, firstHost),
                result: (result, notified) => reporter.task(index, result, notified),
                warning: (event) => ordered.add(index, event),
              },
            );
            if (isActive(host)) ordered.finished(host.name, index);
            else ordered.left(host.name, index);
            return isActive(host);
          },
        };
        await runGroupOnHost(tasks, host, batch, heard, registerOn).finally(() => ordered.left(host.name));
        // The next host that waits for a fork must see the files as this one has left them.
        if (takesTurns || changesController) inputs.forget();
        reporter.leave();
        if (isLast) await leaveHosts([host], batch.play.run);
      }),
    ),
  );
  run.modelInventory = undefined;
  inputs.forget();
  const { stopped } = firstHost;
  if (settings.once && stopped?.kind === 'unreachable')
    stopAll(first, hosts, batch, `The task runs once, and "${firstHost.name}" could not be reached`);
  else if (settings.once) for (const host of hosts) host.stopped ??= stopped;
  await enforceLimits(first, hosts, batch);
}

function kindOf(task: Pick<Task, 'id'>): TaskKind {
  return task.id.endsWith('#gather_facts') ? 'gather-facts' : 'task';
}

/** Modules that act on the controller only. They run once, for the first host, and the result counts for all hosts. */
const onceByNature = new Set(['add_host', 'pause']);

interface GroupSettings {
  readonly once: boolean;
  readonly throttle: number | undefined;
}

/** Reads the keywords that apply to all hosts together, with the variables of the first host. */
async function groupSettings(task: Task, host: HostState, batch: BatchContext): Promise<GroupSettings> {
  const { runOnce, throttle } = task.keywords;
  const always = onceByNature.has(task.module.name);
  if (runOnce === undefined && throttle === undefined) return { once: always, throttle: undefined };
  const { env, answers } = scopeOfTask(batch, host, task);
  const once = await flag(runOnce, env, answers, false);
  const most = await numeric('throttle', throttle, env, answers);
  const number = most.ok ? (most.value ?? 0) : 0;
  return { once: always || (once.ok && once.value), throttle: number > 0 ? number : undefined };
}

/** Where a task has run. */
interface Place {
  readonly host: HostState;
  /** The hosts that receive the registered result: with `run_once`, all hosts that the task is for. */
  readonly registerOn: readonly HostState[];
  readonly batch: BatchContext;
  readonly inside: Inside;
}

/** Receives the reports about a task on one host. */
interface TaskReporter {
  /** Returns the emitted name of the task, which was evaluated with the first host's variables. */
  readonly name: () => string;
  readonly result: (result: TaskResult, notified: Notified) => void;
  readonly warning: Emit;
}

/** Stores the result of a task, notifies handlers and reports the result. Stops the host if the task failed. */
async function settleTask(
  task: Task,
  result: TaskResult,
  { host, registerOn, batch, inside }: Place,
  reporter: TaskReporter,
): Promise<void> {
  if (task.register !== undefined) {
    const variable: Variable = { term: result.term(), level: 'set-fact', origin: 'register' };
    for (const one of registerOn) one.setFacts.set(task.register, variable);
  }
  const { role } = task;
  const didRun = result.outcome !== 'skipped' && result.lost === undefined;
  if (role !== undefined && didRun && !host.rolesRun.has(role.key)) host.rolesRun.set(role.key, role);
  const notified =
    result.outcome === 'changed' ? await notifiedBy(task, result.result, host, batch, reporter.warning) : [];
  for (const { name, handler } of notified) {
    host.notified.add(handler.id);
    host.called.set(name, [...(host.called.get(name) ?? []), handler.id]);
  }
  if (result.outcome === 'unknown') {
    for (const { handler } of await notifiedBy(task, result.result, host, batch, reporter.warning))
      host.maybeNotified.set(handler.id, dependsOn(task));
  }
  const passes = result.lost === undefined ? result.ignored : await ignoresUnreachable(task, host, batch);
  if (!passes && result.lost !== undefined) host.stopped = { kind: 'unreachable', failure: result.lost };
  else if (!passes && result.failure !== undefined && result.outcome === 'failed') {
    const { failure, result: shown } = result;
    host.stopped = { kind: 'failed', task, name: reporter.name(), result: shown, failure, more: inside.more };
  }
  const ignored = passes && (result.outcome === 'failed' || result.lost !== undefined);
  reporter.result(ignored === result.ignored ? result : { ...result, ignored }, notified);
}

async function ignoresUnreachable(task: Task, host: HostState, batch: BatchContext): Promise<boolean> {
  const { env, answers } = scopeOfTask(batch, host, task);
  const ignored = await flag(task.keywords.ignoreUnreachable, env, answers, false);
  return ignored.ok && ignored.value;
}
