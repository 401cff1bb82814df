import { z } from 'zod';
import { defaultPlace } from '../ha/balancer-place.ts';
import {
  bool,
  clusterConfiguration,
  filledText,
  flags,
  integer,
  labels,
  passingThrough,
  port,
  taint,
  text,
  textLike,
  texts,
} from './setting-types.ts';

/** What another value of a setting does to a running cluster. */
export interface Change {
  /** `none`: the value is read when it is next needed, and nothing that runs has to change. */
  readonly kind: 'playbook' | 'refused' | 'none';
  /** A sentence that names the playbook, or gives the reason of the refusal. */
  readonly effect: string;
}

export const topics = [
  'Cluster',
  'Balancers',
  'Kubernetes',
  'Nodes',
  'Network',
  'Maintenance',
  'Checks of hosts',
] as const;

interface About {
  readonly topic: (typeof topics)[number];
  readonly description: string;
  readonly change: Change;
  /** Describes a default that depends on the inventory; topology.ts computes it. */
  readonly computedDefault?: string;
  /** A value in YAML. `hlb init` writes the settings that have one as comments. */
  readonly example?: string;
}

const about = new WeakMap<z.core.$ZodType, About>();

function setting<Schema extends z.ZodType>(schema: Schema, what: About): Schema {
  about.set(schema, what);
  return schema;
}

const applied = (effect: string): Change => ({ kind: 'playbook', effect });
const refused = (effect: string): Change => ({ kind: 'refused', effect });
const none = (effect: string): Change => ({ kind: 'none', effect });

const nextRun = none('The next run uses it.');
const onJoin = none('Hosts that join later use it.');
const onBootstrap = applied('bootstrap.yml applies it.');
const configured = applied('configure.yml applies it, one node at a time, and restarts what reads it.');
const throughApi = applied('configure.yml applies it through the API; nothing restarts.');
const inCertificates = refused('The endpoint is in the certificates and kubeconfigs; another one needs a new cluster.');
const inUse = refused('Running pods and services have addresses of the old range; another one needs a new cluster.');
const replacesKubeVip = applied('bootstrap.yml replaces kube-vip on one control plane after the other.');

const ranges = String.raw`[\da-fA-F.:]+/\d+(,[\da-fA-F.:]+/\d+)?`;

