import { describe, expect, it } from 'vitest';
import { blockingFaults } from '../../../../src/cluster/operations/gate.ts';
import {
  answered,
  type ClusterObjects,
  type ClusterServices,
  unanswered,
} from '../../../../src/cluster/model/snapshot.ts';
import { blockingRule } from '../../../../src/cluster/network/host/forwarding.ts';
import { type Case, down, found, having, judged, starting } from './judged.ts';
import { components, fresh, nodes } from './states.ts';

const kubelet = {
  installed: '/usr/bin/kubelet',
  programs: ['/usr/bin/kubelet'],
  lost_flags: [],
  node_ips: '192.0.2.11',
  has_own_node_ips: false,
  name: 'w1',
  boot_id: 'first',
};
const worker = (process: object, health: object = {}): Case => ({
  states: { w1: having({ kubelet: { ...kubelet, ...process }, addresses: ['192.0.2.11'], ...health }) },
});
const damaged = (path: string) => having({ damaged_files: { [path]: 'has no certificate' } });
const pki = '/etc/kubernetes/pki';

const now = 1_000_000;
const proxy = { app: 'kube-proxy', name: 'proxy-1', node: 'w1', ready: true, since: 0, problem: 'Running' };
const serving = (changes: Partial<ClusterServices>): NonNullable<Case['api']> => ({
  leaders: answered({ now, leases: [] }),
  services: answered({
    unavailable: [],
    pods: [proxy],
    newest: { name: 'shop.default', created_at: now - 100_000 },
    stale_dns: [],
    without_network: [],
    ...changes,
  }),
});
const unusable = (purpose: ClusterObjects['problems'][number]['purpose'], name: string): Case => ({
  api: { objects: answered({ problems: [{ purpose, text: `${name} is missing`, objects: [name] }], is_empty: false }) },
});
const noJoin = unusable('join', 'configmap/cluster-info');
const metrics = { api: serving({ unavailable: [{ name: 'v1.metrics', namespace: 'ops', message: 'no endpoints' }] }) };

