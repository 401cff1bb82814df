import { basename, resolve } from 'node:path';
import type { z } from 'zod';
import { endpointText, hostOfEndpoint } from '../../core/address.ts';
import { isJsonObject, type JsonObject } from '../../core/value.ts';
import { hasAddOn } from '../kubeadm-config/documents.ts';
import { ClusterModel } from '../model/settings/model.ts';
import { numbersIn } from '../model/versions.ts';
import { type ClusterNetwork, type Plugin, plugins } from './plugins.ts';

/** What `network_plugin` and the settings beside it ask for. */

/** The fields of `hlb_cluster` that decide the pod network. */
export const NetworkCluster = ClusterModel.pick({
  accept_unenforced_policies: true,
  control_planes: true,
  endpoint: true,
  helm_archive: true,
  inventory_dir: true,
  kube_proxy: true,
  kube_proxy_config: true,
  kubeadm_config: true,
  kubeadm_skip_phases: true,
  network_plugin: true,
  network_plugin_repository: true,
  network_plugin_values: true,
  network_plugin_version: true,
  offline_folder: true,
  pod_subnet: true,
  service_subnet: true,
  vip_address: true,
  vip_name: true,
  workers: true,
});
export type NetworkCluster = z.output<typeof NetworkCluster>;

export interface Chart {
  readonly kind: 'chart';
  /** Undefined for a chart of the operator's own. */
  readonly plugin: Plugin | undefined;
  readonly name: string;
  /** The URL of an archive, or its absolute path on the controller; empty for a chart of a repository. */
  readonly location: string;
  /** https:// or oci://; empty for an archive. */
  readonly repository: string;
  /** Empty for an archive. */
  readonly version: string;
  readonly values: JsonObject;
  readonly release: string;
  readonly namespace: string;
  /** A chart of the same repository and version, which is rendered and applied first. */
  readonly crdChart: string | undefined;
  /** The images that no manifest of the chart names. */
  readonly images: readonly string[];
}

export interface Manifest {
  readonly kind: 'manifest';
  /** A URL, or an absolute path on the controller. */
  readonly location: string;
}

export type PluginSource = { readonly kind: 'bridge' } | { readonly kind: 'none' } | Manifest | Chart;

export const isUrl = (location: string): boolean => location.includes('://');

/** `runningVersion` stays unless the inventory names one, so that a release of hlb never upgrades a network. */
export function pluginSource(cluster: NetworkCluster, runningVersion?: string): PluginSource {
  const { network_plugin: given, network_plugin_repository: repository, network_plugin_values: values } = cluster;
  if (given === 'bridge' || given === 'none') return { kind: given };
  const plugin = plugins.get(given);
  const own = {
    kind: 'chart',
    plugin,
    location: '',
    values,
    namespace: 'kube-system',
    crdChart: undefined,
    images: [],
  } as const;
  if (plugin !== undefined) {
    const chosen = cluster.network_plugin_version || (runningVersion ?? plugin.version);
    const version = `${plugin.version.startsWith('v') ? 'v' : ''}${chosen.replace(/^v/, '')}`;
    return {
      ...own,
      name: plugin.chart,
      repository: repository || plugin.repository,
      version,
      values: mergeValues(plugin.values(clusterNetwork(cluster), values), values),
      release: given,
      namespace: plugin.namespace,
      crdChart: plugin.crdChart?.(numbersIn(version)?.[1] ?? 0),
      images: plugin.images?.(version) ?? [],
    };
  }
  if (given.startsWith('oci://') || (repository !== '' && !/[./]/.test(given))) {
    const name = basename(given);
    const from = given === name ? repository : given.slice(0, -name.length - 1);
    return { ...own, name, repository: from, version: cluster.network_plugin_version, release: name };
  }
  const location = isUrl(given) ? given : resolve(cluster.inventory_dir, given);
  // "helm package" writes NAME-VERSION.tgz.
  const name = /^(.+?)(?:-v?\d+\.\d+\.\d+.*)?\.tgz$/.exec(basename(given))?.[1];
  return name === undefined
    ? { kind: 'manifest', location }
    : { ...own, name, location, repository: '', version: '', release: name };
}

export function clusterNetwork(cluster: NetworkCluster): ClusterNetwork {
  const byFamily = (ranges: string) => ({
    ipv4: ranges.split(',').find((one) => !one.includes(':')) ?? '',
    ipv6: ranges.split(',').find((one) => one.includes(':')) ?? '',
  });
  const subnets = byFamily(cluster.pod_subnet || cluster.service_subnet);
  const { mode } = cluster.kube_proxy_config;
  // Only the nodes resolve "vip_name", through their /etc/hosts.
  const isVipName = cluster.vip_name !== '' && hostOfEndpoint(cluster.endpoint) === cluster.vip_name;
  return {
    pods: byFamily(cluster.pod_subnet),
    has: { ipv4: subnets.ipv4 !== '', ipv6: subnets.ipv6 !== '' },
    proxyMode: hasAddOn(cluster, 'kube-proxy') ? (typeof mode === 'string' ? mode : '') : undefined,
    endpoint: isVipName
      ? endpointText(cluster.vip_address, cluster.endpoint.split(':').at(-1) ?? '')
      : cluster.endpoint,
    nodes: cluster.control_planes.length + cluster.workers.length,
  };
}

/** As helm merges values: mappings by their keys, and everything else as a whole. */
function mergeValues(base: JsonObject, over: JsonObject): JsonObject {
  const merged = Object.entries(over).map(([key, value]) => {
    const old = base[key];
    return [key, isJsonObject(old) && isJsonObject(value) ? mergeValues(old, value) : value] as const;
  });
  return { ...base, ...Object.fromEntries(merged) };
}

/** Returns how helm names a chart of the repository: its reference, and `--repo`, which an OCI chart has not. */
export function chartReference({ repository }: Chart, name: string): { readonly ref: string; readonly repo: string } {
  return repository.startsWith('oci://')
    ? { ref: `${repository.replace(/\/$/, '')}/${name}`, repo: '' }
    : { ref: name, repo: repository };
}

/** https://github.com/helm/helm/releases/tag/v4.2.4 */
const helm = {
  version: 'v4.2.4',
  sha256: new Map([
    ['amd64', 'c306b46f719b0a4da32d0f78ee21bf90ce8d602f15b22ab753f0674d1670a7f3'],
    ['arm64', '564de2191b881e9f71b5606b25345821ea1682f06ab90499d3ab22b530176da1'],
  ]),
};

/** Returns the archive for a host that has no helm; undefined if hlb knows none for the architecture. */
export function helmDownload(cluster: NetworkCluster, architecture: string) {
  const sha256 = helm.sha256.get(architecture);
  const url = `https://get.helm.sh/helm-${helm.version}-linux-${architecture}.tar.gz`;
  return cluster.helm_archive ?? (sha256 === undefined ? undefined : { url, sha256 });
}

/** Returns the name under which the folder keeps a chart of the plugin's repository. */
export const chartArchive = ({ repository, version }: Chart, name: string): string =>
  `${repository}/${name}-${version}.tgz`;
