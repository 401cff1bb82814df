import { describe, expect, it } from 'vitest';
import { marginOf, marginText } from '../../../../../src/cluster/guards/availability/margin.ts';

const node = (name: string, ...loaded: string[]) => ({ name, loaded: new Set(loaded) });
const healthy = new Set(['cp1', 'cp2', 'cp3']);

describe('the margin in words', () => {
  it('names the weakest node, what it keeps and what it needs', () => {
    const nodes = [node('w1', 'cp1', 'cp2', 'cp3'), node('w2', 'cp1', 'cp2')];
    expect(marginText(marginOf(nodes, healthy, new Set(['cp1']), 1))).toBe(
      'weakest node w2 keeps 1 of 2 backends (cp2), needs 1',
    );
  });

  it('finds a problem that no single node shows', () => {
    const nodes = [node('w1', 'cp1', 'cp2', 'cp3'), node('w2', 'cp1', 'cp2')];
    const verdict = marginOf(nodes, healthy, new Set(['cp1', 'cp2']), 1);
    expect(verdict.safe).toBe(false);
    expect(marginText(verdict)).toBe('weakest node w2 keeps 0 of 2 backends (none), needs 1');
  });

  it('gives a node that cannot be asked a margin of zero', () => {
    const verdict = marginOf([{ name: 'w3', loaded: 'unknown' }], healthy, new Set(), 1);
    expect(marginText(verdict)).toBe('node w3 cannot be asked and counts as having no live backend; 1 needed');
  });
});

it('does not call the address of kube-vip a node', () => {
  const servers = new Set(['cp1']);
  expect(marginText(marginOf([{ name: '10.0.0.9', loaded: servers }], servers, new Set(), 1), '10.0.0.9')).toBe(
    'the shared address 10.0.0.9 keeps 1 of 1 backends (cp1), needs 1',
  );
});
