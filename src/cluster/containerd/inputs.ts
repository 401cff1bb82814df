import { z } from 'zod';
import { ClusterModel, NodeModel } from '../settings/model.ts';

/** The fields of `hlb_cluster` that decide about containerd. */
export const ContainerdCluster = z.object(
  ClusterModel.pick({
    cgroup_driver: true,
    kubeadm_config: true,
    kubernetes_version: true,
    network_plugin: true,
    proxy_environment: true,
  }).shape,
);

/** The fields of `hlb_node` that decide about containerd. */
export const ContainerdNode = z.object(
  NodeModel.pick({
    containerd_checksums: true,
    containerd_version: true,
    registries: true,
    registry_mirrors: true,
    runc_version: true,
  }).shape,
);
export type ContainerdNode = z.output<typeof ContainerdNode>;

export interface ContainerdSettings {
  readonly cluster: z.output<typeof ContainerdCluster>;
  readonly node: ContainerdNode;
}
