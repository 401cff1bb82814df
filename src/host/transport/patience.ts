import type { Clock } from '../../core/clock.ts';

/** A time limit for a host. It pauses while the user is asked a question, and while the controller is busy itself. */
export interface Patience {
  /** Pauses the time limit while `run` is pending. */
  readonly whileAsking: <T>(run: () => Promise<T>) => Promise<T>;
  /** Calls `onOver` when the time is over. Returns a function that cancels this. */
  readonly start: (onOver: () => void) => () => void;
}

/**
 * The time limit counts in steps of this length. If the controller is busy with other hosts for several seconds, that counts
 * as one step, and the controller reads the answer of the host before the next one.
 */
const stepMs = 250;

export function createPatience(clock: Pick<Clock, 'startTimer'>, limitMs: number): Patience {
  let questions = 0;
  return {
    whileAsking: async (run) => {
      questions += 1;
      try {
        return await run();
      } finally {
        questions -= 1;
      }
    },
    start: (onOver) => {
      let cancel: () => void;
      const wait = (leftMs: number): void => {
        const step = Math.min(leftMs, stepMs);
        cancel = clock.startTimer(step, () => {
          if (questions > 0) wait(leftMs);
          else if (leftMs > step) wait(leftMs - step);
          else onOver();
        });
      };
      wait(limitMs);
      return () => cancel();
    },
  };
}

/** Resolves when a time limit for a host is over. Like `Clock.sleep`, rejects with the signal's reason if aborted. */
export function outOfPatience(clock: Pick<Clock, 'startTimer'>, limitMs: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const cancel = createPatience(clock, limitMs).start(resolve);
    signal.addEventListener(
      'abort',
      () => {
        cancel();
        reject(signal.reason);
      },
      { once: true },
    );
  });
}
