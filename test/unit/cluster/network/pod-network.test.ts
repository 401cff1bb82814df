import { describe, expect, it } from 'vitest';
import type { ClusterNode } from '../../../../src/cluster/objects/kube-nodes.ts';
import type { NodeNetwork } from '../../../../src/cluster/network/host/node-network.ts';
import { chosenNodes, type Pod } from '../../../../src/cluster/network/steps/network_proof/pods.ts';
import { probeProblem } from '../../../../src/cluster/network/steps/network_proof/probes.ts';
import {
  decideBridge,
  type NetworkSpec,
  type RunningNetwork,
} from '../../../../src/cluster/network/steps/pod_network/decide.ts';

const host = (name: string, address: string, more: Partial<NodeNetwork> = {}): NodeNetwork => ({
  node_name: name,
  joined: false,
  vip_interface: '',
  node_ips: address,
  addresses: address.split(','),
  networks: ['192.0.2.0/24', '2001:db8::/64'],
  cni_files: [],
  ...more,
});
const node = (name: string, address: string, more: Partial<ClusterNode> = {}): ClusterNode => ({
  name,
  created: '2026-01-01T00:00:00Z',
  ready: true,
  addresses: [address],
  ...more,
});
const spec = (hosts: readonly NodeNetwork[], more: Partial<NetworkSpec> = {}): NetworkSpec => ({
  podSubnet: '10.244.0.0/16',
  kubeProxy: true,
  hosts,
  ...more,
});
const running = (more: Partial<RunningNetwork> = {}): RunningNetwork => ({
  nodes: [node('cp1', '192.0.2.11')],
  podSubnet: '10.244.0.0/16',
  hasBridge: true,
  hasKubeProxy: true,
  installers: [],
  ...more,
});
const cp1 = host('cp1', '192.0.2.11');
const w1 = host('w1', '192.0.2.21');
const bridged = { ...cp1, joined: true, cni_files: ['10-hlb-bridge.conflist'] };
const dual = { podSubnet: '10.244.0.0/16,fd00:10:244::/56' };
const notReady = { hasBridge: false, nodes: [node('cp1', '192.0.2.11', { ready: false })] };

type Row = readonly [string, NetworkSpec, RunningNetwork | undefined];

describe('the choice of a pod network', () => {
  it.each<Row>([
    ['new nodes on one network', spec([cp1, w1]), undefined],
    ['a single node with an address of its own', spec([{ ...cp1, networks: [] }]), undefined],
    ['IPv4 and IPv6', spec([host('a', '192.0.2.1,2001:db8::1'), host('b', '192.0.2.2,2001:db8::2')], dual), undefined],
    ['a cluster whose bootstrap was interrupted', spec([{ ...cp1, joined: true }]), running(notReady)],
    ['a node that was reinstalled at another address', spec([w1]), running({ nodes: [node('w1', '10.1.1.1')] })],
    ['a cluster that was restored to a time before the bridge', spec([bridged]), running({ hasBridge: false })],
  ])('gives the bridge to %s', (_name, given, cluster) => {
    expect(decideBridge(given, cluster).kind).toBe('bridge');
  });

  it.each<Row>([
    ['a ready node outside --limit', spec([w1]), running({ hasBridge: false, hasKubeProxy: false })],
    ['its file', spec([{ ...cp1, joined: true, cni_files: ['10-flannel.conflist'] }]), running(notReady)],
    ['a DaemonSet that has not started', spec([w1]), running({ ...notReady, installers: ['kube-system/cilium'] })],
  ])('keeps another plugin, known by %s', (_name, given, cluster) => {
    expect(decideBridge(given, cluster).kind).toBe('other');
  });

  it.each<Row>([
    ['w2 (198.51.100.7) is on none of those of cp1', spec([cp1, host('w2', '198.51.100.7')]), undefined],
    ['cp1 (192.0.2.11) is on none of those of w1', spec([{ ...w1, networks: ['192.0.2.16/28'] }]), running()],
    ['w1 and w2 would both be Nodes with the address', spec([w1, host('w2', '192.0.2.21')]), undefined],
    ['cp1 has no address of that family', spec([cp1], dual), undefined],
    ['contains the address of cp1', spec([cp1], { podSubnet: '192.0.0.0/16' }), undefined],
    ['needs a range for pods', spec([w1]), running({ podSubnet: '' })],
    ['"kube_proxy" or "kubeadm_skip_phases" leaves it out', spec([cp1], { kubeProxy: false }), undefined],
    ['the cluster was created without it', spec([w1]), running({ ...notReady, hasKubeProxy: false })],
    ['has another one in /etc/cni/net.d: 05-old.conf', spec([{ ...w1, cni_files: ['05-old.conf'] }]), running()],
  ])('refuses with: %s', (message, given, cluster) => {
    expect(decideBridge(given, cluster)).toMatchObject({ kind: 'refused', message: expect.stringContaining(message) });
  });
});

describe('the proof of the network', () => {
  it('uses the oldest and the three newest nodes that are ready', () => {
    const nodes = [7, 3, 1, 5, 2, 6, 4].map((day) =>
      node(`n${day}`, '', { created: `2026-01-0${day}T00:00:00Z`, ready: day !== 6 }),
    );
    expect(chosenNodes(nodes)).toEqual(['n1', 'n4', 'n5', 'n7']);
  });

  const pods: readonly Pod[] = [1, 2].map((n) => ({
    name: `p${n}`,
    uid: '',
    node: `w${n}`,
    phase: 'Running',
    message: undefined,
    addresses: [`10.244.${n}.2`],
  }));

  it.each([
    ['p1 passed\np2 failed name a.b timed out', 'A pod on w2 did not resolve a.b: timed out'],
    ['p1 failed name a.b\np2 failed pod 10.244.1.2', 'A pod on w2 did not reach a pod on w1 (10.244.1.2): no answer'],
    ['p1 failed service 10.96.0.1\np2 passed', 'A pod on w1 did not reach the Service "kubernetes" (10.96.0.1)'],
    ['p1 passed\np2 error dialing backend', 'could not run a command in a pod on w2: error dialing backend'],
    ['p1 passed', 'could not run a command in a pod on w2: no answer'],
  ])('names the earliest step that failed in %j', (output, message) => {
    expect(probeProblem(pods, output)?.message).toContain(message);
  });
});
