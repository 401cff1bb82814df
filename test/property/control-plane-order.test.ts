import { assert, property, shuffledSubarray } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Component, components } from '../../src/cluster/model/components.ts';
import type { Change } from '../../src/host/change.ts';
import { starting, stopping } from '../../src/cluster/control-plane/host/control-plane.ts';

const summariesOf = (changes: readonly Change[]): readonly string[] =>
  changes.flatMap((change) => ('summary' in change ? (change.summary ?? []) : []));

const withBoth = shuffledSubarray([...components]).filter(
  (some: readonly Component[]) => some.includes('etcd') && some.includes('kube-apiserver'),
);

describe('In whatever order components are named', () => {
  it('etcd is told to stop only after the API server has ended', () => {
    assert(
      property(withBoth, (some) => {
        const steps = summariesOf(stopping(some, 1));
        expect(steps.slice(0, steps.indexOf('stop etcd'))).toContain('wait until kube-apiserver has stopped');
        expect(steps).toContain('stop etcd');
      }),
    );
  });

  it('the API server is told to start only after etcd is healthy', () => {
    assert(
      property(withBoth, (some) => {
        expect(summariesOf(starting(new Map(some.map((one) => [one, ''])), 1)).slice(0, 3)).toEqual([
          'start etcd',
          expect.stringContaining('wait until etcd runs'),
          expect.stringMatching(/^start .*kube-apiserver/),
        ]);
      }),
    );
  });
});
