import type { System } from './state.ts';

/** `distribution` is as `ansible_distribution`. */
export const knownSystems = [
  { distribution: 'Debian', title: 'Debian', releases: ['12', '13'] },
  { distribution: 'Ubuntu', title: 'Ubuntu', releases: ['22.04', '24.04', '26.04'] },
  { distribution: 'Rocky', title: 'Rocky Linux', releases: ['9', '10'] },
  { distribution: 'AlmaLinux', title: 'AlmaLinux', releases: ['9', '10'] },
  { distribution: 'RedHat', title: 'RHEL', releases: ['9', '10'] },
];

export const isKnownSystem = (distribution: string, version: string): boolean =>
  knownSystems.some(
    (one) =>
      one.distribution === distribution && one.releases.some((release) => `${version}.`.startsWith(`${release}.`)),
  );

/** By the output of `uname -m`. */
export const architectures: Readonly<Record<string, string>> = { x86_64: 'amd64', aarch64: 'arm64' };

export const knownArchitectures = Object.values(architectures);

/** Returns the name that images and downloads have for a machine. ppc64le and s390x are the same in both. */
export const architectureOf = (machine: string): string => architectures[machine] ?? machine;

/** kube-proxy and the CNI plugins load these by themselves. Images of RHEL 10 lack them. */
export const proxyModules = ['nft_compat', 'xt_comment', 'xt_conntrack'];

/**
 * Returns the package of the RHEL family with the further modules of a kernel. Without the release in its name, dnf would
 * install those of the newest kernel. A kernel with 64 KiB pages has a release such as "6.12.0-55.el10.aarch64+64k".
 */
export function modulePackageOf(kernel: string): string {
  const [release, variant] = kernel.split('+');
  return variant === undefined ? `kernel-modules-extra-${release}` : `kernel-${variant}-modules-extra-${release}`;
}

/** Returns the packages that a node needs because of its system. */
export function systemPackages({
  family,
  selinux,
  module_package: modules,
}: Pick<System, 'family' | 'selinux' | 'module_package'>): readonly string[] {
  return [
    ...(modules === null ? [] : [modules.name]),
    // A minimal installation lacks it, and containerd and helm come as archives.
    ...(family === 'rhel' ? ['tar'] : []),
    // It has the labels of containerd and kubelet, and must be there before they are.
    ...(family === 'rhel' && selinux !== 'disabled' ? ['container-selinux'] : []),
  ];
}

export const kubernetesPrograms = ['kubelet', 'kubeadm', 'kubectl', 'crictl'];

/** The programs that hlb runs and that a minimal installation may lack, with their packages. That of ps also has /bin/kill. */
export const tools = [
  { program: 'curl', debian: 'curl', rhel: 'curl' },
  { program: 'ip', debian: 'iproute2', rhel: 'iproute' },
  { program: 'iptables', debian: 'iptables', rhel: 'iptables' },
  { program: 'ps', debian: 'procps', rhel: 'procps-ng' },
];

/** Returns the packages of the tools that a host lacks. */
export const toolPackages = ({
  family,
  missing_programs: missing,
}: Pick<System, 'family' | 'missing_programs'>): readonly string[] =>
  family === 'other' ? [] : tools.filter(({ program }) => missing.includes(program)).map((tool) => tool[family]);

/** Those of `CgroupsV2` in https://github.com/kubernetes/system-validators/blob/v1.12.1/validators/types_unix.go that the kernel lists. */
export const cgroupControllers = ['cpu', 'cpuset', 'memory', 'pids'];

/**
 * The interfaces of network plugins and of kube-proxy, which NetworkManager must not configure.
 * https://docs.tigera.io/calico/latest/operations/troubleshoot/troubleshooting#configure-networkmanager
 */
export const unmanagedInterfaces = [
  'cni0',
  'flannel*',
  'cali*',
  'tunl0',
  'vxlan*.calico',
  'wireguard.cali',
  'wg-v6.cali',
  'cilium_*',
  'lxc_health',
  'lxc????????????',
  'kube-ipvs0',
];