/** The settings that have one value in the whole cluster. */
export const ClusterSettings = z.object({
  cluster_name: setting(filledText.exactOptional(), {
    topic: 'Cluster',
    description: 'The name that confirms changes that cannot be undone, and names snapshots and kubeconfigs.',
    computedDefault: 'the name of the inventory file, without its extension',
    change: none('New snapshots and kubeconfigs get the new name.'),
  }),
  kubernetes_version: setting(textLike(/^v\d+\.\d+\.\d+([-+].+)?$/, 'a version such as v1.35.1').default('v1.34.9'), {
    topic: 'Cluster',
    description: 'The version of Kubernetes.',
    change: applied('upgrade.yml upgrades the nodes, one after the other.'),
  }),
  kubernetes_packages: setting(bool.default(true), {
    topic: 'Cluster',
    description: 'Whether hlb installs the Kubernetes packages and their repository.',
    change: none('Upgrades and hosts that join later use it.'),
  }),
  package_folder: setting(text.default(''), {
    topic: 'Cluster',
    description:
      'A folder on the controller with the packages of kubeadm, kubelet and kubectl, for upgrades of nodes that reach no repository.',
    change: nextRun,
  }),
  snapshots: setting(filledText.exactOptional(), {
    topic: 'Cluster',
    description: 'The folder of etcd snapshots on the controller. Old ones are removed, so each cluster needs its own.',
    computedDefault: '`snapshots/CLUSTER_NAME` beside the inventory',
    change: none('New snapshots are saved there.'),
  }),
  encrypt_secrets: setting(bool.default(false), {
    topic: 'Cluster',
    description: 'Whether the API servers encrypt Secrets in etcd.',
    change: applied('rotate-encryption-key.yml turns encryption on. No playbook turns it off.'),
    example: 'true',
  }),
  encryption_file: setting(textLike(/^\//, 'an absolute path').default('/etc/kubernetes/enc/config.yaml'), {
    topic: 'Cluster',
    description: 'The encryption configuration on the control planes. Its folder must contain no other files.',
    change: refused('rotate-encryption-key.yml stops if the API servers use another file.'),
  }),
  rotate_after: setting(integer(0).default(90), {
    topic: 'Cluster',
    description: 'Days until rotate-encryption-key.yml replaces a key; 0 replaces it whatever its age.',
    change: nextRun,
  }),

  lb_placement: setting(z.enum(['static_pod', 'service', 'external', 'kube_vip']).default('static_pod'), {
    topic: 'Balancers',
    description:
      'Where the balancer runs: as a static pod or a systemd service on every node, on the hosts of the group "balancers", or as an address that the control planes share.',
    change: applied(
      'migrate-balancers.yml moves the balancers between static_pod and service, one node at a time. Other moves need a new cluster.',
    ),
    example: 'static_pod',
  }),
  lb_port: setting(port.default(defaultPlace.port), {
    topic: 'Balancers',
    description: 'The port on which the balancers accept requests.',
    change: applied('migrate-balancers.yml moves the nodes to the new port while both are served.'),
  }),
  lb_image: setting(filledText.default('docker.io/library/haproxy:lts'), {
    topic: 'Balancers',
    description: 'The image of balancers that run as static pods.',
    change: applied('migrate-balancers.yml replaces the pods, one node at a time.'),
  }),
  api_port: setting(port.default(6443), {
    topic: 'Balancers',
    description: 'The port of the API servers.',
    change: refused('The API servers listen on the old port, and no balancer would find them.'),
  }),
  control_plane_endpoint: setting(
    textLike(/^(\S+:\d+)?$/, 'an address and a port, such as api.example.org:16443').default(''),
    {
      topic: 'Balancers',
      description:
        'The address and port at which all nodes reach the API, such as a DNS name of several external balancers. If empty, it follows from "lb_placement".',
      change: inCertificates,
    },
  ),
  lb_servers: setting(
    z.array(z.strictObject({ name: filledText, address: filledText, port: port.default(6443) })).exactOptional(),
    {
      topic: 'Balancers',
      description: 'The API servers that the balancers list, each with "name", "address" and "port".',
      computedDefault: 'the control planes that are not in the group "retiring"',
      change: applied('update-backends.yml loads the list into the balancers, one at a time.'),
    },
  ),
  vip_address: setting(text.default(''), {
    topic: 'Balancers',
    description: 'The address that the control planes share, if "lb_placement" is kube_vip.',
    change: inCertificates,
  }),
  vip_name: setting(text.default(''), {
    topic: 'Balancers',
    description: 'A name for "vip_address", which hlb writes to /etc/hosts.',
    change: inCertificates,
  }),
  kube_vip_image: setting(filledText.default('ghcr.io/kube-vip/kube-vip:v1.0.2'), {
    topic: 'Balancers',
    description: 'The image of kube-vip.',
    change: replacesKubeVip,
  }),

  kubeadm_config: setting(clusterConfiguration.default({}), {
    topic: 'Kubernetes',
    description:
      'Fields of kubeadm\'s ClusterConfiguration. "extraArgs" may be a mapping, in which a list repeats a flag.',
    change: applied(
      'configure.yml applies it, one control plane at a time. Another "networking.dnsDomain" is refused.',
    ),
    example: '{apiServer: {certSANs: [api.example.org]}}',
  }),
  control_plane_files: setting(texts.default([]), {
    topic: 'Kubernetes',
    description:
      'Files that flags name, such as an audit policy. Each PATH begins at the folder of the inventory, and is copied to /etc/kubernetes/PATH.',
    change: configured,
  }),
  kubeadm_patches: setting(text.default(''), {
    topic: 'Kubernetes',
    description: "A folder of kubeadm's patches. Its path begins at the folder of the inventory.",
    change: configured,
  }),
  kube_proxy: setting(bool.default(true), {
    topic: 'Kubernetes',
    description: 'Whether the cluster gets kube-proxy. Turn it off only if the network plugin replaces it.',
    change: applied('configure.yml installs kube-proxy. One that is turned off keeps running until you delete it.'),
  }),
  kube_proxy_config: setting(passingThrough({}).default({}), {
    topic: 'Kubernetes',
    description: 'Fields of a KubeProxyConfiguration.',
    change: applied('configure.yml applies it and restarts kube-proxy.'),
    example: '{mode: nftables}',
  }),
  pods_on_control_planes: setting(bool.default(false), {
    topic: 'Kubernetes',
    description: 'Whether ordinary pods may run on the control planes.',
    change: throughApi,
    example: 'true',
  }),
  cgroup_driver: setting(z.enum(['systemd', 'cgroupfs']).default('systemd'), {
    topic: 'Kubernetes',
    description:
      'The cgroup driver of kubelet and containerd. Use cgroupfs only where systemd does not own the cgroups.',
    change: refused('kubelet and containerd must change it together, without pods: drain and reinstall each node.'),
  }),
  kubeadm_skip_phases: setting(texts.default([]), {
    topic: 'Kubernetes',
    description: 'Phases that "kubeadm init" skips.',
    change: none('It is read when the cluster is created. configure.yml installs an add-on that is no longer skipped.'),
  }),
  ignore_preflight_errors: setting(texts.default([]), {
    topic: 'Kubernetes',
    description: 'Names of kubeadm\'s preflight checks that may fail; "all" is refused.',
    change: onJoin,
  }),

  network_plugin: setting(filledText.default('bridge'), {
    topic: 'Network',
    description:
      'bridge: the standard CNI plugins and routes, for nodes on one network. none: you install a plugin. Otherwise the manifest of a plugin, as a URL or a file beside the inventory.',
    change: applied('bootstrap.yml gives it to a cluster that has no plugin. It never replaces a plugin.'),
    example: 'bridge',
  }),
  network_plugin_images: setting(texts.default([]), {
    topic: 'Network',
    description: 'Images of the plugin as tar files beside the inventory, for nodes that reach no registry.',
    change: onBootstrap,
  }),
  pod_subnet: setting(
    textLike(new RegExp(`^(${ranges})?$`), 'a range such as 10.244.0.0/16, or an empty text').exactOptional(),
    {
      topic: 'Network',
      description:
        'The addresses of pods; two ranges with a comma for IPv4 and IPv6. Empty if the network plugin has its own.',
      computedDefault: '`10.244.0.0/16`, or `fd00:10:244::/56` if a control plane has an IPv6 address',
      change: inUse,
      example: '10.244.0.0/16',
    },
  ),
  service_subnet: setting(textLike(new RegExp(`^${ranges}$`), 'a range such as 10.96.0.0/12').exactOptional(), {
    topic: 'Network',
    description: 'The addresses of services; two ranges with a comma for IPv4 and IPv6.',
    computedDefault: '`10.96.0.0/12`, or `fd00:10:96::/112` if a control plane has an IPv6 address',
    change: inUse,
    example: '10.96.0.0/12',
  }),
  network_seconds: setting(integer(0).default(600), {
    topic: 'Network',
    description: 'Seconds until every node must be ready after the plugin was installed.',
    change: nextRun,
  }),
  network_proof_image: setting(text.default('registry.k8s.io/e2e-test-images/busybox:1.36.1-1'), {
    topic: 'Network',
    description: 'A busybox image for the pods that test the network at the end of bootstrap.yml. Empty: no test.',
    change: nextRun,
  }),
  network_proof_seconds: setting(integer(0).default(90), {
    topic: 'Network',
    description: 'Seconds for the pods of that test to start, and again for them to get their answers.',
    change: nextRun,
  }),

  allow_unknown: setting(texts.default([]), {
    topic: 'Maintenance',
    description: 'Nodes that are switched off for a while. Maintenance and add-worker.yml skip them.',
    change: nextRun,
  }),
  drain_seconds: setting(integer(0).default(3), {
    topic: 'Maintenance',
    description: 'Seconds that requests have to end after an API server was drained.',
    change: nextRun,
  }),
  return_seconds: setting(integer(0).default(300), {
    topic: 'Maintenance',
    description: 'Seconds until a node must be back in service.',
    change: nextRun,
  }),
  maintenance_eviction: setting(
    z
      .strictObject({
        timeout: integer(0).default(600),
        delete_emptydir_data: bool.default(false),
        force: bool.default(false),
      })
      .prefault({}),
    {
      topic: 'Maintenance',
      description:
        'How maintenance drains a node: the seconds that pods have to leave, and whether it deletes pods with local data or without a controller.',
      change: nextRun,
    },
  ),
  drain_force: setting(bool.default(false), {
    topic: 'Maintenance',
    description: 'Whether the removal of a node deletes pods without a controller, which nothing recreates.',
    change: nextRun,
  }),
  renew_within: setting(integer(0).default(90), {
    topic: 'Maintenance',
    description: 'Days: certificates that expire within them are renewed.',
    change: applied('renew-certificates.yml renews the certificates that are then due.'),
  }),

  clock_seconds: setting(integer(0).default(60), {
    topic: 'Checks of hosts',
    description: "Seconds that the clock of a host may differ from the controller's before playbooks refuse the host.",
    change: nextRun,
  }),
  doctor_clock_seconds: setting(integer(0).default(3), {
    topic: 'Checks of hosts',
    description: 'Seconds that the clock of a host may differ from the controller\'s before "hlb doctor" reports it.',
    change: nextRun,
  }),
  doctor_free_percent: setting(integer(0).default(15), {
    topic: 'Checks of hosts',
    description: 'The free part of a disk, in percent, below which kubelet removes images and pods.',
    change: nextRun,
  }),
  doctor_processors: setting(integer(0).default(2), {
    topic: 'Checks of hosts',
    description: 'The processors that a control plane needs.',
    change: nextRun,
  }),
  doctor_memory_mb: setting(integer(0).default(1700), {
    topic: 'Checks of hosts',
    description: 'The memory that a control plane needs, in megabytes.',
    change: nextRun,
  }),
});
export type ClusterSettings = z.output<typeof ClusterSettings>;

