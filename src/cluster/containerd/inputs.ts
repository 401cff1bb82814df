import type { z } from 'zod';
import { ClusterModel, NodeModel } from '../model/settings/model.ts';

/** The fields of `hlb_cluster` that decide about containerd. */
export const ContainerdCluster = ClusterModel.pick({
  cgroup_driver: true,
  kubeadm_config: true,
  kubernetes_version: true,
  network_plugin: true,
  proxy_environment: true,
});

/** The fields of `hlb_node` that decide about containerd. */
export const ContainerdNode = NodeModel.pick({
  containerd_checksums: true,
  containerd_version: true,
  registries: true,
  registry_mirrors: true,
  runc_version: true,
});
export type ContainerdNode = z.output<typeof ContainerdNode>;

export interface ContainerdSettings {
  readonly cluster: z.output<typeof ContainerdCluster>;
  readonly node: ContainerdNode;
}
