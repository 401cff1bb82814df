import { describe, expect, it } from 'vitest';
import { planned, refusalsOf } from './rig.ts';

describe('a rotation of the CA', () => {
  it('stops the API server of every control plane, and drains no node', async () => {
    expect(await planned('rotate-ca')).toMatchObject({
      findings: [],
      visits: ['cp1', 'cp2', 'cp3'].map((host) => ({ host, due: true, stops_api: true, evicts: false })),
    });
  });

  it('has a downtime with one control plane, and none with two', async () => {
    expect(refusalsOf(await planned('rotate-ca', { hosts: ['cp1', 'w1'] }))).toEqual(['api/downtime']);
    expect(refusalsOf(await planned('rotate-ca', { hosts: ['cp1', 'cp2', 'w1'] }))).toEqual([]);
  });

  it('is refused if a control plane does not answer', async () => {
    expect(refusalsOf(await planned('rotate-ca', { states: { cp3: 'unreachable' } }))).toEqual([
      'cp3 host/unreachable',
    ]);
  });
});
