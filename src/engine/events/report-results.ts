import type { Event, HostResult } from '../../core/events.ts';
import type { Failure } from '../../core/failure.ts';
import type { Location } from '../../core/source.ts';
import { type DataObject, isDataObject, type JsonObject, jsonFields } from '../../core/value.ts';
import type { Interim } from '../../modules/contract/define.ts';
import type { Handler } from '../../project/playbook/tree.ts';
import type { BatchContext, Inside } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { HandlerName, JournalRecord, TaskKey } from '../journal/record.ts';
import { writtenName } from '../play/handler-names.ts';
import { mayNotify } from '../play/notifications.ts';
import type { Call, CallResult, Item } from '../task/call.ts';
import type { GroupListener } from '../task/group-listener.ts';
import { declaresNoChange } from '../task/plan.ts';
import { repeatsWork } from '../task/resume.ts';
import type { TaskResult } from '../task/task-result.ts';

export interface ResultReporter extends Omit<GroupListener, 'task'> {
  readonly task: (index: number, result: TaskResult, notified: Notified) => void;
  /** Ends the group for the host after a failure: the host skipped the later steps of the round trip. */
  readonly leave: () => void;
}

export type Notified = readonly { readonly name: string; readonly handler: Handler }[];

const hiddenText = '(censored by no_log)';

const censored: DataObject = {
  censored: "the output has been hidden due to the fact that 'no_log: true' was specified for this result",
};

/** Returns the part of a result that is visible with `no_log`. The result of a loop keeps one entry per item. */
function hide(result: DataObject): DataObject {
  const { results } = result;
  const each = Array.isArray(results) ? { results: results.map((one) => (isDataObject(one) ? hide(one) : null)) } : {};
  return { ...censored, changed: result['changed'] === true, ...each };
}

function shownFailure(failure: Failure | undefined, hidden: boolean): { readonly failure?: Failure } {
  if (failure === undefined) return {};
  if (!hidden) return { failure };
  const { command: _, stderr: __, help: ___, at, ...rest } = failure;
  const place = at === undefined ? {} : { at: withoutText(at) };
  return { failure: { ...rest, ...place, message: 'It failed; "no_log" hides how' } };
}

/** Removes the text of a location, but keeps line and column: an excerpt would show the arguments of the task. */
function withoutText(at: Location): Location {
  const { path, text } = at.source;
  return { ...at, source: { path, text: text.replaceAll(/[^\n]/g, ' ') } };
}

/**
 * Creates events and journal records for the tasks of a group on one host. With `run_once`, an interrupted run may have
 * made the calls on another host in `sharing`.
 */
