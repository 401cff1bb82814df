import type { z } from 'zod';
import { ClusterModel, NodeModel } from '../settings/model.ts';
import { commaSeparated } from '../settings/types.ts';

/** What the questions and the rules of machines know besides the answers of the hosts. */

export const MachineCluster = ClusterModel.omit({
  balancer_hosts: true,
  cluster_name: true,
  common_kubelet_config: true,
  inventory_dir: true,
  patterns: true,
  places: true,
  skipped_hosts: true,
  snapshots: true,
  workers: true,
});
export type MachineCluster = z.output<typeof MachineCluster>;

export const MachineNode = NodeModel.omit({ api_server: true, other_api_servers: true, places: true });
export type MachineNode = z.output<typeof MachineNode>;

/**
 * What is about to happen. `join`: bootstrap.yml or a playbook that adds nodes prepares the hosts. `maintenance`: any
 * other work on running nodes. `doctor` and `plan` are the commands, which change nothing.
 */
export const occasions = ['doctor', 'plan', 'join', 'upgrade', 'maintenance'] as const;
export type Occasion = (typeof occasions)[number];

/** Whether the hosts are judged for the roles that prepare a node. `hlb doctor` says what bootstrap.yml would say. */
export const prepares = (before: Occasion): boolean => before === 'join' || before === 'doctor';

/** Whether kubeadm is told to ignore one of its preflight checks. It reads their names in any case. */
export const ignoresCheck = (cluster: MachineCluster, name: string): boolean =>
  cluster.ignore_preflight_errors.flatMap(commaSeparated).some((one) => one.toLowerCase() === name.toLowerCase());
