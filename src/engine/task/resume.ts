import type { DataObject } from '../../core/value.ts';
import type { EarlierCall } from '../journal/earlier-results.ts';
import type { Call } from './call.ts';
import { declaresNoChange } from './plan.ts';
import type { Prepared } from './prepare.ts';
import type { PreparedCall } from './prepare-call.ts';

/** Returns whether running a call again would do its work twice, since the host does not show whether it was done. */
export function repeatsWork({ task, params }: Call): boolean {
  // What the interrupted run has made is gone, so its recorded result is of no use.
  if (task.module.interim?.(params)?.endsWithRun === true) return false;
  return !declaresNoChange(task) && task.module.convergence(params) === 'always';
}

/** Returns the result of a call that the interrupted run finished and that must not run again. */
export function finishedBefore(call: Call): DataObject | undefined {
  return call.earlier?.kind === 'finished' && repeatsWork(call) ? call.earlier.result : undefined;
}

/**
 * Returns the result of a call that found nothing to change, as later tasks must see it: as changed, if the interrupted
 * run may have made the change.
 */
export function withEarlierChange({ earlier }: Call, result: DataObject): DataObject {
  if (earlier === undefined) return result;
  return earlier.kind === 'finished' ? earlier.result : { ...result, changed: true };
}

/** Adds the earlier call of the interrupted run to each call. */
export function continued(prepared: Prepared, earlier: (call: Call) => EarlierCall | undefined): Prepared {
  if (prepared.kind !== 'calls') return prepared;
  const withEarlier = (one: PreparedCall): PreparedCall => {
    const found = one.kind === 'call' ? earlier(one.call) : undefined;
    return one.kind !== 'call' || found === undefined ? one : { ...one, call: { ...one.call, earlier: found } };
  };
  const { further } = prepared;
  return {
    ...prepared,
    calls: prepared.calls.map(withEarlier),
    ...(further === undefined
      ? {}
      : {
          further: async (at, previous) => {
            const next = await further(at, previous);
            return next === undefined ? undefined : withEarlier(next);
          },
        }),
  };
}
