import { describe, expect, it } from 'vitest';
import { networkConflicts } from '../../../src/cluster/network/conflicts.ts';
import { NetworkCluster, type PluginChart, pluginSource } from '../../../src/cluster/network/source.ts';
import { dueWork, hostProblem, type PluginSpec } from '../../../src/cluster/network/steps/pod_network/plugin.ts';
import type { RunningPlugin } from '../../../src/cluster/network/steps/pod_network/running.ts';
import { nodeNetwork } from '../../../src/cluster/network/host/node-network.ts';
import { untestedPlugins } from '../../../src/cluster/network/versions.ts';
import { addonFiles } from '../../../src/cluster/offline/addons.ts';

const cluster = (plugin: string, more: object = {}): NetworkCluster =>
  NetworkCluster.parse({
    network_plugin: plugin,
    control_planes: [],
    workers: ['w1', 'w2'],
    endpoint: '127.0.0.1:16443',
    inventory_dir: '/inventory',
    pod_subnet: '10.244.0.0/16',
    service_subnet: '10.96.0.0/12',
    ...more,
  });

function chart(plugin: string, more: object = {}, running?: string): PluginChart {
  const source = pluginSource(cluster(plugin, more), running);
  if (source.kind !== 'chart') throw new Error(`${plugin} is no chart`);
  return source;
}

const dual = { pod_subnet: 'fd00:10:244::/56,10.244.0.0/16' };
const values = (given: object) => ({ network_plugin_values: given });

describe('the values of a plugin', () => {
  it.each<readonly [string, object, object]>([
    ['cilium', {}, { ipam: { mode: 'kubernetes' }, kubeProxyReplacement: false, ipv6: { enabled: false } }],
    [
      'cilium',
      { kube_proxy: false },
      { kubeProxyReplacement: true, k8sServiceHost: '127.0.0.1', k8sServicePort: '16443' },
    ],
    ['cilium', dual, { ipv4: { enabled: true }, ipv6: { enabled: true } }],
    ['cilium', values({ operator: { replicas: 3 } }), { operator: { replicas: 3, rollOutPods: true } }],
    [
      'cilium',
      values({ ipam: { mode: 'cluster-pool' } }),
      { ipam: { operator: { clusterPoolIPv4PodCIDRList: ['10.244.0.0/16'] } } },
    ],
    [
      'calico',
      dual,
      { installation: { calicoNetwork: { ipPools: [{ cidr: '10.244.0.0/16' }, { cidr: 'fd00:10:244::/56' }] } } },
    ],
    [
      'calico',
      { kube_proxy: false, endpoint: 'api:6443', vip_name: 'api', vip_address: '192.0.2.9' },
      { installation: { calicoNetwork: { linuxDataplane: 'BPF' } }, kubernetesServiceEndpoint: { host: '192.0.2.9' } },
    ],
    ['flannel', dual, { podCidr: '10.244.0.0/16', podCidrv6: 'fd00:10:244::/56' }],
  ])('%s follow from %j', (plugin, settings, expected) => {
    expect(chart(plugin, settings).values).toMatchObject(expected);
    expect(networkConflicts(cluster(plugin, settings))).toEqual([]);
  });

  it.each<readonly [string, object, string]>([
    ['flannel', { kubeadm_skip_phases: ['addon/kube-proxy'] }, 'flannel needs kube-proxy'],
    ['flannel', { pod_subnet: '' }, 'flannel needs a range'],
    ['flannel', values({ podCidr: '10.1.0.0/16' }), 'differs from "pod_subnet"'],
    ['calico', { kube_proxy: false }, 'Calico would reach the API at 127.0.0.1'],
    ['calico', { pod_subnet: '' }, 'Calico needs a range'],
    ['cilium', { kube_proxy: false, ...values({ kubeProxyReplacement: false }) }, 'no Service would work'],
    ['cilium', { kube_proxy: false, ...values({ k8sServiceHost: '' }) }, 'needs the address of the API'],
    ['cilium', { pod_subnet: '' }, 'Cilium needs a range'],
    ['cilium', values({ ipv6: { enabled: true } }), 'no range of that family'],
    ['cillium', {}, 'found "cillium"'],
    ['bridge', values({ mtu: 1400 }), '"network_plugin_values" has no effect'],
    ['oci://example.org/charts/antrea', {}, 'has no version'],
  ])('%s with %j is refused', (plugin, settings, message) => {
    expect(networkConflicts(cluster(plugin, settings))).toMatchObject([{ message: expect.stringContaining(message) }]);
  });
});

