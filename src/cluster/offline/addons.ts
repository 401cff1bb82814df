import { hashOf } from '../../host/content.ts';
import { type Addon, addonsOf, isLocal } from '../addons/addon.ts';
import { downloadsOf } from '../addons/files.ts';
import { helmDownload } from '../addons/host/helm.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { type NetworkCluster, pluginAddon } from '../network/source.ts';
import type { ImageList, NeededFile } from './contents.ts';

export type AddonsCluster = NetworkCluster & Pick<ClusterModel, 'network_plugin_images'>;

/** Returns the network plugin, if it is a chart or a manifest, and then the entries of `addons`. */
export const allAddons = (cluster: NetworkCluster): readonly Addon[] => [
  ...[pluginAddon(cluster) ?? []].flat(),
  ...addonsOf(cluster),
];

/** Returns the checksum of an add-on that lies in the project. */
export type Checksums = (addon: Addon) => string;

/** There is no list for a network plugin whose images the operator brings. */
export function addonList(cluster: AddonsCluster, addon: Addon, checksumOf: Checksums): ImageList | undefined {
  const { name, source, isNetworkPlugin: isPlugin } = addon;
  if (isPlugin && cluster.network_plugin_images.length > 0) return undefined;
  const ofChart = source.kind === 'chart' ? [source.repository, source.name, source.version, source.values] : [];
  const ofEntry = isPlugin ? [] : [name, source.sha256, source.images];
  // The path of a file differs between the controller and the machine that collects.
  const key = hashOf(
    'sha256',
    JSON.stringify([isLocal(source) ? checksumOf(addon) : source.location, ...ofChart, ...ofEntry]),
  );
  return {
    key,
    title: isPlugin ? `the network plugin ${cluster.network_plugin}` : `the add-on ${name}`,
    wants: () => true,
  };
}

/** Returns what a control plane needs to install the add-ons. */
export function addonFiles(cluster: NetworkCluster, architecture: string): readonly NeededFile[] {
  const sources = allAddons(cluster).map(({ source }) => source);
  const helm = sources.some(({ kind }) => kind === 'chart') ? helmDownload(cluster, architecture) : undefined;
  return [
    ...(helm === undefined ? [] : [{ source: helm.url, sha256: helm.sha256 }]),
    ...sources.flatMap((one) =>
      downloadsOf(one).map((source) => ({ source, ...(one.sha256 && { sha256: one.sha256 }) })),
    ),
  ];
}
