import { describe, expect, it } from 'vitest';
import { readExtraVars } from '../../../src/cli/input/extra-vars.ts';
import { readCluster } from '../../../src/project/inventory/cluster/read-cluster.ts';
import { load } from '../project/inventory/fixture.ts';
import { modelOf, nothingAround } from './described.ts';

const hosts = `
control_plane:
  hosts:
    CP1: {ansible_host: 192.0.2.11}
    cp2: {ansible_host: 192.0.2.12, node_address: 10.0.0.12, node_name: second}
workers:
  hosts: {w1: , w2: }
`;
const withSettings = (settings: string, more = '') => modelOf(`${hosts}${more}all:\n  vars: {${settings}}\n`);
const balancers = 'balancers:\n  hosts: {lb1: {ansible_host: "fd00::31"}, lb2: }\n';

describe('The topology', () => {
  it('has a balancer on every node by default, which lists every control plane', async () => {
    const { cluster, node } = await withSettings('', 'others:\n  hosts: {bastion: }\n');
    expect(cluster).toMatchObject({
      cluster_name: 'hosts',
      snapshots: expect.stringMatching(/^~\/.local\/share\/hlb\/backups\/hosts-\w{8}$/),
      backup_folders: [cluster.snapshots, `${cluster.inventory_dir}/snapshots/hosts`],
      endpoint: '127.0.0.1:16443',
      api_servers: [
        { name: 'CP1', address: '192.0.2.11', port: 6443 },
        { name: 'cp2', address: '10.0.0.12', port: 6443 },
      ],
      control_planes: [{ node_name: 'cp1' }, { node_name: 'second' }],
      balancer_hosts: ['CP1', 'cp2', 'w1', 'w2'],
    });
    expect(node('cp2')).toMatchObject({ api_server: { name: 'cp2' }, other_api_servers: [{ name: 'CP1' }] });
    expect(node('w1')).toMatchObject({ node_address: 'w1', is_node: true, is_control_plane: false, api_server: null });
    expect(node('bastion')).toMatchObject({ is_node: false, runs_balancer: false });
  });

  it.each([
    ['lb_placement: service, lb_port: 17443', '127.0.0.1:17443', ['CP1', 'cp2', 'w1', 'w2']],
    ['lb_placement: external, control_plane_endpoint: "api.example.org:443"', 'api.example.org:443', ['lb1', 'lb2']],
    ['lb_placement: kube_vip, vip_address: 192.0.2.10', '192.0.2.10:6443', []],
    ['lb_placement: kube_vip, vip_address: 192.0.2.10, vip_name: api', 'api:6443', []],
  ])('follows %s', async (settings, endpoint, balancer_hosts) => {
    expect((await withSettings(settings, balancers)).cluster).toMatchObject({ endpoint, balancer_hosts });
  });

  it('has the endpoint of the only external balancer', async () => {
    const { cluster } = await withSettings('lb_placement: external', balancers.replace(', lb2: ', ''));
    expect(cluster.endpoint).toBe('[fd00::31]:16443');
  });

  it.each([
    ['kubernetes_version: 1.34.3-1.1', { kubernetes_version: 'v1.34.3' }],
    ['kubernetes_version: v1.35.0-rc.1', { kubernetes_version: 'v1.35.0-rc.1' }],
    ['pod_subnet: "10.244.0.0/16, fd00:10::/56"', { pod_subnet: '10.244.0.0/16,fd00:10::/56' }],
    ['timeout_factor: 1.5', { timeout_factor: 2 }],
  ])('understands %s', async (settings, expected) => {
    expect((await withSettings(settings, '')).cluster).toMatchObject(expected);
  });

  it('adds up "allow" and merges mappings from several inventory files', async () => {
    const file = (code: string, label: string): string =>
      `control_plane: {vars: {allow: [${code}]}, hosts: {cp1: {node_labels: {${label}: a}}}}`;
    const files = { 'a.yml': file('api/downtime', 'one'), 'b.yml': file('drift/settings', 'two') };
    const { inventory } = await load(files, { sources: Object.keys(files) });
    expect(readCluster(inventory, nothingAround).node('cp1', nothingAround).model).toMatchObject({
      allow: ['api/downtime', 'drift/settings'],
      node_labels: { one: 'a', two: 'a' },
    });
  });

  it('lets a balancer listen on the loopback address, unless it serves other hosts', async () => {
    const own = await withSettings('lb_placement: service', balancers);
    expect(own.node('w1').balancer_address).toBe('127.0.0.1');
    const { node } = await withSettings('lb_placement: external, control_plane_endpoint: "api:443"', balancers);
    expect([node('lb1').balancer_address, node('lb2').balancer_address]).toEqual(['::', '0.0.0.0']);
  });

  it('skips the hosts that may be unreachable in patterns and among the balancers', async () => {
    const { cluster, node } = await withSettings('allow: ["host/unreachable=w2, w1"]', balancers);
    expect(cluster.balancer_hosts).toEqual(['CP1', 'cp2']);
    expect(cluster.patterns).toEqual({
      nodes: 'control_plane:workers:!w1:!w2',
      nodes_not_skipped: 'control_plane:workers:!w2:!w1',
      workers_not_skipped: 'workers:!w2:!w1',
      nodes_and_balancers: 'control_plane:workers:balancers:!w1:!w2',
    });
    expect(node('w1')).toMatchObject({ skipped: true, runs_balancer: true });
  });

  it('takes IPv6 ranges and forwarding from the address of a control plane', async () => {
    const { cluster, node } = await modelOf('control_plane: {hosts: {cp1: {ansible_host: "fd00::11"}}}');
    expect(cluster).toMatchObject({ ipv6: true, pod_subnet: 'fd00:10:244::/56', service_subnet: 'fd00:10:96::/112' });
    expect(cluster.patterns).toMatchObject({ nodes: 'control_plane', workers_not_skipped: '!all' });
    expect(node('cp1').node_sysctls).toMatchObject({ 'net.ipv6.conf.all.forwarding': '1' });
  });

  it('finds the own entry of a control plane in lb_servers by its address', async () => {
    const { node } = await withSettings('lb_servers: [{name: a, address: 10.0.0.12}, {name: b, address: 10.0.0.13}]');
    expect(node('cp2')).toMatchObject({ api_server: { name: 'a', port: 6443 }, other_api_servers: [{ name: 'b' }] });
  });
});

