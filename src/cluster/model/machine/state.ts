import { BlockList, isIP } from 'node:net';
import { z } from 'zod';
import { sameAddress } from '../../../core/address.ts';
import { Selection } from './offline-selection.ts';
import { InEffect } from './prerequisites.ts';
import { clockOffset, count, flag, text } from '../snapshot.ts';
import { Intrusion } from './intrusion.ts';

/** The clock, size, disks and name of a machine. */
export const Basics = z.object({
  joined: flag('Whether its kubelet has joined a cluster, and kubeadm has finished'),
  clock_offset: clockOffset,
  can_ntp: flag('Whether systemd has a service that sets the clock'),
  fullest_disk: z.object({ path: z.string(), free_percent: z.int() }).nullable().meta({
    description: 'The `path` and `free_percent` of the fullest disk that a node writes to; null if df lists none',
  }),
  tightest_disk: z.object({ path: z.string(), free_mb: z.int() }).nullable().default(null).meta({
    description: 'The `path` and `free_mb` of the disk with the least room for packages, images and etcd',
  }),
  ports_in_use: z.array(z.int()).meta({ description: 'Ports that the node needs and on which a program listens' }),
  unresolved_registry: text(
    "The registry of the balancer's image if the host needs it and cannot resolve it, or empty",
  ),
  service_manager: text('As `ansible_service_mgr`'),
  package_manager: text('As `ansible_pkg_mgr`'),
  processors: count('As `ansible_processor_vcpus`'),
  memory_mb: count('As `ansible_memtotal_mb`'),
  node_name: text('The host name in lower case, which kubelet takes for its Node unless it is given another'),
  hostname: text('The host name up to its first dot'),
});
export type Basics = z.output<typeof Basics>;

/** The prerequisites of a node: what is in effect now, and what the next boot will make of it. */
export const Boot = z.object({
  ...InEffect.shape,
  /** The files of hlb that are missing or differ from the inventory. */
  stale_files: z.array(z.string()),
  /** The services of a node that are installed and do not start at boot. */
  disabled_units: z.array(z.string()),
  /** The kernel parameters to which a program gives another value than hlb. */
  other_values: z.array(
    z.object({
      program: z.enum(['systemd-sysctl', 'procps', 'ufw', 'tuned']),
      path: z.string(),
      name: z.string(),
      value: z.string(),
    }),
  ),
  /** `missing`: the kernel has no such module. `disabled`, `dependency`: modprobe skips it, or one that it needs. */
  module_obstacles: z.array(z.object({ name: z.string(), obstacle: z.enum(['missing', 'disabled', 'dependency']) })),
  /** The name that the Node would get at the next boot; empty if it keeps its name. */
  next_name: z.string(),
});
export type Boot = z.output<typeof Boot>;

/** What is already there in the places that a node uses. It is read only for playbooks that prepare nodes. */
export const Occupants = z.object({
  /** Whether a playbook or kubeadm has begun to make the host a node. */
  begun: z.boolean(),
  /** Whether the host has a balancer's configuration that hlb wrote. */
  own_balancer: z.boolean(),
  /** Files that hlb would write, and that someone else has written. */
  foreign_files: z.array(z.string()),
  /** The entries of /var/lib/etcd. */
  etcd_data: z.array(z.string()),
  /** The lines of /etc/hosts with the name of the shared address, each as its words. */
  hosts_lines: z.array(z.array(z.string())),
});
export type Occupants = z.output<typeof Occupants>;

export const ContainerdState = z.object({
  installed: text('The version of containerd; empty if there is none, or it is unknown'),
  wanted: text('The version that it must get; empty if that is unknown'),
  problem: text('What keeps hlb from using it'),
  intrusions: z.array(Intrusion),
});
export type ContainerdState = z.output<typeof ContainerdState>;

/** An address of a host that other hosts can use. */
export const HostAddress = z.object({ interface: z.string(), address: z.string(), prefix: z.int() });
export type HostAddress = z.output<typeof HostAddress>;

/** The interfaces of a machine, and its proxy. */
export const Network = z.object({
  addresses: z.array(HostAddress).nullable().meta({
    description: 'Each `address` of the host with its `interface` and `prefix`; null if `ip` does not list them',
  }),
  resolved: z.array(z.string()).meta({ description: 'The addresses of `node_address` on the host, if that is a name' }),
  proxy_only_for_commands: flag('Whether /etc/environment names a proxy, and containerd has none'),
});
export type Network = z.output<typeof Network>;

/** Returns the first of the wanted addresses that the host has. */
export const ownAddress = (own: readonly HostAddress[], wanted: readonly string[]): HostAddress | undefined =>
  wanted.map((address) => own.find((one) => sameAddress(one.address, address))).find((one) => one !== undefined);

export const familyOf = (address: string): 'ipv4' | 'ipv6' => (address.includes(':') ? 'ipv6' : 'ipv4');

/** A range without a prefix is one address, as `ip route` prints it. What is no range, such as an ipset, contains none. */
export function contains(range: string, address: string): boolean {
  const bits = familyOf(range) === 'ipv6' ? 128 : 32;
  const [first = '', prefix = String(bits)] = range.split('/');
  if (isIP(first) === 0 || isIP(first) !== isIP(address) || !/^\d+$/.test(prefix) || Number(prefix) > bits)
    return false;
  const network = new BlockList();
  network.addSubnet(first, Number(prefix), familyOf(first));
  return network.check(address, familyOf(address));
}

