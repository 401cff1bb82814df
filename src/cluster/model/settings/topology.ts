import { basename, dirname, extname, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { endpointText } from '../../../core/address.ts';
import { inGroups, otherHosts } from '../../../core/in-groups.ts';
import { backupFolders, defaultKeyFile, fromInventory } from '../backup-places.ts';
import type { Placement } from '../balancer-layout.ts';
import { fullImageName } from '../image-name.ts';
import type { ClusterSettings, HostSettings } from './all.ts';
import { allowanceOf } from './checks.ts';
import { type ClusterModel, type NodeModel, settingsOfNewClusters } from './model.ts';
import type { SettingProblem } from './problem.ts';
import { proxyOf } from './proxy.ts';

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
  const serviceSubnet = settings.service_subnet ?? (hasIpv6 ? 'fd00:10:96::/112' : '10.96.0.0/12');
  const endpoint = endpointOf(described);
  const nodes = [...controlPlanes, ...workers];
  const allowed: ClusterModel['allowed'] = {};
  for (const { code, hosts } of [...new Set(nodes.flatMap((host) => host.settings.allow))].map(allowanceOf))
    if (hosts !== undefined) allowed[code] = [...new Set([...(allowed[code] ?? []), ...hosts])];
  const skipped = allowed['host/unreachable'] ?? [];
  const withBalancer = [...nodes, ...balancers].filter((host) => runsBalancer(settings, host));
  return {
    ...settings,
    cluster_name: name,
    ...dataProtectionOf(settings, name, dirname(inventoryFile)),
    offline_folder: settings.offline_folder === '' ? '' : resolve(dirname(inventoryFile), settings.offline_folder),
    // Unlike kubelet, ctr does not complete a name such as "haproxy:3.2".
    lb_image: fullImageName(settings.lb_image),
    pod_subnet: podSubnet,
    service_subnet: serviceSubnet,
    endpoint,
    ...proxyOf(settings, {
      hosts: [...nodes, ...balancers].flatMap((host) => [addressOf(host), host.settings.node_ips, nodeNameOf(host)]),
      endpoint,
      subnets: [podSubnet, serviceSubnet],
    }),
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
    ...workerBatchesOf(described),
    balancer_hosts: [...new Set(withBalancer.map((host) => host.name))].filter((one) => !skipped.includes(one)),
    allowed,
    accept_downtime: controlPlanes.some((host) => allowedOn(host, allowed).includes('api/downtime')),
    skipped_hosts: skipped,
    skipped_nodes: skipped.map((name) => nodes.filter((host) => host.name === name).map(nodeNameOf)[0] ?? name),
    external_etcd: settings.kubeadm_config.etcd?.external ?? null,
    ipv6: hasIpv6 || podSubnet.includes(':'),
    inventory_dir: dirname(inventoryFile),
    common_kubelet_config: commonKubeletConfig(nodes),
    patterns: patternsOf(described, skipped),
    places: described.places,
  };
}

/** Sorts the workers into `worker_groups`, and converts the sizes of batches to numbers of workers. */
function workerBatchesOf({ settings, workers }: DescribedCluster) {
  const usual = countOf(settings.worker_batch, workers.length);
  const listed = settings.worker_groups.map((one) =>
    one.group === clusterGroups.workers ? { ...one, group: otherHosts } : one,
  );
  const groups = listed.length === 0 ? [] : inGroups(workers, listed, (host) => host.groups);
  const sized = groups.map(({ group, entry, hosts }) => ({
    group,
    batch: entry?.batch === undefined ? usual : countOf(entry.batch, hosts.length),
  }));
  return {
    worker_batch: usual,
    worker_groups: sized,
    workers_by_group: Object.fromEntries(groups.map(({ group, hosts }) => [group, hosts.map(({ name }) => name)])),
    largest_worker_batch: Math.max(usual, ...sized.map(({ batch }) => batch)),
  };
}

/** Fills in the defaults of backups and of the encryption at rest. */
function dataProtectionOf(settings: ClusterSettings, name: string, inventoryDir: string) {
  const { etcd, apiServer } = settings.kubeadm_config;
  const folders = backupFolders(settings.snapshots, name, inventoryDir);
  const canSchedule = settings.backup_recipients.length > 0 && etcd?.external === undefined;
  const hasOwnKeys = apiServer?.extraArgs?.some((flag) => flag.name === 'encryption-provider-config') === true;
  return {
    snapshots: folders[0],
    backup_folders: folders,
    backup_identity: fromInventory(inventoryDir, settings.backup_identity || defaultKeyFile),
    backup_hours: settings.backup_hours ?? (canSchedule ? 6 : 0),
    encrypt_secrets: settings.encrypt_secrets ?? !hasOwnKeys,
    defaulted: settingsOfNewClusters.filter((one) => (settings[one] ?? '') === ''),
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
    allow: allowedOn(host, cluster.allowed),
    node_address: address,
    kube_vip_manifest: settings.kube_vip_manifest && resolve(cluster.inventory_dir, settings.kube_vip_manifest),
    node_name: nodeNameOf(host),
    node_sysctls: { ...neededSysctls(`${address}${cluster.pod_subnet}`.includes(':')), ...settings.node_sysctls },
    name,
    stated: (['node_address', 'node_name'] as const).filter((one) => settings[one] !== undefined),
    is_node: isNode(host),
    is_control_plane: isControlPlane,
    retiring: isRetiring(host),
    skipped: cluster.skipped_hosts.includes(name),
    runs_balancer: runsBalancer(cluster, host),
    runs_etcd: isControlPlane && cluster.external_etcd === null,
    balancer_address: balancerAddress(cluster, address),
    api_server: own ?? null,
    other_api_servers: cluster.api_servers.filter((server) => server !== own),
    places: host.places,
  };
}