export function createResultReporter(
  ids: readonly string[],
  host: HostState,
  sharing: readonly HostState[],
  batch: BatchContext,
  inside: Inside,
  add: (index: number, event: Event) => void,
): ResultReporter {
  const { clock, journal, earlier } = batch.play.run.options;
  const idOf = (index: number): string => ids[index] ?? '';
  const earlierHosts = [host, ...sharing].map(({ name }) => name);
  const intended = new Set<Call>();
  /** The calls with a second intent, from another stage or attempt. Their first one may have changed the host. */
  const repeated = new Set<Call>();
  /** The calls that may have changed the host. After a lost connection, only their intent is known. */
  const begun = new Set<Call>();
  const finished = new WeakMap<Call, CallResult['outcome']>();
  /** The ids of tasks whose notified handlers are already in the journal. */
  const settled = new Set<string>();
  let isCertain = true;
  const keyOf = (call: Call): TaskKey => ({
    id: call.task.id,
    item: call.item?.index ?? -1,
    // What one step of an upgrade has done is still to do in the next.
    arguments: journal.key.digest(call.argumentsHash + (batch.play.run.step?.version ?? '')),
  });
  /** Returns whether a resumed run must not repeat the call. Handlers run until it is known that they have run. */
  const isOnce = (call: Call): boolean => !inside.handler && repeatsWork(call);
  const handlerName = (handler: Handler): HandlerName => ({
    key: batch.play.run.handlerKey(handler),
    name: writtenName(handler),
  });
  /** Returns the handlers that the tasks of these calls may notify, by task id. */
  const notifies = async (calls: readonly Call[]): Promise<Record<string, HandlerName[]>> => {
    const found: Record<string, HandlerName[]> = {};
    for (const task of new Map(calls.map((call) => [call.task.id, call.task])).values()) {
      if (task.notify.length === 0) continue;
      const own = calls.filter((call) => call.task.id === task.id);
      found[task.id] = (await mayNotify(task, own, host, batch)).map(handlerName);
    }
    return found;
  };
  /** Records that the host has not run these calls, and that their tasks, except `notifying`, notify no handler. */
  const writeSkipped = (skipped: readonly Call[], notifying: ReadonlySet<string>): void => {
    const at = clock.now();
    const tasks = new Set(skipped.map((call) => call.task.id).filter((id) => !notifying.has(id)));
    journal.write([
      ...skipped.map(
        (call): JournalRecord => ({ kind: 'result', at, host: host.name, task: keyOf(call), outcome: 'skipped' }),
      ),
      ...[...tasks].map((task): JournalRecord => ({ kind: 'notified', at, host: host.name, task, handlers: [] })),
    ]);
  };

  return {
    item: (index, result: CallResult, item: Item, hidden) => {
      add(index, {
        type: 'item-result',
        at: clock.now(),
        taskId: idOf(index),
        host: host.name,
        outcome: result.outcome,
        result: jsonFields(hidden ? hide(result.result) : result.result),
        diffs: hidden ? [] : result.diffs,
        label: hidden ? hiddenText : item.label,
        ...shownFailure(result.failure, hidden),
      });
    },
    retry: (index, attempt, retriesLeft, message, hidden) => {
      add(index, {
        type: 'host-retry',
        at: clock.now(),
        taskId: idOf(index),
        host: host.name,
        attempt,
        retriesLeft,
        message: hidden ? hiddenText : message,
      });
    },
    intend: async (changes, keywords) => {
      const calls = [...new Set(changes.map((one) => one.call))];
      for (const call of calls) (intended.has(call) ? repeated : intended).add(call);
      for (const { call, quiet } of changes) if (!quiet && !declaresNoChange(call.task)) begun.add(call);
      const notified = await notifies(calls);
      const texts = changes.map((one) => (one.call.hidden ? hiddenText : one.summary));
      await journal.commit([
        {
          kind: 'intent',
          at: clock.now(),
          host: host.name,
          tasks: calls.map((call) => (isOnce(call) ? { ...keyOf(call), repeats: true } : keyOf(call))),
          changes: texts,
          notifies: notified,
        },
        ...calls.flatMap((call) => {
          const interim = interimOf(call);
          if (interim?.end === undefined) return [];
          const { isOver: _, end, ...state } = interim;
          const started = { module: call.task.module.name, ...state, end, keywords };
          return [{ kind: 'interim', at: clock.now(), host: call.delegate ?? host.name, ...started } as const];
        }),
      ]);
      for (const index of new Set(changes.map((one) => one.call.index))) {
        const own = texts.filter((_, at) => changes[at]?.call.index === index);
        const quiet = changes.every((one) => one.call.index !== index || one.quiet);
        add(index, { type: 'intent', at: clock.now(), taskId: idOf(index), host: host.name, changes: own, quiet });
      }
      return Object.values(notified).flat();
    },
    withdraw: (calls) => {
      const untouched = calls.filter((call) => !repeated.has(call));
      for (const call of untouched) intended.delete(call);
      // The earlier items of a loop may have notified the handlers of its task.
      const begunTasks = new Set([...intended].map((call) => call.task.id));
      writeSkipped(untouched, begunTasks);
    },
    done: (call, result) => {
      finished.set(call, result.outcome);
      if (!mayHaveChanged(call, result)) begun.delete(call);
      earlier?.use(earlierHosts, keyOf(call));
      const interim = result.outcome === 'ok' || result.outcome === 'changed' ? interimOf(call) : undefined;
      if (interim?.isOver === true && journal.hasInterims()) {
        const over = { host: call.delegate ?? host.name, module: call.task.module.name, state: interim.state };
        journal.write([{ kind: 'over', at: clock.now(), ...over }]);
      }
      if (!intended.has(call)) return;
      const { outcome } = result;
      const kept = resultToSave(call, result, isOnce(call));
      const sealed = kept === undefined || inside.handler ? {} : { sealed: journal.key.seal(kept) };
      const partial = outcome !== 'changed' && begun.has(call) && { partial: true };
      journal.write([
        { kind: 'result', at: clock.now(), host: host.name, task: keyOf(call), outcome, ...sealed, ...partial },
      ]);
    },
    earlier: (call) => (inside.handler ? undefined : earlier?.of(earlierHosts, keyOf(call))),
    task: (index, result, notified) => {
      count(host, result, inside);
      const own = [...intended].filter((call) => call.index === index);
      const isPartial = isUncounted(result) && own.some((call) => begun.has(call));
      if (isPartial) host.partialChanges += 1;
      const [task] = own.map((call) => call.task);
      // After a lost connection or an interrupt, it is unknown what the host has done, so its handlers stay pending.
      if (result.lost !== undefined || result.failure?.reason === 'aborted') isCertain = false;
      // A task that failed after it had changed something notifies no handler, and the next run finds that change made.
      const isHalfDone =
        result.outcome === 'failed' &&
        own.some(
          (call) => finished.get(call) === 'changed' || (result.result['changed'] === true && !repeatsWork(call)),
        );
      if (task !== undefined && isCertain && !isHalfDone) {
        settled.add(task.id);
        const handlers = notified.map((one) => handlerName(one.handler));
        journal.write([{ kind: 'notified', at: clock.now(), host: host.name, task: task.id, handlers }]);
      }
      const event: HostResult = {
        type: 'host-result',
        at: clock.now(),
        taskId: idOf(index),
        host: host.name,
        outcome: result.outcome,
        result: jsonFields(result.hidden ? hide(result.result) : result.result),
        diffs: result.hidden ? [] : result.diffs,
        ignored: result.ignored,
        rescued: result.outcome === 'failed' && !result.ignored && inside.rescuable,
        ...(isPartial && { partial: true }),
        durationMs: result.durationMs,
        notified: [...new Set(notified.map((one) => one.name))],
        ...shownFailure(result.failure, result.hidden),
        ...(result.note === undefined ? {} : { note: result.note }),
      };
      add(index, event);
    },
    leave: () => {
      const skipped = [...intended].filter((call) => !finished.has(call));
      if (isCertain) writeSkipped(skipped, settled);
    },
  };
}

