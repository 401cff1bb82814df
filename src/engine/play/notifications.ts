import type { Emit } from '../../core/events.ts';
import { fromData, isDataObject, isList, type DataObject, type Value } from '../../core/value.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Handler, Task } from '../../project/playbook/tree.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { BatchContext, PlayContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { answererFor } from '../controller/answerer.ts';
import { createAnswers, settle } from '../controller/ask.ts';
import type { Call } from '../task/call.ts';
import { environmentOf, scopeOfTask } from '../variables/variables.ts';
import { handlersNamed, handlersOf } from './handler-names.ts';

/**
 * Returns the handlers that a changed task notifies, each with the name that the task used. A looped task notifies for
 * each item. Emits a warning for a name that no handler has.
 */
export async function notifiedBy(
  task: Task,
  result: DataObject,
  host: HostState,
  batch: BatchContext,
  emit: Emit,
): Promise<readonly { readonly name: string; readonly handler: Handler }[]> {
  return notifiedFor(task, itemsOf(task, result), host, batch, emit);
}

/** Returns the handlers that a task would notify if all of the given calls changed something. */
export async function mayNotify(
  task: Task,
  calls: readonly Call[],
  host: HostState,
  batch: BatchContext,
): Promise<readonly Handler[]> {
  const items = calls.map(({ item }) => item?.variables ?? new Map<string, Value>());
  const found = await notifiedFor(task, items, host, batch, () => undefined);
  return [...new Set(found.map(({ handler }) => handler))];
}

/** Marks handlers that earlier runs left pending as notified, if the play has them. */
export function takeUpPending(host: HostState, play: PlayContext): void {
  if (host.pending.length === 0) return;
  const keys = new Map(handlersOf(play).map((handler) => [play.run.handlerKey(handler), handler.id]));
  const { clock, journal } = play.run.options;
  for (const { key, name } of host.pending) {
    const id = keys.get(key);
    if (id === undefined) continue;
    host.notified.add(id);
    // The journal may not know a handler that was found on the host.
    journal.write([{ kind: 'notified', at: clock.now(), host: host.name, task: '', handlers: [{ key, name }] }]);
  }
  host.pending = host.pending.filter(({ key }) => !keys.has(key));
}

async function notifiedFor(
  task: Task,
  items: readonly ReadonlyMap<string, Value>[],
  host: HostState,
  batch: BatchContext,
  emit: Emit,
): Promise<readonly { readonly name: string; readonly handler: Handler }[]> {
  if (task.notify.length === 0) return [];
  const answers = createAnswers(answererFor(batch.play, task));
  const setting = { keywords: task.keywords, role: task.role };
  const names = new Set<string>();
  for (const extra of items) {
    const env = environmentOf(batch, host, { ...setting, extra }, answers);
    for (const term of task.notify) {
      const outcome = await settle(() => evaluateTerm(term, env), answers);
      if (outcome.kind === 'value') for (const name of textsOf(outcome.value)) names.add(name);
    }
  }
  const named = await search(host, batch);
  return [...names].flatMap((name) => {
    const handlers = named(name);
    if (handlers.length === 0) {
      emit({
        type: 'warning',
        at: batch.play.run.options.clock.now(),
        message: `No handler is named "${name}", and none listens to it`,
        place: task.at,
      });
    }
    return handlers.map((handler) => ({ name, handler }));
  });
}

/** Returns a function that finds the handlers for a name at this moment. */
async function search(host: HostState, batch: BatchContext): Promise<(name: string) => readonly Handler[]> {
  const called = await namesOfHandlers(host, batch);
  return (name) => handlersNamed(batch.play, name, (handler) => called.get(handler));
}

/**
 * Looks up the notified names again before handlers are flushed, as Ansible does, since handlers included in the
 * meantime may match.
 */
export async function recall(host: HostState, batch: BatchContext): Promise<void> {
  const calls = [...host.called].filter(([, ids]) => ids.some((id) => host.notified.has(id)));
  host.called.clear();
  if (batch.play.dynamicHandlers.length === 0 || calls.length === 0) return;
  const named = await search(host, batch);
  for (const [, ids] of calls) for (const id of ids) host.notified.delete(id);
  for (const [name] of calls) for (const { id } of named(name)) host.notified.add(id);
}

/** Evaluates the names of all handlers. A name may use variables of the play and of the handler's role. */
async function namesOfHandlers(host: HostState, batch: BatchContext): Promise<ReadonlyMap<Handler, string>> {
  const names = new Map<Handler, string>();
  for (const handler of handlersOf(batch.play)) {
    const name = await nameOf(handler, host, batch);
    if (name !== undefined) names.set(handler, toText(name));
  }
  return names;
}

async function nameOf(handler: Handler, host: HostState, batch: BatchContext): Promise<Value | undefined> {
  const { name } = handler;
  if (name === undefined || name.kind === 'constant') return name?.value;
  const { env, answers } = scopeOfTask(batch, host, handler);
  const outcome = await settle(() => evaluateTerm(name, env), answers);
  return outcome.kind === 'value' ? outcome.value : undefined;
}

/** Returns the loop variable of each item that was not skipped. */
function itemsOf({ loop }: Task, { results }: DataObject): readonly ReadonlyMap<string, Value>[] {
  if (loop === undefined || !Array.isArray(results)) return [new Map()];
  return results.flatMap((one) => {
    if (!isDataObject(one) || one['skipped'] === true) return [];
    const name = toText(fromData(one['ansible_loop_var'] ?? 'item'));
    return [new Map([[name, fromData(one[name] ?? null)]])];
  });
}

function textsOf(value: Value): readonly string[] {
  return isList(value) ? value.map(toText) : [toText(value)];
}
