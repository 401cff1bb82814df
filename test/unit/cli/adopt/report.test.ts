import { describe, expect, it } from 'vitest';
import type { Health } from '../../../../src/cli/adopt/health.ts';
import { clusterReport } from '../../../../src/cli/adopt/report.ts';
import { reportPage } from '../../../../src/cli/adopt/report-text.ts';
import type { FoundCluster } from '../../../../src/cluster/adoption/found.ts';
import { answered } from '../../../../src/cluster/model/snapshot.ts';
import {
  addressOfName,
  clusterOf,
  fileOf,
  kubeVip,
  nodeOf,
  type Shape,
  threeAndOne,
} from '../../cluster/adoption/found.ts';

const now = Date.parse('2026-01-01') / 1000;

function healthWith(sick = '', more: Partial<Health> = {}): Health {
  const members = ['cp1', 'cp2', 'cp3'].map((name) => ({
    id: name,
    name,
    addresses: [addressOfName(name)],
    learner: false,
    healthy: name !== sick,
    problem: name === sick ? 'Active Alarm(s): NOSPACE' : '',
  }));
  const etcd = answered({ members, voting: 3, healthy: sick === '' ? 3 : 2 });
  return {
    etcd,
    etcdBytes: 2 ** 20,
    certificates: new Map(),
    down: new Map(),
    answering: new Map(),
    next: 'v1.34.9',
    obstacles: [],
    releases: [],
    ...more,
  };
}

const linesOf = (title: string, found: FoundCluster, health = healthWith()) =>
  clusterReport(found, health, undefined, now)
    .filter((section) => section.title.startsWith(title))
    .flatMap(({ items }) => items.map(({ tone, text }) => `${tone} ${text}`));

describe('The report says what the failure of a control plane does', () => {
  const fine = (name: string): string => `good ${name}: the other nodes keep the API, and etcd keeps 2 of 3 members`;
  const local = (...hosts: readonly string[]): Shape => ({
    endpoint: '127.0.0.1:16443',
    backends: hosts.map((host) => `${addressOfName(host)}:6443`),
  });

  it.each<[string, Shape]>([
    ['a name of it', { endpoint: 'api:6443', resolved: { api: ['192.0.2.11'] } }],
    ['a balancer on it', { endpoint: '192.0.2.11:8443' }],
    ['balancers that list only it', local('cp1')],
  ])('if the endpoint is %s', (_, shape) => {
    expect(linesOf('If', threeAndOne(shape))).toEqual([
      'bad cp1: all 4 nodes reach the API only through cp1',
      fine('cp2'),
      fine('cp3'),
    ]);
  });

  it.each<[string, Shape]>([
    ['balancers on the nodes', local('cp1', 'cp2', 'cp3')],
    ['kube-vip', { endpoint: '192.0.2.100:6443', manifests: { 'kube-vip.yaml': kubeVip('192.0.2.100') } }],
    ['keepalived', { endpoint: '192.0.2.100:8443', sharedAddresses: ['192.0.2.100'] }],
    ['a name with several addresses', { endpoint: 'api:6443', resolved: { api: ['192.0.2.11', '192.0.2.12'] } }],
  ])('and finds no risk with %s', (_, shape) => {
    expect(linesOf('If', threeAndOne(shape))).toEqual(['cp1', 'cp2', 'cp3'].map(fine));
  });

  it('and promises nothing about a balancer that it cannot see', () => {
    expect(linesOf('If', threeAndOne({ endpoint: '198.51.100.1:443' }))[0]).toMatch(
      /^notice .*only if their endpoint forwards to cp2, cp3/,
    );
  });

  it('behind a balancer on other machines, by the servers that answer through it', () => {
    const found = threeAndOne({ endpoint: '198.51.100.1:443' });
    const through = (...servers: readonly string[]) =>
      linesOf('If', found, healthWith('', { answering: new Map([['198.51.100.1:443', servers]]) }))[0];
    expect(through('cp1')).toBe('bad cp1: all 4 nodes reach the API only through cp1');
    expect(through('cp1', 'cp2')).toBe(fine('cp1'));
  });

  it('to kube-proxy, which may have another endpoint than kubelet', () => {
    const found = { ...threeAndOne(local('cp1', 'cp2', 'cp3')), proxyEndpoint: '192.0.2.11:6443' };
    expect(linesOf('If', found)[0]).toContain('bad cp1: kube-proxy on 3 nodes loses the API');
  });

  it('to an etcd that has lost a member already', () => {
    const found = threeAndOne(local('cp1', 'cp2', 'cp3'));
    expect(linesOf('If', found, healthWith('cp3'))).toEqual([
      expect.stringContaining('bad cp1: etcd keeps 1 of 3 members and has no quorum'),
      expect.stringContaining('bad cp2: '),
      fine('cp3'),
    ]);
    expect(linesOf('etcd', found, healthWith('cp3', { etcdBytes: 1.9 * 2 ** 30 }))).toEqual([
      'bad Healthy members: 2 of 3; none may fail',
      'bad cp3: Active Alarm(s): NOSPACE',
      'bad The database has 1946 MiB, 95% of the 2048 MiB at which etcd refuses writes',
    ]);
  });
});

