/**
 * The time limit for a request in milliseconds. It is longer than the seconds for which the hosts of a whole lab can keep
 * two processors busy.
 */
export const patienceMs = 15_000;

const tickMs = 100;

export interface AwakeClock {
  /** Returns the milliseconds for which this process has been able to run. */
  readonly now: () => number;
  /** Calls `then` after so many of these milliseconds. Returns a function that cancels the call. */
  readonly after: (ms: number, then: () => void) => () => void;
}

/**
 * Returns a clock that stands still while this process gets no processor time. A client that could not read an answer
 * must not report the server as slow or silent.
 */
export function awakeClock(): AwakeClock {
  let last = performance.now();
  let awake = 0;
  const now = (): number => {
    const time = performance.now();
    awake += Math.min(time - last, 2 * tickMs);
    last = time;
    return awake;
  };
  setInterval(now, tickMs).unref();
  const after = (ms: number, then: () => void): (() => void) => {
    const due = now() + ms;
    const check = (): void => {
      const left = due - now();
      if (left > 0) timer = setTimeout(check, left);
      else then();
    };
    let timer = setTimeout(check, ms);
    return () => clearTimeout(timer);
  };
  return { now, after };
}
