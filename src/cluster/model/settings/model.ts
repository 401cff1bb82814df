import { z } from 'zod';
import { externalEtcd, passingThrough } from './types.ts';
import { ClusterSettings, HostSettings } from './all.ts';

const names = z.array(z.string());

export const ApiServer = z.object({ name: z.string(), address: z.string(), port: z.int() });
export type ApiServer = z.output<typeof ApiServer>;

/**
 * "file:line:column" of the definition that won, for every field of Kubernetes' configurations and every level above it.
 * The keys are dotted paths as the operator wrote them, such as `kubeadm_config.apiServer.extraVolumes.0.name`.
 */
const places = z.record(z.string(), z.string());

export const settingsOfNewClusters = ['snapshots', 'backup_identity', 'backup_hours', 'encrypt_secrets'] as const;

/** The variable `hlb_cluster`: the cluster as its inventory describes it, regardless of `--limit`. */
export const ClusterModel = z.object({
  ...ClusterSettings.shape,
  cluster_name: z.string(),
  snapshots: z.string(),
  /** `snapshots`, and other folders in which a restore looks for backups. */
  backup_folders: names.default([]),
  backup_identity: z.string().default(''),
  backup_hours: z.int().default(0),
  encrypt_secrets: z.boolean().default(false),
  /** Those of these settings that the inventory leaves out. A default changes no existing cluster. */
  defaulted: z.array(z.enum(settingsOfNewClusters)).default([]),
  pod_subnet: z.string(),
  service_subnet: z.string(),
  https_proxy: z.string(),
  /** The value of NO_PROXY: the cluster's own names and addresses, and those of the setting. */
  no_proxy: z.string(),
  /** The variables for programs that download, in lower and upper case. Empty without a proxy. */
  proxy_environment: z.record(z.string(), z.string()),
  /** The address and port at which every node reaches the API. */
  endpoint: z.string(),
  /** What the balancers list: the control planes without those in the group "retiring". */
  api_servers: z.array(ApiServer),
  control_planes: z.array(
    z.object({ name: z.string(), address: z.string(), node_name: z.string(), retiring: z.boolean() }),
  ),
  workers: names,
  /** As a number of workers. */
  worker_batch: z.int().default(1),
  /** The groups that have workers, as `groups` of a rollout takes them; empty without the setting. */
  worker_groups: z.array(z.object({ group: z.string(), batch: z.int() })).default([]),
  workers_by_group: z.record(z.string(), names).default({}),
  /** The largest of `worker_batch` and the batches of the groups. */
  largest_worker_batch: z.int().default(1),
  /** The hosts that run a balancer, without skipped ones. */
  balancer_hosts: names,
  /** The hosts that entries of `allow` name, by code. */
  allowed: z.record(z.string(), names).default({}),
  /** Whether `api/downtime` is allowed. */
  accept_downtime: z.boolean().default(false),
  /** The hosts for which `host/unreachable` is allowed. */
  skipped_hosts: names,
  /** The names of their Nodes. A name that the inventory lacks counts as that of a Node. */
  skipped_nodes: names.default([]),
  /** The etcd of `kubeadm_config.etcd.external`; null if kubeadm runs etcd on the control planes. */
  external_etcd: externalEtcd.nullable().default(null),
  /** Whether a control plane or the pods have IPv6 addresses. */
  ipv6: z.boolean(),
  inventory_dir: z.string(),
  /** The top-level fields of `kubelet_config` that have the same value on all nodes. */
  common_kubelet_config: passingThrough({}),
  /** Patterns for `hosts:`, which name only groups that exist. None has a skipped worker. */
  patterns: z.object({
    nodes: z.string(),
    nodes_not_skipped: z.string(),
    workers_not_skipped: z.string(),
    nodes_and_balancers: z.string(),
  }),
  places,
});
export type ClusterModel = z.output<typeof ClusterModel>;

/** The variable `hlb_node`: one host as the inventory describes it. Hosts outside the cluster have one too. */
export const NodeModel = z.object({
  ...HostSettings.shape,
  /** The codes that are allowed for this host. */
  allow: names.default([]),
  node_address: z.string(),
  node_name: z.string(),
  /** The name in the inventory. */
  name: z.string(),
  /** Which of `node_address` and `node_name` the inventory sets. The others are defaults. */
  stated: z.array(z.enum(['node_address', 'node_name'])).default([]),
  is_node: z.boolean(),
  /** Whether the host is in the group "control_plane", retiring or not. */
  is_control_plane: z.boolean(),
  retiring: z.boolean(),
  skipped: z.boolean(),
  runs_balancer: z.boolean(),
  /** Whether kubeadm runs a member of etcd there. */
  runs_etcd: z.boolean().exactOptional(),
  /** The address on which the host's balancer listens for clients. */
  balancer_address: z.string(),
  /** The host's entry of `api_servers`. */
  api_server: ApiServer.nullable(),
  other_api_servers: z.array(ApiServer),
  places,
});
export type NodeModel = z.output<typeof NodeModel>;
