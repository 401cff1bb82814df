import { hashOf } from '../../host/content.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { type Chart, chartArchive, helmDownload, isUrl, type NetworkCluster, pluginSource } from '../network/source.ts';
import type { ImageList, NeededFile } from './contents.ts';

export type PluginCluster = NetworkCluster & Pick<ClusterModel, 'network_plugin_images'>;

/** Returns the charts that come from a repository. */
export const pulledCharts = (chart: Chart): readonly string[] =>
  chart.location === '' ? [chart.name, ...(chart.crdChart === undefined ? [] : [chart.crdChart])] : [];

/** Returns the path of a manifest or a chart that lies on the controller. */
export function pluginFile(cluster: NetworkCluster): string | undefined {
  const source = pluginSource(cluster);
  return 'location' in source && source.location !== '' && !isUrl(source.location) ? source.location : undefined;
}

/** `checksum` is that of `pluginFile`. There is no list if the operator brings the images. */
export function pluginList(cluster: PluginCluster, checksum: string | undefined): ImageList | undefined {
  const source = pluginSource(cluster);
  if (!('location' in source) || cluster.network_plugin_images.length > 0) return undefined;
  const ofChart = source.kind === 'chart' ? [source.repository, source.name, source.version, source.values] : [];
  // The path of a file differs between the controller and the machine that collects.
  const key = hashOf('sha256', JSON.stringify([checksum ?? source.location, ...ofChart]));
  return { key, title: `the network plugin ${cluster.network_plugin}`, wants: () => true };
}

/** Returns what a control plane needs to install the plugin. */
export function pluginFiles(cluster: NetworkCluster, architecture: string): readonly NeededFile[] {
  const source = pluginSource(cluster);
  if (!('location' in source)) return [];
  const own = isUrl(source.location) ? [{ source: source.location }] : [];
  if (source.kind === 'manifest') return own;
  const helm = helmDownload(cluster, architecture);
  const charts = pulledCharts(source).map((name) => ({ source: chartArchive(source, name) }));
  return [...(helm === undefined ? [] : [{ source: helm.url, sha256: helm.sha256 }]), ...own, ...charts];
}
