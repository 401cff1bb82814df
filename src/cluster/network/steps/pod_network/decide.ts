import { sameAddress } from '../../../../core/address.ts';
import type { ClusterNode } from '../../../objects/kube-nodes.ts';
import { cniDirectory, type NodeNetwork } from '../../host/node-network.ts';
import { contains, familyOf } from '../../../model/machine/state.ts';

/** What a running cluster says about its network. */
export interface RunningNetwork {
  readonly nodes: readonly ClusterNode[];
  readonly podSubnet: string;
  readonly hasBridge: boolean;
  readonly hasKubeProxy: boolean;
  /** DaemonSets that mount the directory of network plugins. */
  readonly installers: readonly string[];
}

export interface NetworkSpec {
  readonly podSubnet: string;
  readonly kubeProxy: boolean;
  readonly hosts: readonly NodeNetwork[];
}

export interface Refused {
  readonly kind: 'refused';
  readonly message: string;
  readonly help: string;
}
export type Decision =
  | { readonly kind: 'bridge'; readonly podSubnet: string }
  /** The cluster has another plugin, which stays. */
  | { readonly kind: 'other'; readonly evidence: string }
  | Refused;

/** Written by playbooks/roles/network/files/hlb-pod-network. */
const bridgeFile = '10-hlb-bridge.conflist';
const orAnother = 'or name another plugin in "network_plugin"; "hlb doc network_plugin" lists them';
export const refused = (message: string, help: string): Refused => ({ kind: 'refused', message, help });
const hasBridge = (host: NodeNetwork): boolean => host.cni_files.includes(bridgeFile);

/** Decides whether the cluster gets the bridge. `running` is undefined if there is no cluster yet. */
export function decideBridge(spec: NetworkSpec, running: RunningNetwork | undefined): Decision {
  const evidence = running === undefined || running.hasBridge ? undefined : otherPlugin(spec.hosts, running);
  if (evidence !== undefined) return { kind: 'other', evidence };
  const podSubnet = running?.podSubnet ?? spec.podSubnet;
  const nodes = futureNodes(spec.hosts, running?.nodes ?? []);
  return (
    proxyProblem(spec, running) ??
    leftoverProblem(spec.hosts) ??
    rangeProblem(podSubnet, nodes) ??
    neighbourProblem(spec.hosts, nodes) ?? { kind: 'bridge', podSubnet }
  );
}

export function bridgeProblem(
  plugin: string,
  hosts: readonly NodeNetwork[],
  running: RunningNetwork | undefined,
): Refused | undefined {
  const bridged = hosts.find((one) => one.joined && hasBridge(one))?.node_name;
  if (bridged === undefined && running?.hasBridge !== true) return undefined;
  return refused(
    `"network_plugin" is ${plugin}, but ${bridged ?? 'the cluster'} runs the pod network "bridge", and a node can have only one`,
    'Set "network_plugin: bridge", or remove the bridge first; "hlb doc network_plugin" has the steps',
  );
}

export function otherPlugin(hosts: readonly NodeNetwork[], running: RunningNetwork): string | undefined {
  const [installer] = running.installers;
  if (installer !== undefined) return `the DaemonSet ${installer} installs it`;
  // The restore of an older snapshot removes the bridge from the cluster's objects, but not from the nodes.
  if (hosts.some((one) => one.joined && hasBridge(one))) return undefined;
  const configured = hosts.find((one) => one.joined && one.cni_files.length > 0);
  if (configured !== undefined) return `${configured.node_name} has ${cniDirectory}/${configured.cni_files[0]}`;
  // Only a node with a plugin becomes ready. This also covers the nodes that --limit leaves out.
  const ready = running.nodes.find((one) => one.ready);
  return ready === undefined ? undefined : `${ready.name} is ready`;
}

