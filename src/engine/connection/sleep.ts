import type { Clock } from '../../core/clock.ts';
import type { Failure } from '../../core/failure.ts';

/** The failure of steps that did not start because the run was stopped. */
export const stopped: Failure = { reason: 'aborted', message: 'Stopped on request', retry: 'permanent' };

/** The same for a task that follows others in its group. It has not begun at all, so nothing reports it. */
export const notBegun: Failure = { ...stopped };

/** Waits for `ms` milliseconds. Returns false if the run was stopped. */
export async function sleepUnlessAborted(clock: Clock, ms: number, signal: AbortSignal): Promise<boolean> {
  try {
    await clock.sleep(ms, signal);
  } catch (error) {
    if (!signal.aborted) throw error;
  }
  return !signal.aborted;
}
