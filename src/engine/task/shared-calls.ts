import { createMemo } from '../../core/memo.ts';
import type { Call } from './call.ts';

/** What the functions of a module receive beside facts. */
export type Given = Pick<Call, 'task' | 'params' | 'inputs' | 'context'>;

/**
 * Returns a function like `compute` whose result is shared by the calls of a task with the same parameters. Modules are pure,
 * so the result can differ between such calls only if it used an input, the name of the host or the time. It is not shared
 * then, nor if `isComplete` says that it may still use them later.
 */
export function sharedByCalls<T extends object>(
  compute: (given: Given) => T,
  isComplete: (result: T) => boolean = () => true,
): (call: Given) => T {
  const slots = createMemo<{ first?: T; isOwn?: true }>();
  return (call) => {
    const { task, params, inputs, context } = call;
    const { check, diff, verbosity, unread, hasSecret } = context;
    const slot = slots(task, [params, check, diff, verbosity], () => ({}));
    if (slot.isOwn) return compute(call);
    slot.first ??= compute({
      task,
      params,
      inputs: (need) => {
        slot.isOwn = true;
        return inputs(need);
      },
      context: {
        check,
        diff,
        verbosity,
        unread,
        hasSecret,
        get host() {
          slot.isOwn = true;
          return context.host;
        },
        get bridged() {
          slot.isOwn = true;
          return context.bridged;
        },
        get now() {
          slot.isOwn = true;
          return context.now;
        },
      },
    });
    if (!isComplete(slot.first)) slot.isOwn = true;
    return slot.first;
  };
}
