import { expect, it } from 'vitest';
import type { JournalRecord } from '../../src/engine/journal/record.ts';
import { hostsWithStepsLeft } from '../rig/journals.ts';
import { traceOf } from '../rig/trace.ts';

const by = { user: '', host: '', pid: 0, started: '' };
const inputs = { playbooks: ['/somewhere/upgrade.yml'], inventory: [], inputs: {}, pending: [], interims: [] };
const run: JournalRecord = { kind: 'run', version: 1, runId: '', at: 0, by, ...inputs };
const end: JournalRecord = { kind: 'end', at: 0, exitCode: 0, failed: [], unreachable: [], pending: [] };
const batch = (host: string): JournalRecord => ({ kind: 'batch', at: 0, index: 1, total: 1, hosts: [host] });
const task = { id: 'task', item: -1, arguments: '' };
const result = (host: string): JournalRecord => ({ kind: 'result', at: 0, host, task, outcome: 'changed' });
const intent = (host: string, ...changes: string[]): JournalRecord => ({
  kind: 'intent',
  at: 0,
  host,
  tasks: [task],
  changes,
  notifies: {},
});

it('lists the changes by host, without what differs between two runs of the same code', () => {
  const records = [
    run,
    intent('w1', 'apt-get update', 'write /etc/ca-a904140da752.crt (1,107 bytes, mode 0644)'),
    batch('cp1'),
    intent('cp1', 'move the leadership of etcd from cp1 to cp3', 'evict default/web-5d8f7c9b6d-x2b4z'),
    intent('cp1', 'start a pod on w1, cp1', 'wait until 198.18.1.11:6443 answers'),
    end,
  ];
  expect(traceOf([records])).toBe(`upgrade.yml: exit code 0
  batches: cp1
  cp1
    start a pod on cp1, w1
    wait until ADDRESS:6443 answers
  w1
    write /etc/ca-HASH.crt (mode 0644)
`);
});

it('has the same trace wherever a kill interrupts a batch', () => {
  const traceWith = (before: readonly JournalRecord[], after: readonly JournalRecord[]): string =>
    traceOf([
      [run, batch('cp1'), intent('cp1', 'restart'), batch('cp2'), ...before],
      [run, ...after, batch('cp3'), intent('cp3', 'restart'), end],
    ]);
  const early = traceWith([], [batch('cp2'), intent('cp2', 'restart')]);
  expect(traceWith([intent('cp2', 'restart')], [batch('cp2'), intent('w1', 'put back'), batch('cp2')])).toBe(early);
  expect(early.match(/^ {2}\w+\n {4}restart$/gm)).toEqual(['  cp1\n    restart', '  cp3\n    restart']);
});

it('counts a host as finished after the last change of its own batch, across a kill', () => {
  const killed = [run, batch('cp1'), intent('cp1', 'restart'), result('cp1'), batch('cp2'), intent('cp2', 'restart')];
  const records = [
    ...killed,
    run,
    batch('cp2'),
    intent('cp2', 'put back'),
    result('cp2'),
    intent('cp1', 'add-ons'),
    end,
  ];
  const left = [3, 4, 9, 10].map((written) => hostsWithStepsLeft(records, written));
  expect(left).toEqual([['cp1', 'cp2'], ['cp2'], ['cp2'], []]);
});
