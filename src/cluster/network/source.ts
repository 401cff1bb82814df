import { basename, resolve } from 'node:path';
import type { z } from 'zod';
import { endpointText, hostOfEndpoint } from '../../core/address.ts';
import { isJsonObject, type JsonObject } from '../../core/value.ts';
import { type Addon, type Chart, isUrl, type Manifest, splitReference } from '../addons/addon.ts';
import { hasAddOn } from '../kubeadm-config/documents.ts';
import { ClusterModel } from '../model/settings/model.ts';
import { numbersIn } from '../model/versions.ts';
import { type ClusterNetwork, type Plugin, plugins } from './plugins.ts';

/** What `network_plugin` and the settings beside it ask for. */

/** The fields of `hlb_cluster` that decide the pod network. */
export const NetworkCluster = ClusterModel.pick({
  accept_unenforced_policies: true,
  addons: true,
  control_planes: true,
  endpoint: true,
  helm_archive: true,
  inventory_dir: true,
  kube_proxy: true,
  kube_proxy_config: true,
  kubeadm_config: true,
  kubeadm_skip_phases: true,
  kubernetes_version: true,
  network_plugin: true,
  network_plugin_repository: true,
  network_plugin_values: true,
  network_plugin_version: true,
  network_seconds: true,
  offline_folder: true,
  pod_subnet: true,
  service_subnet: true,
  timeout_factor: true,
  vip_address: true,
  vip_name: true,
  workers: true,
});
export type NetworkCluster = z.output<typeof NetworkCluster>;

export interface PluginChart extends Chart {
  /** Undefined for a chart of the operator's own. */
  readonly plugin: Plugin | undefined;
  readonly release: string;
}

export type PluginSource = { readonly kind: 'bridge' } | { readonly kind: 'none' } | Manifest | PluginChart;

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
    const named = given.startsWith('oci://') ? splitReference(given) : { repository, name: given };
    return { ...own, ...named, version: cluster.network_plugin_version, release: named.name };
  }
  const location = isUrl(given) ? given : resolve(cluster.inventory_dir, given);
  // "helm package" writes NAME-VERSION.tgz.
  const name = /^(.+?)(?:-v?\d+\.\d+\.\d+.*)?\.tgz$/.exec(basename(given))?.[1];
  return name === undefined
    ? { kind: 'manifest', location, namespace: 'default', images: [] }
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

/** Returns the plugin as the first add-on; undefined for the bridge and for `none`. */
export function pluginAddon(cluster: NetworkCluster, runningVersion?: string): Addon | undefined {
  const source = pluginSource(cluster, runningVersion);
  if (!('location' in source)) return undefined;
  return {
    name: source.kind === 'chart' ? source.release : 'network-plugin',
    source,
    record: 'hlb-network-plugin',
    after: [],
    once: false,
    seconds: cluster.network_seconds * cluster.timeout_factor || 300,
    valuesPath: ['network_plugin_values'],
    remedy: {
      playbook: 'bootstrap.yml',
      allow: 'drift/network',
      change: { of: 'cluster', effect: 'may restart the pods of the network plugin' },
    },
    isNetworkPlugin: true,
  };
}
