import { describe, expect, it } from 'vitest';
import { unaskedCluster } from '../../../../src/cluster/model/snapshot.ts';
import { type Case, down, everywhere, having, judged } from './judged.ts';
import { fresh, nodes } from './states.ts';

const serving = everywhere(() => having({ drained: [] }));

describe('the nodes that maintenance visits although nothing is due', () => {
  it.each<readonly [string, Case, string]>([
    ['all are in service', {}, ''],
    ['a worker has an API server drained', { states: { w1: having({ drained: ['cp2'] }) } }, 'cp2'],
    ['a balancer does not answer', { states: { w1: having({}) } }, 'cp1 cp2 cp3'],
    ['a worker cannot be reached', { states: { w1: 'unreachable' } }, 'cp1 cp2 cp3 w1'],
    ['a worker is skipped', { states: { w1: 'unreachable' }, vars: { allow: ['host/unreachable=w1'] } }, 'w1'],
    ['a kubelet is down', { states: { w1: { ...serving['w1'], kubelet_healthy: false } } }, 'w1'],
    ['an API server is not ready', { states: { cp1: { ...serving['cp1'], ...down } } }, 'cp1'],
    ['hlb has cordoned a node', { api: { nodes: nodes({ w1: { cordoned_by_hlb: true } }) } }, 'w1'],
    ['kube-vip is missing', { vars: { lb_placement: 'kube_vip', vip_address: '192.0.2.100' } }, 'cp1 cp2 cp3'],
    ['the API does not answer', { api: unaskedCluster }, 'cp1 cp2 cp3 w1'],
  ])('if %s', async (_, one, visited) => {
    const { hosts } = await judged({ ...one, states: { ...serving, ...one.states } });
    expect(
      Object.keys(hosts)
        .filter((name) => hosts[name]?.out_of_service)
        .join(' '),
    ).toBe(visited);
  });
});

it('the zone of a node is that of the inventory, or else that of its Node', async () => {
  const zone = 'topology.kubernetes.io/zone';
  const api = { nodes: nodes({ w1: { labels: { [zone]: 'b' } } }) };
  expect((await judged({ api })).hosts).toMatchObject({ cp1: { zone: '' }, w1: { zone: 'b' } });
  expect((await judged({ api, vars: { node_labels: { [zone]: 'a' } } })).hosts['w1']?.zone).toBe('a');
});

it.each<readonly [string, Case, string]>([
  ['the first control plane', {}, 'cp1'],
  ['one whose API server is ready', { states: { cp1: down, cp2: 'unreachable' } }, 'cp3'],
  ['one of this cluster', { states: { cp1: { ca: ['other'] } } }, 'cp2'],
  ['one that stays', { groups: 'retiring: {hosts: {cp1: {}}}' }, 'cp2'],
  ['one whose balancer works', { states: { cp1: { endpoint_answers: false } } }, 'cp2'],
  ['one that has joined, if no API server is ready', { states: { cp1: fresh('cp1'), cp2: down, cp3: down } }, 'cp2'],
  [
    'the one that has begun a cluster',
    { states: { ...everywhere(fresh), cp2: { ...fresh('cp2'), unfinished: 'init' } } },
    'cp2',
  ],
])('the contact is %s', async (_, one, contact) => {
  expect((await judged(one)).contact).toBe(contact);
});
