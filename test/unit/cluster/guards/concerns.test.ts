import { describe, expect, it } from 'vitest';
import apiBackends from '../../../../src/cluster/guards/api_backends.ts';
import etcdQuorum from '../../../../src/cluster/guards/etcd_quorum.ts';
import { askConcerns, serverOf, type World } from './world.ts';

const both = ['cp1', 'cp2'];
const world: World = { ready: { cp1: 200, cp2: 200 }, loaded: { cp1: both, cp2: both, w1: both, w2: both, w3: both } };

describe('the hosts that api_backends asks', () => {
  it('are the control planes and the batch while no API server goes', () => {
    expect(askConcerns(apiBackends, {}, world, { w2: { disrupts: ['node', 'api_server'] } })).toBe('cp1 cp2 w2');
    expect(askConcerns(apiBackends, {}, world, { w2: { lists: [['cp1']] }, cp1: {} })).toBe('cp1 cp2 w2');
  });

  it('include a host to whose address work is delegated', () => {
    const work = { [serverOf('w3').address]: { disrupts: ['node'] } } as const;
    expect(askConcerns(apiBackends, {}, world, work)).toBe('cp1 cp2 w3');
  });

  it.each(['api_server', 'etcd', 'node'] as const)('are all before the %s of a control plane goes', (what) => {
    expect(askConcerns(apiBackends, {}, world, { cp2: { disrupts: [what] } })).toBe('all');
  });

  it('are all before a worker goes that the balancer of another node lists as an API server', () => {
    const listed = { ...world, loaded: { ...world.loaded, w3: ['w1'] } };
    expect(askConcerns(apiBackends, {}, listed, { w1: { disrupts: ['node'] } })).toBe('all');
  });

  it('are all before a list is loaded that must wait for the lists of the other nodes', () => {
    expect(askConcerns(apiBackends, { servers: [serverOf('cp1')] }, world, { w2: { lists: [['cp1']] } })).toBe('all');
  });

  it('are all if no balancer of the batch counts', () => {
    expect(askConcerns(apiBackends, { nodes: 'w1' }, world, { w2: { disrupts: ['node'] } })).toBe('all');
  });
});

it('etcd_quorum asks no worker outside the batch', () => {
  expect(askConcerns(etcdQuorum, {}, world, { cp2: { disrupts: ['node'] } })).toBe('cp1 cp2');
});
