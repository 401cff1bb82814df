import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Event } from '../../../src/core/events.ts';
import { createPhasesView } from '../../../src/report/lines.ts';
import { realClock } from '../../rig/clock.ts';
import { commandFailure, hostResult, playStart, runStart, taskStart } from './events.ts';

function shown(...events: readonly Event[]): () => string {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const texts: string[] = [];
  const view = createPhasesView({ write: (text) => texts.push(text), color: false, verbosity: 0 }, realClock);
  view.emit(runStart());
  view.emit({ ...playStart(), phase: 2, phases: 5 });
  view.emit({ type: 'batch-start', at: 0, playId: 'p1', kind: 'rolling', index: 2, total: 3, hosts: ['w1'] });
  view.emit(taskStart('t1', 'maintenance : Wait for etcd', { hosts: ['w1'] }));
  for (const event of events) view.emit(event);
  return () => texts.join('');
}

const end = (exitCode: number): Event => ({ type: 'run-end', at: 12_000, durationMs: 12_000, hosts: {}, exitCode });

describe('the run of a shipped playbook', () => {
  it('has a line for the phase and for the node, and none for a task', () => {
    const text = shown(hostResult('t1', 'w1', { outcome: 'changed' }), end(0))();
    expect(text).toMatch(/^\[2\/5\] Web servers\n {2}✔ w1, 2 of 3: 1 change, 12 s\n\n.*\n$/);
  });

  it('leaves out a phase that has done nothing', () => {
    const text = shown(
      hostResult('t1', 'w1', { outcome: 'skipped' }),
      taskStart('t2', 'Look', { hosts: ['w1'] }),
      hostResult('t2', 'w1'),
      { ...playStart(), name: 'Databases', phase: 3, phases: 5 },
      taskStart('t3', 'Write', { hosts: ['w1'] }),
      hostResult('t3', 'w1', { outcome: 'changed' }),
    )();
    expect(text).toBe('[3/5] Databases\n');
  });

  it('is never silent for 30 s in a pipe', () => {
    const text = shown();
    vi.advanceTimersByTime(60_000);
    expect(text()).toContain('  w1, 2 of 3: Wait for etcd, 25 s\n  w1, 2 of 3: Wait for etcd, 50 s\n');
  });

  it('prints a failure once, with its cause first', () => {
    const text = shown(hostResult('t1', 'w1', { outcome: 'failed', failure: commandFailure }), end(2))();
    expect(text.split(commandFailure.message)).toEqual([
      '[2/5] Web servers\n\nerror: ',
      expect.stringContaining('On w1'),
    ]);
  });
});
