import { z } from 'zod';

/** What nodes, the API and etcd reported. The modules `node_info` and `cluster_info` return it. */

/** A question without an answer is never taken for an answer that something is absent. */
export type Answer<T> =
  | { readonly answered: true; readonly value: T }
  | { readonly answered: false; readonly reason: string };

export const answered = <T>(value: T) => ({ answered: true, value }) as const;
export const unanswered = (reason: string) => ({ answered: false, reason }) as const;
export const notAsked = unanswered('it was not asked');

export const answer = <S extends z.ZodType>(value: S, description: string) =>
  z
    .union([
      z.object({ answered: z.literal(true), value }),
      z.object({ answered: z.literal(false), reason: z.string() }),
    ])
    .meta({ description: `${description}. Has \`answered\`, and \`value\` or the \`reason\` why there is none` });

function optionalAnswer<S extends z.ZodType>(value: S, description: string) {
  const whole = answer(value, description);
  return whole.exactOptional().meta({ ...whole.meta() });
}

export const flag = (description: string) => z.boolean().meta({ description });
const optionalFlag = (description: string) => z.boolean().exactOptional().meta({ description });
export const text = (description: string) => z.string().meta({ description });
export const count = (description: string) => z.int().meta({ description });

/** Missing certificates are left out. `days` are those until it expires. */
const Certificates = z.object({
  leaves: z.array(z.object({ name: z.string(), days: z.int(), renewable: z.boolean() })),
  authorities: z.array(z.object({ name: z.string(), days: z.int() })),
});
export type Certificates = z.output<typeof Certificates>;

/** A static pod of the control plane. Times are milliseconds since the epoch, by the clock of the host. */
const ComponentState = z.object({
  name: z.string(),
  /** `stopped`: a restart has moved it out of kubelet's directory. */
  manifest: z.enum(['present', 'stopped', 'absent']),
  /** Null if no container runs. */
  started_at: z.int().nullable(),
  /** The certificates that it reads when it starts. `changed_at` is null if the file is gone. */
  files: z.array(z.object({ path: z.string(), changed_at: z.int().nullable() })),
});
export type ComponentState = z.output<typeof ComponentState>;

const Versions = z.object({
  kubeadm: z.string(),
  /** The installed one. After an interrupted upgrade, another one may run. */
  kubelet: z.string(),
  /** By component, without etcd, which has its own versions. Null on a host without an API server. */
  pods: z.record(z.string(), z.string()).nullable(),
  /** The minor version that the API server emulates, such as 1.33. */
  emulated: z.string().exactOptional(),
  /** The version in the manifest of etcd, such as 3.6.8, also while hlb has stopped it. */
  etcd: z.string().exactOptional(),
});
export type Versions = z.output<typeof Versions>;

/** The kubelet that runs, and the one that its unit would start. */
const KubeletProcess = z.object({
  /** The path of the program that an upgrade replaces; empty without one. */
  installed: z.string(),
  /** The paths of the program that runs, and of the one in the unit. */
  programs: z.array(z.string()),
  /** The flags that tie the running kubelet to its Node, and that its next start would lack. */
  lost_flags: z.array(z.string()),
  /** The value of --node-ip at the next start, and whether it comes from another file than kubeadm's. */
  node_ips: z.string(),
  has_own_node_ips: z.boolean(),
  /** The name of its Node at the next start. */
  name: z.string(),
  /** It changes with each boot of the host. */
  boot_id: z.string(),
});
export type KubeletProcess = z.output<typeof KubeletProcess>;

