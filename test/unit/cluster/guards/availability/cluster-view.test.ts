import { describe, expect, it } from 'vitest';
import { defaultPlace } from '../../../../../src/cluster/model/balancer-place.ts';
import type { Cluster } from '../../../../../src/cluster/balancer/topology.ts';
import {
  clusterView,
  type HostAnswer,
  type HostStatus,
  hostStatus,
  hostQueries,
  serversToAsk,
} from '../../../../../src/cluster/guards/availability/cluster-view.ts';
import type { LoadedBackend } from '../../../../../src/cluster/balancer/haproxy/loaded-backends.ts';
import type { Facts } from '../../../../../src/host/facts.ts';
import { keyOf } from '../../../../../src/host/key.ts';

const cluster: Cluster = {
  apiServers: [
    { name: 'cp1', address: '10.0.0.11', port: 6443 },
    { name: 'cp2', address: 'cp2.example', port: 6443 },
    { name: 'cp3', address: 'fd00::13', port: 6443 },
  ],
  balancers: new Map(['cp1', 'w1'].map((name) => [name, defaultPlace])),
  vip: undefined,
  hosts: ['cp1', 'cp2', 'cp3', 'w1'],
};
const status = (one: HostStatus): HostAnswer => ({ kind: 'answered', status: one });
const lost: HostAnswer = { kind: 'unreachable', reason: 'no route' };
const loaded = (...backends: readonly LoadedBackend[]): HostStatus => ({ balancer: { running: true, backends } });

describe('the questions to a host', () => {
  const kinds = (host: string, of = cluster) => hostQueries(of, host, new Map()).map((one) => one.kind);
  const balancer = ['file', 'containers', 'http', 'http', 'haproxy'];

  it('cover the programs on the host, and are known in advance', () => {
    expect(kinds('cp1')).toEqual([...balancer, 'http', 'file', 'command', 'command']);
    expect(kinds('cp2')).toEqual(['http', 'file', 'command', 'command']);
    expect(kinds('w1')).toEqual([...balancer, 'command']);
    expect(kinds('cp1', { ...cluster, vip: '10.0.0.9' })).toEqual([
      ...balancer,
      'http',
      'file',
      'command',
      'containers',
      'command',
      'command',
    ]);
  });
});

describe('the answers of a host', () => {
  const told = (status: number, error = 'refused'): Facts => {
    const [query] = hostQueries(cluster, 'cp3', new Map());
    if (query?.kind !== 'http') throw new Error('expected /readyz to be asked first');
    expect(query.url).toBe('https://[fd00::13]:6443/readyz');
    const fact = { status, headers: {}, body: new Uint8Array(), ...(status === 0 ? { error } : {}) };
    return new Map([[keyOf(query), { observation: query, fact }]]);
  };

  it.each([
    [200, { ready: true, status: 200 }],
    [403, { ready: false, status: 403 }],
    [500, { ready: false, status: 500 }],
    [0, { ready: false, error: 'refused' }],
  ])('make an API server ready by 200 and nothing else: %i', (status, ready) => {
    expect(hostStatus(cluster, 'cp3', told(status))).toEqual({ ready });
  });

  it('make an API server foreign whose certificate another CA has signed, and not one that has expired', () => {
    const own = 'SSL certificate problem: unable to get local issuer certificate';
    expect(hostStatus(cluster, 'cp3', told(0, own))).toEqual({ ready: { ready: false, error: own, foreign: true } });
    const expired = 'SSL certificate problem: certificate has expired';
    expect(hostStatus(cluster, 'cp3', told(0, expired))).toEqual({ ready: { ready: false, error: expired } });
  });

  it('hold nothing that was not asked', () => {
    expect(hostStatus(cluster, 'cp3', new Map())).toEqual({});
  });
});