describe('health is shown', () => {
  it('on a sound cluster with all answers', async () => {
    const one = worker({}, { reaches_service: true, proxy_changed_at: now - 100_000 });
    const api = { ...serving({}), nodes: nodes({ w1: { boot_id: 'first', addresses: ['192.0.2.11'] } }) };
    expect(await found({ ...one, api, project: { cas: ['old', 'aa'] } })).toEqual([]);
  });

  it.each<readonly [string, Case, string]>([
    [
      'an empty etcd',
      { api: { objects: answered({ problems: [], is_empty: true }) }, project: { backup: 'a.db' } },
      'cp1 etcd-restore.yml: etcd has lost the data',
    ],
    [
      'another cluster than that of the project',
      { project: { cas: ['bb'] } },
      'cp1 -: this is not the cluster of the project.* aa.* bb',
    ],
    ['a worker of another cluster', { states: { w1: { ca: ['bb'] } } }, 'w1 -: its \\S+ca.crt is not the CA'],
    [
      'a worker with a new address',
      worker({ node_ips: '192.0.2.99' }),
      'w1 repair-nodes.yml: .*192.0.2.99.* has 192.0.2.11',
    ],
    [
      'an address in a file of the operator',
      worker({ node_ips: '192.0.2.99', has_own_node_ips: true }),
      'w1 -: .*Correct --node-ip',
    ],
    [
      'an address that the inventory lacks too',
      worker({}, { addresses: ['192.0.2.98'] }),
      'w1 -: .*192.0.2.11.*192.0.2.98.*"node_ips"',
    ],
    [
      'a control plane with a new address',
      { states: { cp1: { ...down, ...having({ kubelet: { ...kubelet, name: 'cp1' }, addresses: ['192.0.2.1'] }) } } },
      'cp1 -: .*give the host that address back',
    ],
    [
      'a Node with an old address',
      { ...worker({}), api: { nodes: nodes({ w1: { addresses: ['192.0.2.99'] } }) } },
      'w1 repair-nodes.yml: its Node has the address 192.0.2.99',
    ],
    ['a renamed host', worker({ name: 'web' }), 'w1 repair-nodes.yml: .*"web".*"w1"'],
    ['lost flags', worker({ lost_flags: ['node-ip'] }), 'w1 repair-nodes.yml: .*--node-ip'],
    ['a lost drop-in', worker({ lost_flags: ['kubeconfig'] }), 'w1 -: .*10-kubeadm.conf'],
    ['another copy of kubelet', worker({ programs: ['/opt/kubelet'] }), 'w1 -: its kubelet is /opt/kubelet'],
    [
      'a Node that another boot reports',
      { ...worker({}), api: { nodes: nodes({ w1: { boot_id: 'second' } }) } },
      'w1 repair-nodes.yml: .*boot ID second',
    ],
    [
      'disk pressure',
      { api: { nodes: nodes({ w1: { pressures: ['DiskPressure (full)'] } }) } },
      'w1 -: its Node reports DiskPressure',
    ],
    [
      'a kubelet that keeps exiting',
      { states: { w1: { kubelet_healthy: false, ...having({ keeps_exiting: ['kubelet'] }) } } },
      'w1 -: its kubelet exits whenever it starts',
    ],
    [
      'a damaged certificate',
      { states: { cp1: damaged(`${pki}/apiserver.crt`) } },
      'cp1 repair-nodes.yml: \\S+apiserver.crt has no certificate',
    ],
    [
      'a damaged super-admin.conf',
      {
        states: { cp1: { ...damaged('/etc/kubernetes/super-admin.conf'), certificates: unanswered('no kubeconfig') } },
      },
      'cp1 repair-nodes.yml: \\S+super-admin.conf',
    ],
    [
      'a damaged certificate of an external CA',
      { states: { cp1: having({ missing_files: [`${pki}/apiserver.crt`], external_keys: [`${pki}/ca.key`] }) } },
      'cp1 remove-control-plane.yml: it lacks \\S+apiserver.crt',
    ],
    [
      'a running kubelet without its configuration',
      worker({}, { kubelet_config_damaged: true }),
      'w1 repair-nodes.yml: its kubelet cannot start again: /var/lib/kubelet/config.yaml',
    ],
    [
      'a damaged key of a CA',
      { states: { cp1: damaged(`${pki}/ca.key`) } },
      'cp1 remove-control-plane.yml: \\S+ca.key',
    ],
    [
      'the damaged CA of a worker',
      { states: { w1: damaged(`${pki}/ca.crt`) } },
      'w1 repair-nodes.yml: its kubelet cannot start again',
    ],
    [
      'a worker without kubelet.conf',
      {
        states: {
          w1: {
            joined: false,
            kubelet_healthy: false,
            ...having({ has_kubelet_certificate: true, missing_files: ['/etc/kubernetes/kubelet.conf'] }),
          },
        },
      },
      'w1 repair-nodes.yml: .*it lacks \\S+kubelet.conf',
    ],
    [
      'a control plane with a key of its own',
      {
        states: Object.fromEntries(
          ['a', 'a', 'b'].map((key, at) => [`cp${at + 1}`, having({ shared_keys: { 'sa.pub': [key] } })]),
        ),
      },
      'cp3 -: its sa.pub differs',
    ],
    [
      'a host without an answer',
      { states: { w1: having({ unproven: ['openssl is not installed'] }) } },
      'w1 -: openssl',
    ],
    ['an API without an answer', { api: { objects: unanswered('timed out') } }, 'cp1 -: .*cannot be shown: timed out'],
    ['a cluster that no node could join', noJoin, 'cp1 repair-nodes.yml: no node could join: configmap/cluster-info'],
    [
      'a deleted kube-proxy',
      unusable('kube-proxy', 'daemonset/kube-proxy'),
      'cp1 repair-nodes.yml: Services .*daemonset/kube-proxy',
    ],
    [
      'a kube-proxy that crashes',
      { api: serving({ pods: [{ ...proxy, ready: false, since: now, problem: 'CrashLoopBackOff' }] }) },
      'w1 -: its kube-proxy is not ready',
    ],
    [
      'a dead Service "kubernetes"',
      { ...worker({}, { reaches_service: false }), api: serving({}) },
      'w1 -: it cannot connect to the Service',
    ],
    [
      'a kube-proxy that is behind',
      { ...worker({}, { proxy_changed_at: now - 200_000 }), api: serving({}) },
      'w1 -: .*not learned of the Service shop.default',
    ],
    ['a CoreDNS that is behind', { api: serving({ stale_dns: ['coredns-1'] }) }, 'cp1 -: .*out of date: coredns-1'],
    [
      'a node that gives a pod no address',
      {
        api: serving({
          without_network: [{ node: 'w1', namespace: 'shop', name: 'web-1', message: 'no IP addresses' }],
        }),
      },
      'w1 -: it keeps failing to give the pod shop/web-1 a network: no IP addresses',
    ],
    [
      'a firewall that forwards nothing',
      worker({}, { blocking_rule: '-j DROP' }),
      'w1 -: .*"-A FORWARD -j DROP" comes before',
    ],
    ['a containerd without CRI', worker({}, { lacks_cri: true }), 'w1 -: its containerd runs without the CRI plugin'],
    [
      'a kubelet that gives its pods a dead DNS server',
      {
        states: {
          cp1: having({ dns: { server: '10.96.0.10', answers: true } }),
          w1: having({ dns: { server: '10.96.0.53', answers: false } }),
        },
      },
      'w1 -: the DNS server 10.96.0.53 does not resolve .* Other nodes use 10.96.0.10',
    ],
    ['an unavailable APIService', metrics, 'cp1 -: the APIService v1.metrics is unavailable'],
  ])('or fails with %s', async (_, one, line) => {
    expect(await found(one)).toEqual([starting(`broken ${line}`)]);
  });

  it('while a rotation has a CA that the project does not know yet', async () => {
    const { findings } = await judged({ states: { cp1: { rotates_ca: true } }, project: { cas: ['old'] } });
    expect(findings.map(({ code }) => code)).not.toContain('api/other-cluster');
  });

  it('while a pod of kube-proxy is replaced, and without an add-on that the inventory has turned off', async () => {
    const pods = [{ ...proxy, ready: false, since: now - 5000, problem: 'ContainerCreating' }];
    expect(await found({ api: serving({ pods }) })).toEqual([]);
    expect(
      await found({
        ...unusable('coredns', 'deployment/coredns'),
        vars: { kubeadm_config: { dns: { disabled: true } } },
      }),
    ).toEqual([]);
  });
});