export const isOnNetwork = ({ address, prefix }: Omit<HostAddress, 'interface'>, other: string): boolean =>
  contains(`${address}/${prefix}`, other);

/**
 * Returns the interface on which kube-vip must announce an address: the one on its network, or else that of the node.
 * The host that has the address now does not count it, since it may be on the wrong interface.
 */
export function interfaceFor(own: readonly HostAddress[], shared: string, ofNode: HostAddress | undefined): string {
  const candidates = [...(ofNode === undefined ? [] : [ofNode]), ...own];
  const near = candidates.find((one) => !sameAddress(one.address, shared) && isOnNetwork(one, shared));
  return (near ?? ofNode)?.interface ?? '';
}

export const Packages = z.object({
  /** Those of kubelet, kubeadm and kubectl that are installed as packages. */
  kubernetes: z.array(z.object({ name: z.string(), version: z.string(), held: z.boolean() })),
  /** Whether hlb has configured their repository. */
  own_repository: z.boolean(),
  /** hlb's entry for that repository, or its key, if the package manager cannot use it. */
  unusable_file: z.string().exactOptional(),
  /** The days until hlb's copy of the signing key expires; null without one, or if it never does. */
  key_days: z.int().nullable(),
  /** Whether a file that keeps upgrades of packages from restarting services is missing or differs. */
  restarts_services: z.boolean(),
});
export type Packages = z.output<typeof Packages>;

const names = z.array(z.string());

/** A zone as `--list-all-zones` prints it. `openings` are its ports, rules and the like, such as "ports 2222/tcp". */
const Zone = z.object({ name: z.string(), interfaces: names, sources: names, services: names, openings: names });
export type Zone = z.output<typeof Zone>;

/** A firewalld that runs, or starts at the next boot. */
export const Firewalld = z.object({
  running: flag('Whether it runs now'),
  default_zone: z.string(),
  /** The interface with the address of the node. */
  interface: z.string(),
  permanent: z.array(Zone),
  /** Empty if it does not run. */
  runtime: z.array(Zone),
  /** The ports of hlb's service that are in effect, such as "6443/tcp". */
  open_ports: names,
  /** hlb's own files by their path; empty if one is missing. */
  files: z.record(z.string(), z.string()),
});
export type Firewalld = z.output<typeof Firewalld>;

/** The operating system of a machine. */
export const System = z.object({
  distribution: text('As `ansible_distribution`, such as Debian, Ubuntu, Rocky, AlmaLinux or RedHat'),
  version: text('As `ansible_distribution_version`, such as 13.1 or 26.04'),
  family: z.enum(['debian', 'rhel', 'other']).meta({ description: 'debian has apt, and rhel has dnf' }),
  architecture: text('As in the names of images and downloads, such as amd64 or arm64'),
  cgroup_version: z.literal([1, 2]),
  missing_controllers: names.meta({
    description: 'The controllers of cgroup v2 that kubeadm needs and the host lacks',
  }),
  missing_programs: names.meta({ description: 'The programs that a host to prepare lacks, of those that hlb runs' }),
  selinux: z.enum(['enforcing', 'permissive', 'disabled']).meta({
    description: 'enforcing if SELinux enforces its policy now, or will after a reboot',
  }),
  confines_containers: flag('Whether a new node enforces SELinux, and its containerd gives containers a label'),
  cloud_setup: flag("Whether NetworkManager's nm-cloud-setup is enabled"),
  /** Null if no module is missing. `offered` is null if the repositories did not answer, or were not asked. */
  module_package: z
    .object({ name: z.string(), missing: z.array(z.string()), offered: z.boolean().nullable() })
    .nullable(),
  packages: z.array(z.string()).meta({ description: 'The packages that the host needs because of its system' }),
  etcd: text("The tag of the image in etcd's manifest; empty without one"),
  kubelet_arguments: z
    .array(z.object({ file: z.string(), name: z.string(), value: z.string() }))
    .meta({ description: "The operator's flags in /etc/default/kubelet or /etc/sysconfig/kubelet" }),
});
export type System = z.output<typeof System>;

/** The programs that only some hosts need. */
export const Programs = z.object({
  haproxy: text('The version and the feature list of `haproxy -vv` if the balancer is a service; empty without one'),
  age_unavailable: flag('Whether a control plane lacks age for its scheduled backups, and dnf cannot install it'),
});
export type Programs = z.output<typeof Programs>;

/** What a machine offers to a node, before or after it joins. `machine_info` returns it, with one field for each part. */
export const MachineState = z.object({
  ...Basics.shape,
  boot: Boot,
  occupants: Occupants,
  containerd: ContainerdState,
  network: Network,
  packages: Packages,
  system: System,
  programs: Programs,
  offline: Selection,
  firewalld: Firewalld.nullable().meta({
    description: 'The zones of firewalld; null without one, or if the host is not prepared',
  }),
});
export type MachineState = z.output<typeof MachineState>;
