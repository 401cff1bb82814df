import type { z } from 'zod';
import type { Work } from './finding.ts';
import { ClusterModel, NodeModel } from './settings/model.ts';
import type { ClusterState, KubeNode, NodeState, ProjectState, Unreachable } from './snapshot.ts';

/** The fields of `hlb_cluster` that rules read. Modules drop the others, so a case of a module need not list them. */
export const RuleCluster = ClusterModel.pick({
  accept_unenforced_policies: true,
  allowed: true,
  api_port: true,
  cgroup_driver: true,
  clock_seconds: true,
  control_planes: true,
  endpoint: true,
  external_etcd: true,
  firewalld_cluster_only: true,
  kube_proxy: true,
  kubeadm_config: true,
  kubeadm_skip_phases: true,
  kubernetes_version: true,
  lb_placement: true,
  network_plugin: true,
  network_plugin_values: true,
  pod_subnet: true,
  pods_on_control_planes: true,
  renew_within: true,
  service_subnet: true,
});
export type RuleCluster = z.output<typeof RuleCluster>;

/** The fields of `hlb_node` that rules read. */
export const RuleNode = NodeModel.pick({
  allow: true,
  is_control_plane: true,
  is_node: true,
  kubelet_config: true,
  kubelet_flags: true,
  name: true,
  node_address: true,
  node_ips: true,
  node_labels: true,
  node_name: true,
  node_taints: true,
  runs_balancer: true,
  skipped: true,
  stated: true,
});
export type RuleNode = z.output<typeof RuleNode>;

/** What a rule of `hlb plan` knows about one host that has answered. */
export interface NodeView {
  readonly cluster: RuleCluster;
  readonly node: RuleNode;
  readonly state: NodeState;
  readonly api: ClusterState;
  readonly project: ProjectState;
  /** Undefined if the API has no Node of this host, or has not answered. */
  readonly kubeNode: KubeNode | undefined;
  /** Whether a control plane has joined a cluster. */
  readonly clusterExists: boolean;
  /** Whether the kubeconfig of any node names the endpoint of the inventory. */
  readonly isEndpointUsed: boolean;
  /** The control planes whose API server is ready. */
  readonly ready: readonly string[];
  /** The ports of those to which this host cannot connect. */
  readonly blocked: readonly { readonly name: string; readonly port: number }[];
  /** The control plane that the survey has asked for `api`; undefined if its API server is not ready. */
  readonly contact: string | undefined;
}

export type Rule = (view: NodeView) => Work | readonly Work[] | undefined;

export interface AskedHost {
  readonly node: NodeModel;
  readonly state: NodeState | Unreachable;
  readonly blocked?: NodeView['blocked'];
}

export const reachedIn = <Host extends AskedHost>(hosts: readonly Host[]) =>
  hosts.flatMap(({ state, ...host }) => (isReached(state) ? [{ ...host, state }] : []));

const isReached = (state: AskedHost['state']): state is NodeState => !('unreachable' in state);