describe('no finding hides a fault:', () => {
  it('not a warning about the same host', async () => {
    const api = { nodes: nodes({ w1: { pressures: ['MemoryPressure (full)'] } }) };
    expect(await found({ states: { w1: { rotates_ca: true } }, api })).toEqual([
      starting('warning w1'),
      starting('broken w1'),
    ]);
  });

  it('not one with which the cluster still works', async () => {
    const api = { ...noJoin.api, ...serving({ stale_dns: ['coredns-1'] }) };
    const { findings } = await judged({ ...worker({ lost_flags: ['node-ip'] }), api });
    expect(findings.map(({ code }) => code)).toEqual(['kubelet/cannot-restart', 'api/no-join', 'pods/no-dns']);
  });
});

it('a rule that forwards nothing counts only before the rules of the pod network', () => {
  const reject = '-A FORWARD -j REJECT --reject-with icmp-host-prohibited';
  const pods = '-A FORWARD -s 10.244.0.0/16 -m comment --comment hlb-pod-network -j ACCEPT';
  expect(blockingRule(`${reject}\n${pods}\n`)).toBe('-j REJECT --reject-with icmp-host-prohibited');
  expect(blockingRule(`-P FORWARD DROP\n${pods}\n${reject}\n`)).toBeUndefined();
  expect(blockingRule(`-A FORWARD -i docker0 -j DROP\n${pods}\n`)).toBeUndefined();
});

