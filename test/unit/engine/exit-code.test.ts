import { describe, expect, it } from 'vitest';
import type { Event } from '../../../src/core/events.ts';
import { createExitCode } from '../../../src/engine/flow/exit-code.ts';
import { newHostState } from '../../../src/engine/host-state.ts';
import { task } from '../project/playbook/harness.ts';
import { hostResult } from '../report/events.ts';

const refusal: Event = { type: 'guard-verdict', at: 0, playId: 'p', guard: 'g', verdict: 'refuse', message: '' };
const unreachable = newHostState('gone', new Map());
unreachable.stopped = { kind: 'unreachable', failure: { reason: 'unreachable', message: '', retry: 'transient' } };

describe('the exit code', () => {
  it.each<
    [string, readonly Event[], { pending?: boolean; problem?: 'no-hosts' | 'cannot-begin'; lost?: boolean }, number]
  >([
    ['0 when all is well', [hostResult('t', 'h', { outcome: 'changed' })], {}, 0],
    ['2 when a play could not begin', [], { problem: 'cannot-begin' }, 2],
    ['5 when no play had a host', [], { problem: 'no-hosts' }, 5],
    ['3 when a guard refused', [refusal], {}, 3],
    ['4 for unreachable hosts, whatever a guard said', [refusal], { lost: true }, 4],
    ['10 for changes that are due', [hostResult('t', 'h', { outcome: 'changed' })], { pending: true }, 10],
    ['10 for changes that cannot be known', [hostResult('t', 'h', { outcome: 'unknown' })], { pending: true }, 10],
    ['0 when nothing is due', [hostResult('t', 'h')], { pending: true }, 0],
  ])('is %s', (_name, events, { pending = false, problem, lost = false }, expected) => {
    const exitCode = createExitCode({ isOperation: false, signal: new AbortController().signal, pending });
    for (const event of events) exitCode.note(event);
    const states = new Map(lost ? [['gone', unreachable]] : []);
    expect(exitCode.of({ halted: undefined, states }, problem)).toBe(expected);
  });

  it.each([
    [3, 'has only updated a cache', { quiet: true } as const],
    [2, 'has begun a change', {}],
  ])('is %d for an operation whose first failed task %s', (expected, _name, intent) => {
    const failure = { reason: 'module-refused', message: '', retry: 'permanent' } as const;
    const failed = newHostState('h', new Map());
    failed.stopped = { kind: 'failed', task: task('- ping:'), name: 't', result: {}, failure, more: false };
    const exitCode = createExitCode({ isOperation: true, signal: new AbortController().signal, pending: false });
    exitCode.note({ type: 'intent', at: 0, taskId: 't', host: 'h', changes: ['apt-get update'], ...intent });
    exitCode.note(hostResult('t', 'h', { outcome: 'failed', failure }));
    expect(exitCode.of({ halted: undefined, states: new Map([['h', failed]]) }, undefined)).toBe(expected);
  });

  it('is 130 when the operator stopped the run', () => {
    const exitCode = createExitCode({ isOperation: false, signal: AbortSignal.abort(), pending: false });
    expect(exitCode.of({ halted: 'failed', states: new Map() }, undefined)).toBe(130);
  });
});
