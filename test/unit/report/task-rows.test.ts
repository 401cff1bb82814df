import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Event, TaskStart } from '../../../src/core/events.ts';
import { createTaskRows, type TaskRow } from '../../../src/report/task-rows.ts';
import { hostResult, playStart, runEnd, taskStart } from './events.ts';

const shown = (rows: readonly TaskRow[]): readonly string[] =>
  rows.map(({ task, results }) => `${task.name} ${results.map(({ host, outcome }) => `${host}=${outcome}`).join(' ')}`);

/** The rows that each event ends, and those that are left under way at the end. */
function rowsOf(events: readonly Event[]): {
  readonly over: readonly (readonly string[])[];
  readonly running: readonly string[];
} {
  const rows = createTaskRows();
  const over = events.map((event) => shown(rows.emit(event))).filter((some) => some.length > 0);
  return { over, running: shown(rows.running()) };
}

const on = (...hosts: readonly string[]): Partial<TaskStart> => ({ hosts });

describe('the rows of tasks', () => {
  it('end when every host has sent its result', () => {
    const events = [
      playStart(['a', 'b']),
      taskStart('t1', 'One', on('a', 'b')),
      hostResult('t1', 'a'),
      hostResult('t1', 'b', { outcome: 'changed' }),
      taskStart('t2', 'Two', on('a', 'b')),
      hostResult('t2', 'a'),
    ];
    expect(rowsOf(events)).toEqual({ over: [['One a=ok b=changed']], running: ['Two a=ok'] });
  });

  it('end when the next task starts, whoever is missing', () => {
    const events = [
      playStart(['a', 'b']),
      taskStart('t1', 'One', on('a', 'b')),
      hostResult('t1', 'a'),
      taskStart('t2', 'Two', on('a')),
    ];
    expect(rowsOf(events)).toEqual({ over: [['One a=ok']], running: ['Two '] });
  });

  it('take in a result that comes when its task is over', () => {
    const events = [
      playStart(['a']),
      taskStart('t1', 'Include', on('a')),
      hostResult('t1', 'a'),
      hostResult('t1', 'a', { outcome: 'failed' }),
      runEnd({}),
    ];
    expect(rowsOf(events).over).toEqual([['Include a=ok'], ['Include a=failed']]);
  });

  it('gather what hosts do freely, until all that are left are past the task', () => {
    const events = [
      { ...playStart(['a', 'b', 'c']), strategy: 'free' as const },
      taskStart('t1', 'One', on('a')),
      taskStart('t2', 'One', on('b')),
      hostResult('t1', 'a'),
      taskStart('t3', 'Two', on('a')),
      hostResult('t3', 'a'),
      hostResult('t2', 'b', { outcome: 'unreachable' }),
      taskStart('t4', 'Two', on('c')),
      hostResult('t4', 'c'),
    ];
    expect(rowsOf(events)).toEqual({ over: [['One a=ok b=unreachable', 'Two a=ok c=ok']], running: [] });
  });

  it('end with their batch, their play and the run', () => {
    const batch: Event = { type: 'batch-start', at: 0, playId: 'p1', kind: 'serial', index: 2, total: 2, hosts: ['b'] };
    const events = [
      playStart(['a', 'b']),
      taskStart('t1', 'One'),
      hostResult('t1', 'a'),
      batch,
      taskStart('t2', 'Without results'),
      taskStart('t3', 'Half'),
      hostResult('t3', 'a'),
      runEnd({}),
    ];
    expect(rowsOf(events)).toEqual({ over: [['One a=ok'], ['Half a=ok']], running: [] });
  });

  it('lose no result, whatever the order of the events', () => {
    const hosts = ['a', 'b', 'c'];
    const step = fc.oneof(
      fc.record({ kind: fc.constant('start' as const), task: fc.integer({ min: 0, max: 5 }) }),
      fc.record({
        kind: fc.constant('result' as const),
        task: fc.integer({ min: 0, max: 5 }),
        host: fc.constantFrom(...hosts),
        outcome: fc.constantFrom('ok' as const, 'failed' as const),
      }),
    );
    fc.assert(
      fc.property(
        fc.array(step, { maxLength: 60 }),
        fc.constantFrom('linear' as const, 'free' as const),
        (steps, strategy) => {
          const started = new Set<number>();
          const events: Event[] = [{ ...playStart(hosts), strategy }];
          let sent = 0;
          for (const one of steps) {
            const id = `t${one.task}`;
            if (one.kind === 'start' && !started.has(one.task)) events.push(taskStart(id, id, on(...hosts)));
            if (one.kind === 'start') started.add(one.task);
            else if (started.has(one.task)) {
              events.push(hostResult(id, one.host, { outcome: one.outcome }));
              sent += 1;
            }
          }
          const rows = createTaskRows();
          const over = [...events, runEnd({})].flatMap((event) => rows.emit(event));
          expect(over.reduce((sum, row) => sum + row.results.length, 0)).toBe(sent);
        },
      ),
    );
  });

  it('cost little for a thousand hosts', () => {
    const hosts = Array.from({ length: 1000 }, (_, index) => `h${index}`);
    const rows = createTaskRows();
    rows.emit(playStart(hosts));
    const before = process.cpuUsage();
    let over = 0;
    for (let task = 0; task < 30; task++) {
      rows.emit(taskStart(`t${task}`, `Task ${task}`, on(...hosts)));
      for (const host of hosts) over += rows.emit(hostResult(`t${task}`, host)).length;
    }
    expect(over).toBe(30);
    // 30,000 results, a few microseconds each. Work that grows with the hosts would take a hundred times as long.
    expect(process.cpuUsage(before).user / 1000).toBeLessThan(1000);
  });
});
