/** The source of time. Passed as an argument, so that tests can control it. */
export interface Clock {
  /** Returns milliseconds since the epoch. */
  now(): number;
  /** Returns milliseconds that never decrease; for durations. */
  monotonic(): number;
  /** Resolves after `ms` milliseconds; rejects with the signal's reason if aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
  /** Calls `onTime` after `ms` milliseconds. Returns a function that cancels this. Costs a tenth of `sleep` with a signal. */
  startTimer(ms: number, onTime: () => void): () => void;
}

/** Returns a random number, uniform in [0, 1). */
export type Random = () => number;

/** Waits until `work` has resolved, but at most `ms` milliseconds. */
export function waitAtMost(clock: Clock, ms: number, work: Promise<unknown>): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const cancel = clock.startTimer(ms, () => resolve(undefined));
    work.finally(cancel).then(resolve, reject);
  });
}