describe('The report', () => {
  it('lists the releases of Helm', () => {
    const releases = [{ name: 'shop', namespace: 'sales', chart: 'store', version: '1.2.0' }];
    const report = clusterReport(clusterOf([nodeOf('cp1')]), healthWith('', { releases }), undefined, now);
    expect(report.find(({ title }) => title === 'Helm releases')?.items).toMatchObject([
      { details: ['shop: the chart store 1.2.0 in the namespace sales'] },
    ]);
  });

  it('has the ends of certificates and of the version', () => {
    const leaves = [
      { name: 'admin.conf', days: 300, renewable: true },
      { name: 'apiserver', days: 20, renewable: true },
    ];
    const certificates = new Map([['cp1', answered({ leaves, authorities: [{ name: 'ca', days: 3000 }] })]]);
    expect(linesOf('Certificates', clusterOf([nodeOf('cp1')]), healthWith('', { certificates }))).toEqual([
      'bad cp1: the first certificate expires in 20 days, on 2026-01-21 (apiserver)',
      'good cp1: the first CA expires in 3000 days, on 2034-03-20 (ca)',
      'good Kubernetes v1.33 gets fixes until 2026-06-28',
    ]);
  });

  it('lists where control planes differ, without their own addresses and without a secret', () => {
    const edits: Shape['edits'] = [
      ['kube-scheduler.yaml', '    - kube-scheduler\n', '$&    - --v=4\n    - --token=s3cret\n'],
    ];
    expect(linesOf('Differences', clusterOf([nodeOf('cp1'), nodeOf('cp2', { edits }), nodeOf('cp3')]))).toEqual([
      'notice kube-scheduler --v: (not set) on cp1, cp3; 4 on cp2',
      'notice kube-scheduler --token: (not set) on cp1, cp3; HIDDEN on cp2',
    ]);
  });

  it('as a page shows the texts of a host as texts', () => {
    const page = reportPage('prod', '2026-01-01', [
      { title: 'a', items: [{ tone: 'bad', text: '<img>', details: ['<b>'] }] },
    ]);
    expect(page).not.toMatch(/<img>|<b>/);
  });
});

describe('The report on the next upgrade', () => {
  it('names a copy of a manifest that kubelet reads too', () => {
    const manifests = { 'kube-apiserver.yaml.bak': fileOf('cp1', 'kube-apiserver.yaml'), 'notes.txt': 'a' };
    const lines = linesOf('The next', clusterOf([nodeOf('cp1', { manifests }), nodeOf('cp2')]));
    expect(lines.filter((line) => line.startsWith('bad'))).toEqual([
      expect.stringContaining(
        'cp1: kube-apiserver.yaml, kube-apiserver.yaml.bak in /etc/kubernetes/manifests define the same pod',
      ),
    ]);
    expect(lines.join()).not.toContain('would stop it');
  });
});
