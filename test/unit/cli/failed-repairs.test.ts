import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { workOf } from '../../../src/cluster/rules/work.ts';
import { commandOf } from '../../../src/cli/due/text.ts';
import { createFailedRepairs } from '../../../src/cli/gate/failed-repairs.ts';

const cluster = { cluster_name: 'prod', inventory_dir: '/project' };
const fault = {
  host: 'w1',
  kind: 'broken',
  code: 'kubelet/down',
  playbook: 'repair-nodes.yml',
  reason: 'down',
} as const;

function controller() {
  const home = mkdtempSync(join(tmpdir(), 'hlb-repairs-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const repairs = () => createFailedRepairs({ env: {}, home, clock: { now: () => 1 } });
  const advice = (of: typeof cluster, ...findings: readonly object[]) =>
    workOf(repairs().mark(of, findings)).map((one) => commandOf(one, '') ?? one.advice);
  return { repairs, advice };
}

it('A remedy that has failed is not advised again, until its fault has been gone', () => {
  const { repairs, advice } = controller();
  const run = repairs();
  run.begin(cluster, [fault], () => true);
  expect(advice(cluster, fault)).toEqual(['hlb play repair-nodes.yml']);
  run.fail('midway');
  expect(advice({ ...cluster, cluster_name: 'test' }, fault)).toEqual(['hlb play repair-nodes.yml']);
  expect(advice(cluster, { ...fault, reason: 'down, with another log' }, { ...fault, host: 'w2' })).toEqual([
    expect.stringMatching(/^repair-nodes.yml has not repaired this/),
    'hlb play repair-nodes.yml',
  ]);
  expect(advice(cluster)).toEqual([]);
  expect(advice(cluster, fault)).toEqual(['hlb play repair-nodes.yml']);
});

it.each([
  ['stays advised if it has stopped before its first change', 'midway', /^hlb play repair-nodes.yml/],
  ['is withdrawn if it has run all its steps, and found nothing to change', 'at the end', /has not repaired this/],
] as const)('A remedy %s', (_, when, expected) => {
  const { repairs, advice } = controller();
  const run = repairs();
  run.begin(cluster, [fault], () => false);
  run.fail(when);
  expect(advice(cluster, fault)).toEqual([expect.stringMatching(expected)]);
});

it('A remedy that has failed is advised after its next attempt was interrupted, but not after one that has tried nothing', () => {
  const { repairs, advice } = controller();
  const attempt = (hasChanged: boolean) => {
    const run = repairs();
    run.begin(cluster, [fault], () => hasChanged);
    return run;
  };
  attempt(true).fail('midway');
  attempt(false).fail('midway');
  expect(advice(cluster, fault)).toEqual([expect.stringMatching(/has not repaired this/)]);
  attempt(true);
  expect(advice(cluster, fault)).toEqual(['hlb play repair-nodes.yml']);
});