const allowedOn = ({ name, settings }: DescribedHost, allowed: ClusterModel['allowed']): string[] => [
  ...settings.allow.filter((entry) => allowanceOf(entry).hosts === undefined),
  ...Object.keys(allowed).filter((code) => allowed[code]?.includes(name)),
];

/** A percentage is rounded down, but stands for at least one. */
const countOf = (size: string, total: number): number =>
  size.endsWith('%') ? Math.max(1, Math.floor((total * Number.parseInt(size, 10)) / 100)) : Number(size);

const addressOf = (host: DescribedHost): string => host.settings.node_address ?? host.ansibleHost ?? host.name;
export const nodeNameOf = (host: DescribedHost): string => host.settings.node_name ?? host.name.toLowerCase();
const isRetiring = ({ groups }: DescribedHost): boolean => groups.includes(clusterGroups.retiring);
const isNode = ({ groups }: DescribedHost): boolean =>
  groups.includes(clusterGroups.controlPlane) || groups.includes(clusterGroups.workers);

/** Reports whether hlb runs haproxy with this value of `lb_placement`. */
export const isHaproxy = (placement: ClusterSettings['lb_placement']): placement is Placement =>
  placement !== 'kube_vip' && placement !== 'none';

/** Returns kubeadm's `controlPlaneEndpoint`. A cluster without one has a single control plane, whose address the nodes use. */
export const configuredEndpoint = (
  cluster: Pick<ClusterModel, 'lb_placement' | 'control_plane_endpoint' | 'endpoint'>,
): string | undefined =>
  cluster.lb_placement === 'none' && cluster.control_plane_endpoint === '' ? undefined : cluster.endpoint;

function runsBalancer({ lb_placement }: Pick<ClusterSettings, 'lb_placement'>, host: DescribedHost): boolean {
  if (!isHaproxy(lb_placement)) return false;
  const isBalancer = host.groups.includes(clusterGroups.balancers);
  return lb_placement === 'external' ? isBalancer : isNode(host) && !isBalancer;
}

/** A balancer on a node serves only that node. One on a separate host serves all nodes. */
function balancerAddress({ lb_placement }: Pick<ClusterSettings, 'lb_placement'>, hostAddress: string): string {
  if (lb_placement !== 'external') return '127.0.0.1';
  return hostAddress.includes(':') ? '::' : '0.0.0.0';
}

function endpointOf({ settings, balancers: [balancer], controlPlanes: [first] }: DescribedCluster): string {
  const { control_plane_endpoint, lb_placement, lb_port, vip_name, vip_address, api_port } = settings;
  if (control_plane_endpoint !== '') return control_plane_endpoint;
  if (lb_placement === 'none') return endpointText(first === undefined ? '' : addressOf(first), api_port);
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
  // Keys and data must reach every control plane, so only maintenance skips one.
  const down = workers.filter(({ name }) => skipped.includes(name)).map(({ name }) => `!${name}`);
  return {
    nodes: [...nodes, ...down].join(':'),
    nodes_not_skipped: [...nodes, ...excluded].join(':'),
    workers_not_skipped: workers.length === 0 ? '!all' : [clusterGroups.workers, ...excluded].join(':'),
    nodes_and_balancers: [...nodes, ...(balancers.length === 0 ? [] : [clusterGroups.balancers]), ...down].join(':'),
  };
}

/** https://kubernetes.io/docs/setup/production-environment/container-runtimes/#network-configuration */
export function neededSysctls(hasIpv6: boolean): Readonly<Record<string, string>> {
  return {
    'net.ipv4.ip_forward': '1',
    'net.bridge.bridge-nf-call-iptables': '1',
    'net.bridge.bridge-nf-call-ip6tables': '1',
    ...(hasIpv6 ? { 'net.ipv6.conf.default.forwarding': '1', 'net.ipv6.conf.all.forwarding': '1' } : {}),
  };
}

/** Finds groups that the cluster needs and the inventory lacks. */
export function missingHosts(cluster: ClusterModel): readonly SettingProblem[] {
  const { controlPlane, workers, balancers } = clusterGroups;
  if (cluster.control_planes.length === 0)
    return [
      {
        code: 'cluster/missing-hosts',
        path: [controlPlane],
        message: `The inventory has no host in the group "${controlPlane}"`,
        help: `Put the control planes into the group "${controlPlane}", the other nodes into "${workers}"`,
      },
    ];
  if (!cluster.endpoint.startsWith(':') || cluster.lb_placement !== 'external') return [];
  return [
    {
      code: 'cluster/missing-hosts',
      path: ['lb_placement'],
      message: `"lb_placement" is "external", and the inventory has no host in the group "${balancers}"`,
      help: `Put the hosts that run the balancers into the group "${balancers}"`,
    },
  ];
}