describe('A mapping of settings', () => {
  const text = `all:
  vars:
    kubelet_config: {maxPods: 150, podPidsLimit: 100, evictionHard: {a: 1, b: 2}}
    kubeadm_config: {apiServer: {extraArgs: {v: 2, profiling: false}}, newField: {x: 1}}
control_plane:
  hosts: {cp1: }
  vars:
    kubeadm_config: {apiServer: {extraArgs: {v: null, tls-sni-cert-key: [a, b]}}}
workers:
  hosts:
    w1:
      kubelet_config: {podPidsLimit: null, evictionHard: {b: "{{ 1 + 2 }}"}}
      kubelet_flags: [{name: v, value: 4}]
`;

  it('merges over all its definitions, where null removes a key', async () => {
    const { cluster, node } = await modelOf(text);
    expect(node('w1').kubelet_config).toEqual({ maxPods: 150, evictionHard: { a: 1, b: 3 } });
    expect(cluster.common_kubelet_config).toEqual({ maxPods: 150 });
  });

  it('merges over the files of one folder, and over several -e', async () => {
    const { inventory } = await load({
      'hosts.yml': 'control_plane: {hosts: {cp1: {ansible_host: 192.0.2.11}}}',
      'group_vars/all/a.yml': 'kube_proxy_config: {a: 1, b: 1}',
      'group_vars/all/b.yml': 'kube_proxy_config: {b: 2}',
    });
    const given = ['{kube_proxy_config: {c: 3}}', '{kube_proxy_config: {d: 4}}'];
    const extra = readExtraVars(given, () => undefined).variables;
    const { model } = readCluster(inventory, { ...nothingAround, extra });
    expect(model.kube_proxy_config).toEqual({ a: 1, b: 2, c: 3, d: 4 });
  });

  it("gets its flags in kubeadm's form, and keeps fields that hlb does not know", async () => {
    const { cluster, node } = await modelOf(text);
    const extraArgs = [
      { name: 'profiling', value: 'false' },
      { name: 'tls-sni-cert-key', value: 'a' },
      { name: 'tls-sni-cert-key', value: 'b' },
    ];
    expect(cluster.kubeadm_config).toEqual({ apiServer: { extraArgs }, newField: { x: 1 } });
    expect(node('w1').kubelet_flags).toEqual([{ name: 'v', value: '4' }]);
  });

  it('keeps the place of the definition that won for each field', async () => {
    const { cluster, node } = await modelOf(text);
    expect(cluster.places['kubeadm_config.newField']).toMatch(/hosts\.yml:4:72$/);
    expect(node('w1').places['kubelet_config.evictionHard.a']).toMatch(/hosts\.yml:3:70$/);
    expect(node('w1').places['kubelet_config.evictionHard.b']).toMatch(/hosts\.yml:12:59$/);
  });
});