/** The causes for which a host of a cluster stops working. */
const NodeHealth = z.object({
  /** A file system of Kubernetes on which nothing more can be written. */
  full_disk: z.object({ path: z.string(), free_mb: z.int() }).nullable(),
  containerd_stopped: z.boolean(),
  /** The day on which the client certificate of kubelet has expired. Empty while it is valid. */
  kubelet_expired: z.string(),
  /** Whether the host has hlb's configuration of a balancer, and nothing listens on its port. */
  balancer_stopped: z.boolean(),
  /** The API servers that are out of use in the host's balancer. Absent if no balancer of hlb answers. */
  drained: z.array(z.string()).exactOptional(),
  /** The missing or damaged files without which the running balancer would not start again. */
  balancer_files: z.array(z.string()).exactOptional(),
  /** Whether the node uses the endpoint of the inventory, and no API server answers there. */
  endpoint_silent: z.boolean(),
  /** Whether an interface of this control plane has the address of kube-vip. */
  holds_vip: z.boolean().default(false),
  /** The components whose manifest is no pod. */
  damaged_manifests: z.array(z.string()),
  /** Set if the file of kubelet is missing or is not a KubeletConfiguration. */
  kubelet_config_damaged: z.literal(true).exactOptional(),
  /** Set if an upgrade needs instance-config.yaml, and that is missing or damaged. */
  instance_config_damaged: z.literal(true).exactOptional(),
  /** The files that define the same static pod as another file. */
  rival_manifests: z.array(z.string()).exactOptional(),
  /** The certificates, keys, kubeconfigs and files of etcd that the node needs and does not have. */
  missing_files: z.array(z.string()).exactOptional(),
  /** What is wrong with those that it has, by path. */
  damaged_files: z.record(z.string(), z.string()).exactOptional(),
  /** The keys of CAs that a control plane does without, as with an external CA. */
  external_keys: z.array(z.string()).exactOptional(),
  has_kubelet_certificate: z.literal(true).exactOptional(),
  /** The fingerprints of the keys that all control planes must share, by the file that publishes each. */
  shared_keys: z.record(z.string(), z.array(z.string())).exactOptional(),
  kubelet: KubeletProcess.exactOptional(),
  /** Those of kubelet and containerd that have exited, and that systemd is about to start again. */
  keeps_exiting: z.array(z.string()).exactOptional(),
  addresses: z.array(z.string()).exactOptional(),
  /** Set if the node has hlb's pod network "bridge". */
  has_bridge: z.literal(true).exactOptional(),
  /** To whom hlb has opened the ports of etcd and kubelet in firewalld; absent if it has not configured one. */
  firewalld: z.enum(['zone', 'cluster']).exactOptional(),
  /** Set if containerd runs without its CRI plugin. */
  lacks_cri: z.literal(true).exactOptional(),
  /** The rule of the chain FORWARD that stops the traffic of pods. */
  blocking_rule: z.string().exactOptional(),
  /** Whether the host can connect to the Service "kubernetes". Absent without kube-proxy. */
  reaches_service: z.boolean().exactOptional(),
  /** When kube-proxy has last started or seen a change, in milliseconds since the epoch by the clock of the host. */
  proxy_changed_at: z.number().exactOptional(),
  /** Why parts of its health cannot be shown. */
  unproven: z.array(z.string()).exactOptional(),
  /** For how long the oldest process of kubeadm has been running. */
  kubeadm_seconds: z.int().exactOptional(),
  /** For components that do not run: the error with which each has ended. */
  crashes: z.record(z.string(), z.string()),
  /** Why the member of etcd does not serve. It is asked only while the API server is not ready, and empty otherwise. */
  etcd_problem: z.string(),
  /** The DNS server of the pods, and whether it has resolved the Service "kubernetes". Null if it was not asked. */
  dns: z.object({ server: z.string(), answers: z.boolean() }).nullable(),
});
export type NodeHealth = z.output<typeof NodeHealth>;

export const clockOffset = count(
  "Seconds that the clock of the host is ahead of the controller's; negative if it is behind",
);

export const unfinished = z.enum(['', 'init', 'join']).default('').meta({
  description: 'The command of kubeadm that has begun on the host and has not finished: init, join or empty',
});

/** The backup with which a restore has begun: its checksum, and its file on the controller. */
export const RestoreMark = z.object({ id: z.string(), file: z.string() });
export type RestoreMark = z.output<typeof RestoreMark>;

/** An operation that has begun and has not finished, with what its next run needs. */
export const OpenOperation = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('restore'), file: z.string() }),
  z.object({ kind: z.literal('recovery'), lost: z.array(z.string()) }),
  z.object({ kind: z.literal('downgrade'), version: z.string() }),
  z.object({ kind: z.literal('shutdown') }),
]);
export type OpenOperation = z.output<typeof OpenOperation>;

