import type { Clock } from '../../../src/core/clock.ts';

export interface SkippingClock extends Clock {
  /** Sets the time of day, unless it is later already. Timers do not notice. */
  readonly advanceTo: (time: number) => void;
}

/** Whether the process waits for the disk or for a simulated host. No timer may overtake those. */
const isBusy = (): boolean => process.getActiveResourcesInfo().some((name) => /^(FSReq|Immediate)/.test(name));

/** Returns a clock that stands still while there is work, and otherwise skips to its next timer. */
export function createSkippingClock(start: number): SkippingClock {
  const timers = new Set<{ readonly at: number; readonly onTime: () => void }>();
  let [now, elapsed] = [start, 0];
  let ticking: NodeJS.Timeout | undefined;
  const tick = (): void => {
    const [next] = [...timers].sort((one, other) => one.at - other.at);
    if (next === undefined) {
      clearInterval(ticking);
      ticking = undefined;
    } else if (!isBusy()) {
      timers.delete(next);
      [now, elapsed] = [now + next.at - elapsed, next.at];
      next.onTime();
    }
  };
  const startTimer: Clock['startTimer'] = (ms, onTime) => {
    const timer = { at: elapsed + Math.max(ms, 0), onTime };
    timers.add(timer);
    ticking ??= setInterval(tick, 1);
    return () => void timers.delete(timer);
  };
  return {
    now: () => now,
    monotonic: () => elapsed,
    advanceTo: (time) => (now = Math.max(now, time)),
    startTimer,
    sleep: (ms, signal) =>
      new Promise((resolve, reject) => {
        const abort = (): void => {
          cancel();
          reject(signal?.reason);
        };
        const cancel = startTimer(ms, () => {
          signal?.removeEventListener('abort', abort);
          resolve();
        });
        if (signal?.aborted === true) abort();
        else signal?.addEventListener('abort', abort, { once: true });
      }),
  };
}
