/** The source of time. Passed as an argument, so that tests can control it. */
export interface Clock {
  /** Returns milliseconds since the epoch. */
  now(): number;
  /** Returns milliseconds that never decrease; for durations. */
  monotonic(): number;
  /** Resolves after `ms` milliseconds; rejects with the signal's reason if aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** Returns a random number, uniform in [0, 1). */
export type Random = () => number;

/** Calls `onTime` when `wait` has resolved. Returns a function that cancels this. */
export function startTimer(wait: (signal: AbortSignal) => Promise<void>, onTime: () => void): () => void {
  const timer = new AbortController();
  wait(timer.signal).then(onTime, () => undefined);
  // Without a reason, `abort` creates an error with a stack trace, which costs more than the timer.
  return () => timer.abort('cancelled');
}

/** Waits until `work` has resolved, but at most `ms` milliseconds. */
export function waitAtMost(clock: Clock, ms: number, work: Promise<unknown>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const cancel = startTimer(
      (signal) => clock.sleep(ms, signal),
      () => resolve(undefined),
    );
    work.finally(cancel).then(resolve, reject);
  });
}
