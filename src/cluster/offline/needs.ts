import { z } from 'zod';
import { hashOf } from '../../host/content.ts';
import { containerdDownloads, distributionPackage } from '../containerd/release.ts';
import { fullImageName } from '../model/image-name.ts';
import { MachineCluster, type MachineNode } from '../model/machine/inputs.ts';
import { systemPackages } from '../model/machine/systems.ts';
import { releaseOf } from '../model/versions.ts';
import { imageConfiguration, isOfControlPlane } from './kubeadm.ts';
import type { ImageList, NeededFile } from './contents.ts';
import { addonFiles, addonList, allAddons, type Checksums } from './addons.ts';
import type { TargetSystem } from './system.ts';

/** The two further fields choose the files and the values of the add-ons. */
export const OfflineCluster = MachineCluster.extend({
  inventory_dir: z.string().default(''),
  workers: z.array(z.string()).default([]),
});
export type OfflineCluster = z.output<typeof OfflineCluster>;

/** What a host needs of an offline folder. `hlb collect` fills the folder from this, and playbooks check it against this. */
export interface Needs {
  readonly system: TargetSystem;
  readonly isNode: boolean;
  /** The version of kubeadm, kubelet and kubectl; empty if hlb installs none on the host. */
  readonly kubernetes: string;
  /** Of the distribution. */
  readonly packages: readonly string[];
  readonly downloads: readonly NeededFile[];
  readonly images: readonly string[];
  readonly lists: readonly ImageList[];
}

export const kubeadmList = (cluster: OfflineCluster, isControlPlane = true): ImageList => ({
  key: hashOf('sha256', imageConfiguration(cluster)),
  title: `Kubernetes ${cluster.kubernetes_version}`,
  wants: (image) => isControlPlane || !isOfControlPlane(image),
});

function namedImages(cluster: OfflineCluster, node: MachineNode): readonly string[] {
  const repository = cluster.kubeadm_config.imageRepository ?? 'registry.k8s.io';
  return [
    // The one in containerd's configuration. A patch version of kubeadm may list another.
    `${repository}/pause:${releaseOf(cluster.kubernetes_version).pause}`,
    ...(cluster.lb_placement === 'static_pod' ? [cluster.lb_image] : []),
    ...(cluster.lb_placement === 'kube_vip' && node.is_control_plane ? [cluster.kube_vip_image] : []),
    ...(cluster.network_plugin === 'none' || cluster.network_proof_image === '' ? [] : [cluster.network_proof_image]),
  ];
}

export interface Beside {
  /** Further packages, such as the modules of the host's kernel. */
  readonly packages: readonly string[];
  readonly checksumOf: Checksums;
}

export function needsOf(cluster: OfflineCluster, node: MachineNode, system: TargetSystem, beside: Beside): Needs {
  const balancer = node.runs_balancer && cluster.lb_placement !== 'static_pod' ? ['haproxy', 'socat'] : [];
  const common = { system, isNode: node.is_node };
  if (!node.is_node) return { ...common, kubernetes: '', packages: balancer, downloads: [], images: [], lists: [] };
  const isPackaged = system.family === 'debian' && node.containerd_version === '';
  const releases = containerdDownloads(node, system.architecture, system.family !== 'debian').map(
    ({ url, checksum }): NeededFile =>
      checksum.includes('://') ? { source: url, checksums: checksum } : { source: url, sha256: checksum.toLowerCase() },
  );
  const ofAddons = allAddons(cluster).flatMap((addon) => addonList(cluster, addon, beside.checksumOf) ?? []);
  // The machine that collects cannot know whether a host has SELinux.
  const ofSystem = systemPackages({ family: system.family, selinux: 'enforcing', module_package: null });
  return {
    ...common,
    kubernetes: cluster.kubernetes_packages ? cluster.kubernetes_version : '',
    packages: [
      ...node.node_packages,
      ...(node.is_control_plane && cluster.backup_hours > 0 && !cluster.defaulted.includes('backup_hours')
        ? ['age']
        : []),
      ...ofSystem,
      ...(isPackaged ? [distributionPackage] : []),
      ...balancer,
      ...beside.packages,
    ],
    downloads: [
      ...(isPackaged ? [] : releases),
      ...(node.is_control_plane ? addonFiles(cluster, system.architecture) : []),
    ],
    images: namedImages(cluster, node).map(fullImageName),
    lists: [kubeadmList(cluster, node.is_control_plane), ...ofAddons],
  };
}