function proxyProblem(spec: NetworkSpec, running: RunningNetwork | undefined): Refused | undefined {
  if (running === undefined ? spec.kubeProxy : running.hasKubeProxy) return undefined;
  const needs = 'The pod network "bridge" needs kube-proxy for Services';
  return running === undefined
    ? refused(`${needs}, but "kube_proxy" or "kubeadm_skip_phases" leaves it out`, `Turn kube-proxy on, ${orAnother}`)
    : refused(
        `${needs}, but the cluster was created without it`,
        'Add kube-proxy, or set "network_plugin: none". To add it, remove "proxy.disabled" from the ClusterConfiguration in the ConfigMap kubeadm-config, and pass that document to "kubeadm init phase addon kube-proxy --config"',
      );
}

/** containerd uses the first file by name, and any file makes the node ready before it has the bridge. */
function leftoverProblem(hosts: readonly NodeNetwork[]): Refused | undefined {
  const host = hosts.find((one) => one.cni_files.length > 0 && !hasBridge(one));
  if (host === undefined) return undefined;
  return refused(
    `${host.node_name} must get the pod network "bridge", but has another one in ${cniDirectory}: ${host.cni_files.join(', ')}`,
    'Remove the files if they are left over. If they are your pod network, set "network_plugin: none"',
  );
}

type Addressed = Pick<ClusterNode, 'name' | 'addresses'>;

/** Returns the Nodes after all hosts have joined. A reinstalled host replaces its former Node. */
export function futureNodes(hosts: readonly NodeNetwork[], nodes: readonly ClusterNode[]): readonly Addressed[] {
  const joining = hosts.filter((one) => !one.joined).map((one) => ({ name: one.node_name, addresses: one.addresses }));
  return [...nodes.filter((node) => !joining.some((one) => one.name === node.name)), ...joining];
}

function rangeProblem(podSubnet: string, nodes: readonly Addressed[]): Refused | undefined {
  if (podSubnet === '') {
    return refused(
      'The pod network "bridge" needs a range for pods, but the cluster has none',
      `Set "pod_subnet" before you create the cluster, ${orAnother}`,
    );
  }
  for (const range of podSubnet.split(',')) {
    const without = nodes.find((node) => !node.addresses.some((one) => familyOf(one) === familyOf(range)));
    if (without !== undefined) {
      return refused(
        `Pods get addresses of ${range}, but ${without.name} has no address of that family to route them to`,
        'Set "node_address" to an IP address of the host; with IPv4 and IPv6, name both in "node_ips"',
      );
    }
  }
  return overlapProblem(podSubnet, nodes);
}

export function overlapProblem(podSubnet: string, nodes: readonly Addressed[]): Refused | undefined {
  for (const range of podSubnet.split(',')) {
    const inside = nodes.find((node) => node.addresses.some((one) => contains(range, one)));
    if (inside !== undefined) {
      return refused(
        `The range of pods, ${range}, contains the address of ${inside.name}, ${inside.addresses.join(', ')}`,
        'Set "pod_subnet" to a range that your network does not use',
      );
    }
  }
  return undefined;
}

/** A route to the pods of a node names that node as its gateway, and a gateway must be a neighbour. */
function neighbourProblem(hosts: readonly NodeNetwork[], nodes: readonly Addressed[]): Refused | undefined {
  const help = `Set "node_address" of each host to its address on a network that all share, ${orAnother}`;
  const all = nodes.flatMap(({ name, addresses }) => addresses.map((address) => ({ name, address })));
  for (const host of hosts) {
    const others = all.filter((one) => one.name !== host.node_name);
    const far = others.find((one) => !host.networks.some((range) => contains(range, one.address)));
    if (far !== undefined) {
      return refused(
        `The pod network "bridge" needs all nodes on one network, but ${far.name} (${far.address}) is on none of those of ${host.node_name} (${host.networks.join(', ')})`,
        help,
      );
    }
    const own = host.joined ? [] : host.addresses;
    const twin = others.find((one) => own.some((address) => sameAddress(address, one.address)));
    if (twin !== undefined) {
      return refused(
        `${host.node_name} and ${twin.name} would both be Nodes with the address ${twin.address}`,
        `Set "node_address" of each host to an address of its own. If ${twin.name} is gone, remove it first with "hlb remove --dead"`,
      );
    }
  }
  return undefined;
}