describe('advice', () => {
  it('for a CoreDNS that crashes is its log', async () => {
    const pods = [proxy, { ...proxy, app: 'kube-dns', name: 'coredns-1', ready: false, problem: 'CrashLoopBackOff' }];
    const states = { w1: having({ dns: { server: '10.96.0.10', answers: false } }) };
    const { findings } = await judged({ states, api: serving({ pods }) });
    expect(findings).toMatchObject([{ command: 'kubectl --namespace=kube-system logs coredns-1' }]);
  });

  it('for a rejected host key is not to remove the machine', async () => {
    const state = { unreachable: true, msg: 'its key has changed', rejected: 'Remove the old key' };
    expect(await found({ states: { w1: state } })).toEqual([
      starting('broken w1 -: .*The machine answers. Remove the old key'),
    ]);
  });

  it.each([
    ['the only control plane', { inventory: 'control_plane: {hosts: {cp1: {ansible_host: 192.0.2.1}}}' }, {}],
    ['a control plane while no API server is ready', {}, { cp2: down, cp3: down }],
  ])('for a lost manifest of etcd on %s is to write it again', async (_, cluster, others) => {
    const cp1 = { ...down, components: components({ name: 'etcd', manifest: 'absent' }) };
    expect((await judged({ ...cluster, states: { cp1, ...others } })).repairs).toEqual({ cp1: ['etcd'] });
  });

  it('for a lost key does not restart a kubelet without its configuration', async () => {
    const cp1 = having({ kubelet_config_damaged: true, missing_files: [`${pki}/apiserver.key`] });
    expect((await judged({ states: { cp1 } })).repairs).toEqual({ cp1: ['kubelet_config', 'credentials'] });
  });

  it('for the only API server has the allowance without which it is refused', async () => {
    const inventory = 'control_plane: {hosts: {cp1: {ansible_host: 192.0.2.1}}}';
    const { findings } = await judged({ inventory, states: { cp1: { ...down, ...having({}) } } });
    expect(findings).toMatchObject([{ playbook: 'restart-control-plane.yml', allow: 'api/downtime' }]);
  });
});

it.each<readonly [string, Case, readonly string[]]>([
  ['api/no-join', noJoin, ['add-worker.yml']],
  ['pods/api-service', metrics, ['upgrade.yml']],
  ['kubelet/cannot-restart', worker({ lost_flags: ['node-ip'] }), ['upgrade.yml', 'reboot-nodes.yml']],
  ['kubelet/cannot-upgrade', worker({}, { instance_config_damaged: true }), ['upgrade.yml']],
  ['node/not-joined', { states: { w1: fresh('w1') } }, []],
])('%s blocks only what depends on it', async (_, one, blocked) => {
  const { findings } = await judged(one);
  const operations = [
    { name: 'add-worker.yml', joins: 'workers' },
    { name: 'upgrade.yml', stops: 'node' },
    { name: 'reboot-nodes.yml', stops: 'node' },
    { name: 'remove-control-plane.yml', removes: 'control_plane' },
  ].filter(
    (declared) =>
      blockingFaults({ operation: { despite: [], repairs: [], ...declared }, hosts: new Set(['cp3']) }, findings)
        .length > 0,
  );
  expect(operations.map(({ name }) => name)).toEqual(blocked);
});

it('a balancer that has lost a file is a fault, which update-backends.yml repairs', async () => {
  const states = { w1: having({ balancer_files: ['/etc/kubernetes/haproxy/haproxy.cfg'] }) };
  expect(await found({ states })).toEqual([starting('broken w1 update-backends.yml: its balancer cannot start again')]);
  expect(await found({ states, vars: { lb_port: 17_443 } })).not.toContainEqual(starting('broken'));
});

it('a pod of CoreDNS that crashes is a fault although DNS answers', async () => {
  const pod = { ...proxy, app: 'kube-dns', name: 'coredns-2', ready: false };
  const foundWith = (problem: string) => found({ api: serving({ pods: [{ ...pod, problem }] }) });
  expect(await foundWith('CrashLoopBackOff')).toEqual([
    starting('broken cp1 -: the pod coredns-2 of CoreDNS does not'),
  ]);
  expect(await foundWith('ContainerCreating')).toEqual([]);
});
