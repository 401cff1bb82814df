import { describe, expect, it } from 'vitest';
import type { Event, GuardVerdict } from '../../../src/core/events.ts';
import { createLiveLines } from '../../../src/report/live-lines.ts';
import { createTaskRows } from '../../../src/report/task-rows.ts';
import { readPage } from '../docs/pages.ts';
import { hostResult, playStart, runEnd, taskStart } from './events.ts';
import { realClock } from '../../rig/clock.ts';

const many = (count: number): readonly string[] => Array.from({ length: count }, (_, index) => `w${index + 1}`);

/** Shows the lines after events that happen at seconds of a run, without the spinner. */
function linesAfter(events: readonly (readonly [second: number, event: Event])[], now: number): readonly string[] {
  let second = 0;
  const clock = { ...realClock, now: () => second * 1000, monotonic: () => second * 1000, sleep: async () => {} };
  const live = createLiveLines({ paint: (_, text) => text, clock });
  const rows = createTaskRows();
  for (const [at, event] of events) {
    second = at;
    live.emit(event);
    rows.emit(event);
  }
  second = now;
  return live.lines(rows.running(), 0).map((line) => line.replace(/^⠋ /, ''));
}

const started = (hosts: number): readonly (readonly [number, Event])[] => [
  [0, playStart(many(hosts))],
  [2, taskStart('t1', 'Install', { hosts: many(hosts) })],
];

describe('the live lines', () => {
  it('say which task is under way, on how many hosts it is done, and for whom it waits', () => {
    const done = many(48).map((host) => [5, hostResult('t1', host)] as const);
    expect(linesAfter([...started(50), ...done], 9)).toEqual([
      'Install  48 of 50 hosts · waiting for w49, w50 · 7 s',
      'Web servers · 50 hosts · 9 s',
    ]);
  });

  it('call no host slow while most have not begun', () => {
    const done = many(300).map((host) => [5, hostResult('t1', host)] as const);
    expect(linesAfter([...started(500), ...done], 9)[0]).toBe('Install  300 of 500 hosts · 7 s');
  });

  it('count the live API backends of every node in a rollout, and say why a guard waits', () => {
    const backends = (...live: readonly (number | 'unknown')[]): Event => ({
      type: 'api-backends',
      at: 0,
      playId: 'p1',
      nodes: live.map((count, index) => ({ node: `w${index + 1}`, live: count })),
    });
    const wait: GuardVerdict = {
      type: 'guard-verdict',
      at: 0,
      playId: 'p1',
      guard: 'api_backends',
      verdict: 'wait',
      message: 'cp2 is not up on w1',
    };
    const rollout: readonly (readonly [number, Event])[] = [
      [0, playStart(many(5))],
      [1, { type: 'batch-start', at: 0, playId: 'p1', kind: 'rolling', index: 2, total: 3, hosts: ['w2'] }],
      [2, backends(3, 3, 2, 3, 3)],
      [3, backends(3, 'unknown', 3, 3, 3)],
      [4, wait],
    ];
    expect(linesAfter(rollout, 10)).toEqual([
      '  API backends per node: 3 ? 3 3 3 · lowest in this run: 2',
      '  guard api_backends waits (6 s): cp2 is not up on w1',
      'Web servers · batch 2 of 3 · 5 hosts · 10 s',
    ]);
    const many500 = backends(...many(500).map((_, index) => (index === 16 ? 2 : 3)));
    expect(
      linesAfter(
        [
          [0, playStart(many(500))],
          [1, many500],
        ],
        2,
      )[0],
    ).toBe('  API backends per node: 3 on 499 nodes, 2 on w17 · lowest in this run: 2');
  });

  it('are as the captures of the guide show them', () => {
    const backends = (...live: readonly (number | 'unknown')[]): Event => ({
      type: 'api-backends',
      at: 0,
      playId: 'p1',
      nodes: live.map((count, index) => ({ node: `n${index + 1}`, live: count })),
    });
    const name = 'Restart the API servers';
    const lines = linesAfter(
      [
        [0, { ...playStart(['cp1', 'cp2', 'cp3']), name }],
        [0, { type: 'batch-start', at: 0, playId: 'p1', kind: 'rolling', index: 2, total: 3, hosts: ['cp2'] }],
        [0, taskStart('t1', 'Restart the API server', { hosts: ['cp2'] })],
        [1, backends(2, 'unknown', 2, 2, 2)],
      ],
      3,
    );
    const shown = readPage('docs/captures.md').fences.filter(({ text }) => text.includes(name));
    expect(shown.length).toBeGreaterThan(0);
    for (const { text } of shown)
      expect(text.replaceAll('⠹ ', ''), 'Run "npm run docs:captures"').toContain(`${lines.join('\n')}\n`);
  });

  it('are gone after the run', () => {
    expect(linesAfter([...started(2), [3, runEnd({})]], 4)).toEqual([]);
  });
});