describe('the source of a plugin', () => {
  it('keeps the running version unless the inventory names one', () => {
    expect(chart('cilium', {}, '1.19.2').version).toBe('1.19.2');
    expect(chart('calico', { network_plugin_version: '3.31.4' }, 'v3.30.0')).toMatchObject({
      version: 'v3.31.4',
      crdChart: undefined,
    });
  });

  it("may be a chart or a manifest of the operator's own", () => {
    expect(chart('charts/my-net-1.2.0.tgz')).toMatchObject({
      release: 'my-net',
      location: '/inventory/charts/my-net-1.2.0.tgz',
    });
    expect(chart('oci://example.org/charts/antrea')).toMatchObject({
      name: 'antrea',
      repository: 'oci://example.org/charts',
    });
    expect(addonFiles(cluster('https://example.org/net.yaml'), 'amd64')).toEqual([
      { source: 'https://example.org/net.yaml' },
    ]);
  });
});

it.each([
  ['cilium', '1.20.1', 'v1.36.3', false],
  ['cilium', '1.20.1', 'v1.37.0', true],
  ['cilium', '1.19.0', 'v1.37.0', true],
  ['cilium', '1.21.0', 'v1.37.0', false],
  ['tigera-operator', 'v3.32.1', 'v1.33.4', true],
])('an upgrade with %s %s to %s warns that this is not tested: %s', (name, version, to, warns) => {
  expect(untestedPlugins([{ chart: name, version }], to)).toHaveLength(Number(warns));
});

describe('a running cluster', () => {
  const cilium = chart('cilium');
  const release = { chart: 'cilium', version: cilium.version, status: 'deployed', values: cilium.values };
  const record = { origin: '', values: cilium.values };
  const spec = (more: Partial<PluginSpec> = {}): PluginSpec => ({
    name: 'cilium',
    source: cilium,
    origin: '',
    objects: undefined,
    podSubnet: '10.244.0.0/16',
    hosts: [],
    installed: { release, record },
    work: [],
    ...more,
  });
  const running = (more: Partial<RunningPlugin> = {}): RunningPlugin => ({
    nodes: [],
    podSubnet: '10.244.0.0/16',
    hasBridge: false,
    hasKubeProxy: true,
    installers: ['kube-system/cilium'],
    workloads: [{ id: 'kube-system/cilium', release: 'cilium' }],
    ...more,
  });
  const manifest = (name: string): PluginSpec =>
    spec({
      source: { kind: 'manifest', location: '/net.yaml' },
      origin: 'sha256:new',
      work: [{ reason: 'it has changed' }],
      objects: [{ kind: 'DaemonSet', metadata: { name, namespace: 'kube-system' } }],
    });
  const refusal = (part: string) => ({ kind: 'refused', message: expect.stringContaining(part) });

  it('has nothing due if it has the chart and its values', () => {
    expect(dueWork(spec(), running())).toEqual([]);
  });

  it('gets no second plugin, from a chart or from a manifest', () => {
    expect(dueWork(spec({ installed: { record } }), running())).toMatchObject(refusal('another plugin'));
    expect(dueWork(manifest('calico-node'), running())).toMatchObject(refusal('another plugin'));
    expect(dueWork(manifest('cilium'), running())).toMatchObject([{ reason: expect.stringContaining('has changed') }]);
    expect(hostProblem(spec(), running({ hasBridge: true }))).toMatchObject(refusal('"bridge"'));
  });

  it('does not skip a minor version of Cilium', () => {
    expect(dueWork(spec({ installed: { release: { ...release, version: '1.18.0' } } }), running())).toMatchObject(
      refusal('one minor version'),
    );
  });

  it('takes no host whose leftover plugin containerd would prefer', () => {
    const host = {
      node_name: 'w1',
      joined: false,
      node_ips: '',
      addresses: [],
      networks: [],
      cni_files: ['00-old.conf'],
    };
    expect(hostProblem(spec({ hosts: [nodeNetwork.parse(host)] }), undefined)).toMatchObject(refusal('00-old.conf'));
  });
});