describe('the view of a cluster', () => {
  const ready = { ready: true, status: 200 };

  it('calls a server as the inventory does, whatever a balancer calls it', () => {
    const backends = [
      { name: 'master-a', address: '10.0.0.11', port: 6443, up: true },
      { name: 'cp2', address: '10.0.0.12', port: 6443, up: false },
      { name: 'x', address: 'fd00:0:0::13', port: 6443, up: true },
      { name: 'cp1', address: '10.0.0.99', port: 6443, up: true },
    ];
    const { nodes } = clusterView(cluster, new Map([['w1', status(loaded(...backends))]]), new Map());
    expect(nodes).toEqual([
      { name: 'cp1', loaded: 'unknown' },
      {
        name: 'w1',
        loaded: new Set(['cp1', 'cp2', 'cp3', 'cp1@10.0.0.99']),
        up: new Set(['cp1', 'cp3', 'cp1@10.0.0.99']),
      },
    ]);
  });

  it('counts the own server of a control plane once if its balancer also lists 127.0.0.1', () => {
    const backends = ['127.0.0.1', '10.0.0.11'].map((address) => ({ name: address, address, port: 6443 }));
    const answers = new Map([['cp1', status({ ...loaded(...backends), ready })]]);
    expect(clusterView(cluster, answers, new Map()).nodes[0]).toEqual({ name: 'cp1', loaded: new Set(['cp1']) });
    expect(serversToAsk(cluster, answers).map(({ name }) => name)).toEqual(['cp2', 'cp3']);
  });

  it('reports no server states if a balancer did not answer', () => {
    const { nodes } = clusterView(cluster, new Map([['w1', status(loaded({ name: 'cp1' }))]]), new Map());
    expect(nodes[1]).toEqual({ name: 'w1', loaded: new Set(['cp1']) });
  });

  it('counts a server as healthy if it answers 200, and asks other hosts if its own host is silent', () => {
    const answers = new Map([
      ['cp1', status({ ready })],
      ['cp2', status({ ready: { ready: false, status: 403 } })],
      ['cp3', lost],
      ['w1', status(loaded({ name: 'old', address: '10.0.0.8', port: 6443, up: true }))],
    ]);
    const silent = serversToAsk(cluster, answers);
    expect(silent).toEqual([
      { name: 'cp3', address: 'fd00::13', port: 6443 },
      { name: 'old', address: '10.0.0.8', port: 6443 },
    ]);
    const view = clusterView(cluster, answers, new Map(silent.map(({ name }) => [name, ready])));
    expect(view.healthy).toEqual(new Set(['cp3', 'old', 'cp1']));
    expect(view.ready.get('cp2')).toEqual({ ready: false, status: 403 });
  });

  it('counts no API server of another cluster, and asks none of its etcd members', () => {
    const member = (name: string) => ({ id: name, name, learner: false, healthy: true, addresses: [] });
    const own = (name: string, ca: string): HostStatus => ({
      ready,
      ca: [ca],
      etcd: { kind: 'members', members: [member(name)] },
    });
    const answers = new Map([
      ['cp1', status(own('n1', 'new'))],
      ['cp2', status(own('n2', 'old'))],
      ['cp3', status(own('n3', 'old'))],
    ]);
    const view = clusterView(cluster, answers, new Map());
    expect(view.healthy).toEqual(new Set(['cp2', 'cp3']));
    expect(view.ready.get('cp1')).toMatchObject({ ready: false, foreign: true });
    expect(view.etcd).toMatchObject({ members: [{ name: 'n2' }] });
  });

  it('reads the members of etcd from the first control plane that answers', () => {
    const members = [{ id: 'a1', name: 'n1', learner: false, healthy: true, addresses: ['10.0.0.11'] }];
    const unknown = status({ etcd: { kind: 'unknown', reason: 'no etcd container runs here' } });
    const told = status({ etcd: { kind: 'members', members } });
    expect(
      clusterView(
        cluster,
        new Map([
          ['cp1', unknown],
          ['cp3', told],
        ]),
        new Map(),
      ).etcd,
    ).toMatchObject({
      kind: 'members',
      members: [{ name: 'cp1' }],
    });
    expect(
      clusterView(
        cluster,
        new Map([
          ['cp1', unknown],
          ['cp2', lost],
        ]),
        new Map(),
      ).etcd,
    ).toEqual({
      kind: 'unknown',
      reason: 'cp1: no etcd container runs here; cp2: no route; cp3: not asked',
    });
  });

  it('is one list for all nodes where they share an address by kube-vip', () => {
    const shared: Cluster = { ...cluster, balancers: new Map(), vip: '10.0.0.9' };
    const answers = new Map([
      ['cp1', status({ vip: { running: true, holds: true } })],
      ['cp2', status({ vip: { running: false, holds: false } })],
      ['cp3', lost],
    ]);
    expect(clusterView(shared, answers, new Map()).nodes).toEqual([{ name: '10.0.0.9', loaded: new Set(['cp1']) }]);
    expect(clusterView(shared, new Map([['cp3', lost]]), new Map()).nodes).toEqual([
      { name: '10.0.0.9', loaded: 'unknown' },
    ]);
  });
});
