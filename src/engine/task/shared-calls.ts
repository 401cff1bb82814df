import { createMemo } from '../../core/memo.ts';
import type { Call } from './call.ts';

/** What the functions of a module receive beside facts. */
export type Given = Pick<Call, 'task' | 'params' | 'inputs' | 'context'>;

/**
 * Returns a function like `compute` whose result is shared by the calls of a task with the same parameters. Modules are pure,
 * so the result can differ between such calls only if it used an input, the name of the host or the time. It is not shared
 * then, nor if `isComplete` says that it may still use them later.
 */
export function sharedByCalls<T>(
  compute: (given: Given) => T,
  isComplete: (result: T) => boolean = () => true,
): (call: Given) => T {
  const last = createMemo<{ readonly result: T; readonly onlyFor: Given | undefined }>();
  return (call) => {
    const { task, params, inputs, context } = call;
    const { check, diff, verbosity } = context;
    const first = last(task, [params, check, diff, verbosity], () => {
      let isOwn = false;
      const own = <Used>(used: Used): Used => {
        isOwn = true;
        return used;
      };
      const watched = {
        check,
        diff,
        verbosity,
        get host() {
          return own(context.host);
        },
        get now() {
          return own(context.now);
        },
      };
      const result = compute({ task, params, inputs: (need) => own(inputs)(need), context: watched });
      return { result, onlyFor: isOwn || !isComplete(result) ? call : undefined };
    });
    return (first.onlyFor ?? call) === call ? first.result : compute(call);
  };
}