export const NodeState = z.object({
  belongs: flag('Whether the host has files of a cluster, of an interrupted join too'),
  joined: flag('Whether its kubelet has joined a cluster, and kubeadm has finished'),
  unfinished,
  removed: optionalFlag('True if hlb has removed the host from this cluster, and it has not joined since'),
  control_plane: flag('Whether it has the manifest of an API server'),
  api_ready: flag("Whether its API server answers 200 to /readyz, with a certificate of the cluster's CA"),
  problem: text('Reason why the API server is not ready; empty if it is ready'),
  ca: z.array(z.string()).meta({ description: "SHA-256 fingerprints of the cluster's CA on the host" }),
  endpoint_answers: flag('Whether an API server answers this host at the endpoint of the inventory'),
  node_name: text('Name under which its kubelet acts; on a new host, the host name in lower case'),
  version: text('Version of the installed kubelet, such as v1.34.9; empty without one'),
  endpoint: text('Address at which a joined host reaches its cluster, such as 127.0.0.1:16443'),
  moving: z
    .boolean()
    .default(false)
    .meta({ description: 'Whether move-endpoint.yml has begun on the host and has not ended' }),
  rotates_ca: optionalFlag('True if rotate-ca.yml has begun on the host and has not ended'),
  api_port: count('Port of the API server that the host runs; 0 without one'),
  cgroup_driver: text('The cgroup driver of a joined host; empty on others'),
  balancer: text('How the balancer runs on a joined host: static_pod, service or empty'),
  foreign_balancer: optionalFlag('True if the balancer reads a configuration that hlb does not manage'),
  stand_in: optionalFlag('True if an interrupted run has left a stand-in of the balancer'),
  restoring: RestoreMark.exactOptional().meta({
    description: 'If restore-cluster.yml has begun on the host and has not finished: `id` and `file` of its backup',
  }),
  open_operation: OpenOperation.exactOptional().meta({
    description:
      'If a restore of etcd, a recovery, a downgrade or a shutdown has begun and has not finished: its `kind` and its input',
  }),
  kubespray: optionalFlag('True if Kubespray manages the host'),
  kube_vip: flag('Whether it has the manifest of kube-vip'),
  kubelet_healthy: flag('Whether the kubelet of a joined host answers 200 to /healthz'),
  reboot_required: flag('Whether a package asks for a reboot'),
  clock_offset: clockOffset,
  certificates: answer(
    Certificates,
    'The `leaves` and `authorities` of a control plane, with the `days` they have left',
  ),
  components: answer(
    z.array(ComponentState),
    'The static pods of a control plane: when each has started, and when its certificates changed',
  ),
  versions: answer(Versions, 'The versions of `kubeadm`, `kubelet` and the static `pods`'),
  health: NodeHealth.exactOptional().meta({
    description: 'If it was gathered: the state of the disks, containerd, the balancer, crashed components and DNS',
  }),
});
export type NodeState = z.output<typeof NodeState>;

/** A Node object of the API. */
const KubeNode = z.object({
  ready: z.boolean(),
  /** Of a Node that is not ready: the reason, and whether the cause is that kubelet reports nothing. */
  problem: z.object({ message: z.string(), silent: z.boolean() }).exactOptional(),
  /** The other conditions of Kubernetes that are true, such as DiskPressure, each with its message. */
  pressures: z.array(z.string()).exactOptional(),
  /** Of the machine that has reported last. */
  boot_id: z.string().exactOptional(),
  /** Milliseconds since the epoch. */
  created_at: z.number().exactOptional(),
  /** Of the kubelet that runs. */
  version: z.string(),
  /** Those of the type InternalIP. */
  addresses: z.array(z.string()).default([]),
  allocatable: z.record(z.string(), z.string()).exactOptional(),
  /** Set if its pods may request all of its CPU. */
  reserves_nothing: z.literal(true).exactOptional(),
  cordoned_by_hlb: z.boolean(),
  labels: z.record(z.string(), z.string()),
  annotations: z.record(z.string(), z.string()),
  taints: z.array(z.object({ key: z.string(), value: z.string(), effect: z.string() })),
});
export type KubeNode = z.output<typeof KubeNode>;

export const Etcd = z.object({
  members: z.array(
    z.object({
      id: z.string(),
      /** Empty if the member has not started yet. */
      name: z.string(),
      addresses: z.array(z.string()),
      learner: z.boolean(),
      healthy: z.boolean(),
      problem: z.string(),
    }),
  ),
  voting: z.int(),
  healthy: z.int(),
});
export type Etcd = z.output<typeof Etcd>;

/** Sizes are in bytes. */
const EtcdStorage = z.object({
  quota: z.int(),
  revision: z.int(),
  no_space: z.boolean(),
  /** How many clusters of etcd answer at the addresses of the members. */
  clusters: z.int(),
  /** Those that answer. `used` is the part of `size` that a defragmentation keeps. */
  members: z.array(z.object({ address: z.string(), size: z.int(), used: z.int() })),
});
export type EtcdStorage = z.output<typeof EtcdStorage>;

/** Times are milliseconds since the epoch. A component that elects no leader has no lease. */
const Leaders = z.object({
  now: z.int(),
  leases: z.array(z.object({ name: z.string(), renewed_at: z.int(), seconds: z.int() })),
});
export type Leaders = z.output<typeof Leaders>;

const DeadWebhook = z.object({
  name: z.string(),
  configuration: z.string(),
  namespace: z.string(),
  service: z.string(),
  /** Set if the Service does not exist. */
  lacks_service: z.literal(true).exactOptional(),
});
export type DeadWebhook = z.output<typeof DeadWebhook>;

const ClusterObjects = z.object({
  problems: z.array(
    z.object({
      /** What stops working. */
      purpose: z.enum(['cluster', 'join', 'kube-proxy', 'coredns', 'bridge']),
      text: z.string(),
      /** What the repair writes, such as "configmap/cluster-info". */
      objects: z.array(z.string()),
    }),
  ),
  /** Whether the cluster has nothing that kubeadm or hlb has ever stored in it. */
  is_empty: z.boolean(),
});
export type ClusterObjects = z.output<typeof ClusterObjects>;

