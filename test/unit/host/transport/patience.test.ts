import { describe, expect, it } from 'vitest';
import { createPatience, type Patience } from '../../../../src/host/transport/patience.ts';

/** A clock whose one timer fires `lateMs` after its time, as in a busy process. */
function clockWithDelay(lateMs: number) {
  let time = 0;
  let next: { readonly ms: number; readonly onTime: () => void } | undefined;
  return {
    time: () => time,
    startTimer: (ms: number, onTime: () => void) => {
      next = { ms, onTime };
      return () => {
        next = undefined;
      };
    },
    /** Fires timers until none is left, or the time has reached `untilMs`. */
    run: (untilMs = Number.POSITIVE_INFINITY): void => {
      for (let timer = next; timer !== undefined && time < untilMs; timer = next) {
        next = undefined;
        time += timer.ms + lateMs;
        timer.onTime();
      }
    },
  };
}

/** Starts the time limit, and lists the times at which it reports its end. */
function started(patience: Patience, clock: ReturnType<typeof clockWithDelay>) {
  const ends: number[] = [];
  return { ends, cancel: patience.start(() => ends.push(clock.time())) };
}

describe('the time for a login', () => {
  it('has the given length', () => {
    const clock = clockWithDelay(0);
    const { ends } = started(createPatience(clock, 10_100), clock);
    clock.run();
    expect(ends).toEqual([10_100]);
  });

  it('does not count the time in which the controller is busy with other hosts', () => {
    const clock = clockWithDelay(2_000);
    const { ends } = started(createPatience(clock, 10_000), clock);
    clock.run();
    expect(ends[0]).toBeGreaterThan(60_000);
  });

  it('does not pass while the user is asked', async () => {
    const clock = clockWithDelay(0);
    const patience = createPatience(clock, 1_000);
    const { ends } = started(patience, clock);
    await patience.whileAsking(async () => clock.run(60_000));
    clock.run();
    expect(ends).toEqual([61_000]);
  });

  it('never ends after it was cancelled', () => {
    const clock = clockWithDelay(0);
    const { ends, cancel } = started(createPatience(clock, 1_000), clock);
    clock.run(500);
    cancel();
    clock.run();
    expect(ends).toEqual([]);
  });
});
