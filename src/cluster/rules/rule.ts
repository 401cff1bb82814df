import { z } from 'zod';
import { ClusterModel, NodeModel } from '../model.ts';
import type { ClusterState, KubeNode, MachineState, NodeState } from '../state.ts';
import type { Work } from './finding.ts';

/** The fields of `hlb_cluster` that rules read. Modules drop the others, so a case of a module need not list them. */
export const RuleCluster = z.object(
  ClusterModel.pick({
    api_port: true,
    cgroup_driver: true,
    clock_seconds: true,
    control_planes: true,
    endpoint: true,
    kubernetes_version: true,
    lb_placement: true,
    pod_subnet: true,
    pods_on_control_planes: true,
    renew_within: true,
    service_subnet: true,
  }).shape,
);
export type RuleCluster = z.output<typeof RuleCluster>;

/** The fields of `hlb_cluster` that the rules of `hlb doctor` read. */
export const DoctorCluster = z.object(
  ClusterModel.pick({
    doctor_clock_seconds: true,
    doctor_free_percent: true,
    doctor_memory_mb: true,
    doctor_processors: true,
    kubernetes_packages: true,
    lb_image: true,
  }).shape,
);
export type DoctorCluster = z.output<typeof DoctorCluster>;

/** The fields of `hlb_node` that rules read. */
export const RuleNode = z.object(
  NodeModel.pick({
    is_control_plane: true,
    is_node: true,
    name: true,
    node_address: true,
    node_labels: true,
    node_name: true,
    node_taints: true,
    runs_balancer: true,
    skipped: true,
  }).shape,
);
export type RuleNode = z.output<typeof RuleNode>;

/** What a rule of `hlb plan` knows about one host that has answered. */
export interface NodeView {
  readonly cluster: RuleCluster;
  readonly node: RuleNode;
  readonly state: NodeState;
  readonly api: ClusterState;
  /** Undefined if the API has no Node of this host, or has not answered. */
  readonly kubeNode: KubeNode | undefined;
  /** Whether a control plane has joined a cluster. */
  readonly clusterExists: boolean;
  /** The first control plane whose API server is ready. */
  readonly contact: string | undefined;
}

export type Rule = (view: NodeView) => Work | readonly Work[] | undefined;

/** What a rule of `hlb doctor` knows about one host. */
export interface MachineView {
  readonly cluster: DoctorCluster;
  readonly node: RuleNode;
  readonly state: MachineState;
  /** The number of hosts with the host name of this one, including it. */
  readonly namesakes: number;
}

export type MachineRule = (view: MachineView) => Work | readonly Work[] | undefined;
