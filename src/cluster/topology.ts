import { basename, dirname, extname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { endpointText } from '../core/address.ts';
import type { ClusterModel, NodeModel } from './model.ts';
import { commaSeparated } from './setting-types.ts';
import type { ClusterSettings, HostSettings } from './settings.ts';

/** The groups that describe a cluster. */
export const clusterGroups = {
  controlPlane: 'control_plane',
  workers: 'workers',
  balancers: 'balancers',
  retiring: 'retiring',
} as const;

/** What the inventory says about one host. */
export interface DescribedHost {
  readonly name: string;
  /** All its groups, direct and inherited. */
  readonly groups: readonly string[];
  readonly ansibleHost: string | undefined;
  readonly settings: HostSettings;
  readonly places: NodeModel['places'];
}

/** What the inventory says about the cluster. The hosts of a group are in the group's order. */
export interface DescribedCluster {
  readonly settings: ClusterSettings;
  readonly places: ClusterModel['places'];
  /** The absolute path of the inventory file that lists the first host. */
  readonly inventoryFile: string;
  readonly controlPlanes: readonly DescribedHost[];
  readonly workers: readonly DescribedHost[];
  readonly balancers: readonly DescribedHost[];
}

export function clusterModel(described: DescribedCluster): ClusterModel {
  const { settings, inventoryFile, controlPlanes, workers, balancers } = described;
  const name = settings.cluster_name ?? basename(inventoryFile, extname(inventoryFile));
  const hasIpv6 = controlPlanes.some((host) => addressOf(host).includes(':'));
  const podSubnet = settings.pod_subnet ?? (hasIpv6 ? 'fd00:10:244::/56' : '10.244.0.0/16');
  const skipped = settings.allow_unknown.flatMap(commaSeparated);
  const nodes = [...controlPlanes, ...workers];
  const withBalancer = [...nodes, ...balancers].filter((host) => runsBalancer(settings, host));
  return {
    ...settings,
    cluster_name: name,
    snapshots: settings.snapshots ?? join(dirname(inventoryFile), 'snapshots', name),
    pod_subnet: podSubnet,
    service_subnet: settings.service_subnet ?? (hasIpv6 ? 'fd00:10:96::/112' : '10.96.0.0/12'),
    endpoint: endpointOf(described),
    api_servers:
      settings.lb_servers ??
      controlPlanes
        .filter((host) => !isRetiring(host))
        .map((host) => ({ name: host.name, address: addressOf(host), port: settings.api_port })),
    control_planes: controlPlanes.map((host) => ({
      name: host.name,
      address: addressOf(host),
      node_name: nodeNameOf(host),
      retiring: isRetiring(host),
    })),
    workers: workers.map((host) => host.name),
    balancer_hosts: [...new Set(withBalancer.map((host) => host.name))].filter((one) => !skipped.includes(one)),
    skipped_hosts: skipped,
    ipv6: hasIpv6 || podSubnet.includes(':'),
    inventory_dir: dirname(inventoryFile),
    common_kubelet_config: commonKubeletConfig(nodes),
    patterns: patternsOf(described, skipped),
    places: described.places,
  };
}

export function nodeModel(cluster: ClusterModel, host: DescribedHost): NodeModel {
  const { name, groups, settings } = host;
  const address = addressOf(host);
  const isControlPlane = groups.includes(clusterGroups.controlPlane);
  // `lb_servers` may give a server another name than its host has.
  const own =
    cluster.api_servers.find((server) => server.name === name) ??
    cluster.api_servers.find(
      (server) => isControlPlane && cluster.lb_servers !== undefined && server.address === address,
    );
  return {
    ...settings,
    node_address: address,
    node_name: nodeNameOf(host),
    node_sysctls: { ...neededSysctls(`${address}${cluster.pod_subnet}`.includes(':')), ...settings.node_sysctls },
    name,
    is_node: isNode(host),
    is_control_plane: isControlPlane,
    retiring: isRetiring(host),
    skipped: cluster.skipped_hosts.includes(name),
    runs_balancer: runsBalancer(cluster, host),
    balancer_address: balancerAddress(cluster, address),
    api_server: own ?? null,
    other_api_servers: cluster.api_servers.filter((server) => server !== own),
    places: host.places,
  };
}

const addressOf = (host: DescribedHost): string => host.settings.node_address ?? host.ansibleHost ?? host.name;
const nodeNameOf = (host: DescribedHost): string => host.settings.node_name ?? host.name.toLowerCase();
const isRetiring = ({ groups }: DescribedHost): boolean => groups.includes(clusterGroups.retiring);
const isNode = ({ groups }: DescribedHost): boolean =>
  groups.includes(clusterGroups.controlPlane) || groups.includes(clusterGroups.workers);

function runsBalancer({ lb_placement }: Pick<ClusterSettings, 'lb_placement'>, host: DescribedHost): boolean {
  if (lb_placement === 'kube_vip') return false;
  const isBalancer = host.groups.includes(clusterGroups.balancers);
  return lb_placement === 'external' ? isBalancer : isNode(host) && !isBalancer;
}

/** A balancer on a node serves only that node. One on a separate host serves all nodes. */
function balancerAddress({ lb_placement }: Pick<ClusterSettings, 'lb_placement'>, hostAddress: string): string {
  if (lb_placement !== 'external') return '127.0.0.1';
  return hostAddress.includes(':') ? '::' : '0.0.0.0';
}

function endpointOf({ settings, balancers: [balancer] }: DescribedCluster): string {
  const { control_plane_endpoint, lb_placement, lb_port, vip_name, vip_address, api_port } = settings;
  if (control_plane_endpoint !== '') return control_plane_endpoint;
  if (lb_placement === 'kube_vip') return endpointText(vip_name === '' ? vip_address : vip_name, api_port);
  if (lb_placement === 'external') return endpointText(balancer === undefined ? '' : addressOf(balancer), lb_port);
  return endpointText('127.0.0.1', lb_port);
}

function commonKubeletConfig(nodes: readonly DescribedHost[]): HostSettings['kubelet_config'] {
  const [first = {}, ...others] = new Set(nodes.map((host) => host.settings.kubelet_config));
  return Object.fromEntries(
    Object.entries(first).filter(([field, value]) => others.every((other) => isDeepStrictEqual(other[field], value))),
  );
}

function patternsOf({ workers, balancers }: DescribedCluster, skipped: readonly string[]): ClusterModel['patterns'] {
  const nodes = [clusterGroups.controlPlane, ...(workers.length === 0 ? [] : [clusterGroups.workers])];
  const excluded = skipped.map((name) => `!${name}`);
  return {
    nodes: nodes.join(':'),
    nodes_not_skipped: [...nodes, ...excluded].join(':'),
    workers_not_skipped: workers.length === 0 ? '!all' : [clusterGroups.workers, ...excluded].join(':'),
    nodes_and_balancers: [...nodes, ...(balancers.length === 0 ? [] : [clusterGroups.balancers])].join(':'),
  };
}

/** https://kubernetes.io/docs/setup/production-environment/container-runtimes/#network-configuration */
function neededSysctls(hasIpv6: boolean): Readonly<Record<string, string>> {
  return {
    'net.ipv4.ip_forward': '1',
    'net.bridge.bridge-nf-call-iptables': '1',
    'net.bridge.bridge-nf-call-ip6tables': '1',
    ...(hasIpv6 ? { 'net.ipv6.conf.default.forwarding': '1', 'net.ipv6.conf.all.forwarding': '1' } : {}),
  };
}
