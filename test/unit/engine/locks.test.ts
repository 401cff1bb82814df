import { describe, expect, it } from 'vitest';
import type { Clock } from '../../../src/core/clock.ts';
import { ok } from '../../../src/core/result.ts';
import { createHostLocks } from '../../../src/engine/connection/locks.ts';
import type { Session } from '../../../src/host/session.ts';
import { realClock } from '../../rig/clock.ts';

/** A clock that stands still until `pass` is called, which moves it second by second. */
function manualClock(): Clock & { readonly pass: (seconds: number) => Promise<void> } {
  let time = 0;
  let sleepers: { readonly until: number; readonly wake: () => void }[] = [];
  const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
  return {
    ...realClock,
    now: () => time,
    monotonic: () => time,
    sleep: (ms) => new Promise((wake) => void sleepers.push({ until: time + ms, wake })),
    pass: async (seconds) => {
      for (let second = 0; second < seconds; second += 1) {
        time += 1000;
        const due = sleepers.filter(({ until }) => until <= time);
        sleepers = sleepers.filter(({ until }) => until > time);
        for (const { wake } of due) wake();
        await turn();
      }
    },
  };
}

/** The locks of a run, and the seconds at which each host confirmed its lock. A busy host does not answer. */
function setUp() {
  const clock = manualClock();
  const { signal } = new AbortController();
  const locks = createHostLocks({
    runId: 'r',
    who: 'ann@laptop',
    timeoutMs: 0,
    clock,
    signal,
    halt: signal,
    warn: () => undefined,
  });
  const seen = new Map<string, number[]>();
  const busy = new Set<string>();
  const take = async (host: string): Promise<void> => {
    const times: number[] = [];
    seen.set(host, times);
    const session: Session = {
      user: 'root',
      run: async () => {
        times.push(clock.now() / 1000);
        if (busy.has(host)) await new Promise(() => undefined);
        return ok([{ status: 'done', code: 0, stdout: Buffer.from('held 1'), stderr: Buffer.alloc(0), durationMs: 0 }]);
      },
    };
    expect(await locks.of(host, session, 'task').take()).toEqual(ok('at-once'));
  };
  return { clock, locks, seen, busy, take };
}

describe('the locks of a run', () => {
  it('are confirmed once a minute, each in its own second', async () => {
    const { clock, seen, take } = setUp();
    for (const host of ['h1', 'h2', 'h3']) {
      await take(host);
      await clock.pass(1);
    }
    await clock.pass(180);
    expect([...seen.values()]).toEqual([
      [0, 60, 120, 180],
      [1, 61, 121, 181],
      [2, 62, 122, 182],
    ]);
  });

  it('do not wait for a host that is busy', async () => {
    const { clock, busy, seen, take } = setUp();
    await take('h1');
    await take('h2');
    busy.add('h1');
    await clock.pass(180);
    expect(seen.get('h1')).toEqual([0, 60]);
    expect(seen.get('h2')).toEqual([0, 60, 120, 180]);
  });

  it('are not confirmed on a host that the run has left, until it is needed again', async () => {
    const { clock, locks, seen, take } = setUp();
    await take('h1');
    locks.leave('h1');
    await clock.pass(90);
    expect(seen.get('h1')).toEqual([0]);
    await take('h1');
    await clock.pass(60);
    expect(seen.get('h1')).toEqual([90, 150]);
  });
});