/** The settings that may differ between groups and hosts. */
export const HostSettings = z.object({
  node_address: setting(filledText.exactOptional(), {
    topic: 'Nodes',
    description: 'The address at which the other nodes reach the host. A control plane needs an IP address.',
    computedDefault: '`ansible_host`, or the name of the host',
    change: applied(
      'update-backends.yml gives the balancers the address. No playbook moves a node to another address.',
    ),
  }),
  node_name: setting(filledText.exactOptional(), {
    topic: 'Nodes',
    description: 'The name of the Node in Kubernetes.',
    computedDefault: 'the name of the host, in lower case',
    change: refused('A node keeps the name with which it joined: remove it, and add it again.'),
  }),
  node_ips: setting(
    textLike(/^([\da-fA-F.:]+(,[\da-fA-F.:]+)?)?$/, 'addresses such as 10.0.0.11,fd00::11').default(''),
    {
      topic: 'Nodes',
      description:
        'The addresses of the Node; two with a comma for IPv4 and IPv6. If empty, "node_address" if the host has it, or else the address of the default route.',
      change: applied('configure.yml restarts kubelet with the addresses. With an empty value, a node keeps its own.'),
    },
  ),
  node_labels: setting(labels.default({}), {
    topic: 'Nodes',
    description: 'Labels of the Node.',
    change: throughApi,
    example: '{topology.kubernetes.io/zone: a}',
  }),
  node_taints: setting(z.array(taint).default([]), {
    topic: 'Nodes',
    description: 'Taints of the Node, each with "key", "effect" and an optional "value".',
    change: throughApi,
  }),
  node_packages: setting(texts.default(['containerd', 'conntrack', 'socat', 'ethtool', 'iptables', 'openssl']), {
    topic: 'Nodes',
    description: "The distribution's packages that a node needs; empty if its image contains them.",
    change: onBootstrap,
  }),
  node_kernel_modules: setting(texts.default(['br_netfilter', 'overlay']), {
    topic: 'Nodes',
    description: 'The kernel modules that a node loads.',
    change: onBootstrap,
  }),
  node_sysctls: setting(z.record(z.string(), text).default({}), {
    topic: 'Nodes',
    description: 'Kernel parameters, in addition to those for forwarding and bridges that hlb sets.',
    change: onBootstrap,
  }),
  before_node: setting(text.default(''), {
    topic: 'Maintenance',
    description: 'The absolute path of a file with your own tasks, which run before the maintenance of each node.',
    change: nextRun,
  }),
  after_node: setting(text.default(''), {
    topic: 'Maintenance',
    description: 'The absolute path of a file with your own tasks, which run after the maintenance of each node.',
    change: nextRun,
  }),
  kubelet_config: setting(passingThrough({}).default({}), {
    topic: 'Kubernetes',
    description: 'Fields of a KubeletConfiguration.',
    change: configured,
    example: '{maxPods: 200}',
  }),
  kubelet_flags: setting(flags.default([]), {
    topic: 'Kubernetes',
    description: 'Flags of kubelet that have no field in "kubelet_config". They may be a mapping, such as {v: 2}.',
    change: configured,
  }),
  vip_interface: setting(filledText.default('eth0'), {
    topic: 'Balancers',
    description: 'The interface on which a control plane announces "vip_address".',
    change: replacesKubeVip,
  }),
  lb_health_port: setting(port.default(defaultPlace.healthPort), {
    topic: 'Balancers',
    description: 'The port on the loopback address at which a balancer reports its state.',
    change: refused('The guards would not find the balancers that run, and would stop every rollout.'),
  }),
});
export type HostSettings = z.output<typeof HostSettings>;

export interface Setting extends About {
  readonly name: string;
  readonly schema: z.ZodType;
  /** Whether groups and hosts may have different values. */
  readonly perHost: boolean;
}

function listed(shape: Readonly<Record<string, z.ZodType>>, perHost: boolean): readonly Setting[] {
  return Object.entries(shape).map(([name, schema]) => {
    const what = about.get(schema);
    if (what === undefined) throw new Error(`The setting "${name}" has no description`);
    return { name, schema, perHost, ...what };
  });
}

/** All settings by name. */
export const settings: ReadonlyMap<string, Setting> = new Map(
  [...listed(ClusterSettings.shape, false), ...listed(HostSettings.shape, true)].map((one) => [one.name, one]),
);