/** Times are milliseconds since the epoch. */
const ClusterServices = z.object({
  /** The APIServices that do not answer, with the namespace of their Service. */
  unavailable: z.array(z.object({ name: z.string(), namespace: z.string(), message: z.string() })),
  /** The pods of kube-proxy and CoreDNS. `since` is when `ready` has last changed. */
  pods: z.array(
    z.object({
      app: z.string(),
      name: z.string(),
      node: z.string(),
      address: z.string(),
      ready: z.boolean(),
      since: z.number(),
      problem: z.string(),
    }),
  ),
  /** The newest Service, as NAME.NAMESPACE. */
  newest: z.object({ name: z.string(), created_at: z.number() }).nullable(),
  /** The pods of CoreDNS that do not know it. */
  stale_dns: z.array(z.string()),
  /** The NetworkPolicies, as NAMESPACE/NAME. */
  policies: z.array(z.string()).exactOptional(),
  /** One pod for each node that keeps failing to set up its network, with kubelet's message. */
  without_network: z.array(
    z.object({ node: z.string(), namespace: z.string(), name: z.string(), message: z.string() }),
  ),
});
export type ClusterServices = z.output<typeof ClusterServices>;

export const ClusterState = z.object({
  version: answer(z.string(), "The version in kubeadm's configuration of the cluster, such as v1.34.9"),
  nodes: answer(
    z.record(z.string(), KubeNode),
    'The Nodes by name, with `ready`, `version`, `addresses`, `cordoned_by_hlb`, `labels`, `annotations` and `taints`',
  ),
  etcd: answer(Etcd, 'The `members` of etcd, how many are `voting`, and how many of those are `healthy`'),
  storage: optionalAnswer(
    EtcdStorage,
    'If it was gathered: the `quota` of etcd, its alarm `no_space`, and the `size` of its `members`',
  ),
  webhooks: optionalAnswer(
    z.array(DeadWebhook),
    'If it was gathered: the admission webhooks that reject new pods for lack of a backend',
  ),
  objects: optionalAnswer(
    ClusterObjects,
    'If it was gathered: the `problems` of the objects and permissions of kubeadm',
  ),
  services: optionalAnswer(ClusterServices, 'If it was gathered: the state of APIServices, kube-proxy and CoreDNS'),
  leaders: optionalAnswer(Leaders, 'If it was gathered: the `leases` of scheduler and controller manager'),
});
export type ClusterState = z.output<typeof ClusterState>;

/** The state of a cluster that has no control plane to ask. */
export const unaskedCluster: ClusterState = { version: notAsked, nodes: notAsked, etcd: notAsked };

/** What a task with `ignore_unreachable` registers for a host that it could not reach. */
export const Unreachable = z.object({
  unreachable: z.literal(true),
  msg: z.string().default(''),
  /** Set by the survey if the login has worked, and a question has failed. */
  logged_in: z.boolean().exactOptional(),
  /** Set by the survey if the machine answers, and its host key or the login is rejected: what the operator can do. */
  rejected: z.string().exactOptional(),
});
export type Unreachable = z.output<typeof Unreachable>;

/** What the files of the project say about its cluster. */
export interface ProjectState {
  readonly clusterName: string;
  /** The file name of the backup that a restore would take. */
  readonly backup: string | undefined;
  readonly plainSnapshots: readonly string[];
  /** Why the controller cannot save a backup. */
  readonly backupObstacle: string | undefined;
  /** Whether the controller has the file of `backup_identity`. */
  readonly hasIdentity: boolean;
  /** The fingerprints of the CAs that its cluster has had; empty if it has recorded none. */
  readonly cas: readonly string[];
  /** When this controller has powered the cluster off, unless it has started it since. */
  readonly poweredOffAt?: string | undefined;
}

/** The role "open_operation" keeps this file on the control planes while an operation runs whose traces suggest another one. */
export const openOperationFile = '/etc/kubernetes/hlb/open-operation.json';

/** What the survey tells a rollout about one host. */
export const SurveyedHost = z.object({
  /** Absent if the host gave no answer. */
  state: NodeState.exactOptional(),
  unreachable: z.boolean(),
  logged_in: Unreachable.shape.logged_in,
  /** Why no rollout can work on the host. */
  msg: z.string().exactOptional(),
  /** Whether maintenance must visit the node although nothing is pending there. A missing answer counts as a reason. */
  out_of_service: z.boolean(),
  /** The components of the control plane that hlb has stopped. */
  stopped: z.array(z.string()),
  /** The API servers that are out of use in its balancer; null if that does not answer. */
  drained: z.array(z.string()).nullable(),
  /** Empty without a zone. */
  zone: z.string(),
});