/** Returns the state that a call begins or ends; undefined in check mode. */
function interimOf({ task, params, context }: Call): Interim | undefined {
  return context.check ? undefined : task.module.interim?.(params);
}

/**
 * Returns the result to save for a run that continues this one, if that run could not observe the work of the call again.
 */
function resultToSave(
  { task }: Call,
  { outcome, result, effects }: CallResult,
  isOnce: boolean,
): JsonObject | undefined {
  if (effects.length > 0 || (outcome !== 'changed' && !(isOnce && outcome === 'ok'))) return undefined;
  if (task.register !== undefined) return jsonFields(result);
  return isOnce ? { changed: outcome === 'changed' } : undefined;
}

/** `failed_when` or a later attempt can make "ok" of a call that failed midway. With `changed_when`, the playbook decides. */
function mayHaveChanged({ task }: Call, { outcome, isUntouched }: CallResult): boolean {
  if (outcome === 'ok') return isUntouched === false && task.changedWhen === undefined;
  return outcome !== 'skipped' && isUntouched !== true;
}

/** As in Ansible, `changed` counts a failure only if it is ignored and its result says so. */
const isUncounted = ({ outcome, ignored, result }: TaskResult): boolean =>
  outcome === 'ok' || outcome === 'unreachable' || (outcome === 'failed' && !(ignored && result['changed'] === true));

function count(host: HostState, result: TaskResult, inside: Inside): void {
  const { counts } = host;
  switch (result.outcome) {
    case 'ok':
      counts.ok += 1;
      break;
    case 'changed':
      counts.ok += 1;
      counts.changed += 1;
      break;
    case 'failed':
      if (result.ignored) {
        counts.ok += 1;
        counts.ignored += 1;
        if (result.result['changed'] === true) counts.changed += 1;
      } else if (inside.rescuable) counts.rescued += 1;
      else counts.failed += 1;
      break;
    case 'skipped':
      counts.skipped += 1;
      break;
    case 'unreachable':
      if (result.ignored) {
        counts.ok += 1;
        counts.ignored += 1;
      } else counts.unreachable += 1;
      break;
    case 'unknown':
      counts.unknown += 1;
  }
}
