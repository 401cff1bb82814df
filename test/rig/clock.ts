import { setTimeout as sleep } from 'node:timers/promises';
import type { Clock } from '../../src/core/clock.ts';
import { once } from '../../src/core/memo.ts';

/** The real time, for tests of what really happens. */
export const realClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  sleep: async (ms, signal) => sleep(ms, undefined, signal === undefined ? {} : { signal }),
  startTimer: (ms, onTime) => {
    const timer = setTimeout(onTime, ms);
    return () => clearTimeout(timer);
  },
};

/** Returns the real clock of a process that does nothing else for `ms` milliseconds after its first timer has started. */
export function busyOnce(ms: number): Clock {
  const block = once(() => setImmediate(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)));
  return {
    ...realClock,
    sleep: (...args) => {
      block();
      return realClock.sleep(...args);
    },
    startTimer: (...args) => {
      block();
      return realClock.startTimer(...args);
    },
  };
}
