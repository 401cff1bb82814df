import type { MachineRule } from './rule.ts';

/** What kubeadm and bootstrap.yml need of a machine. */

export const fullDisk: MachineRule = ({ cluster, state: { fullest_disk: disk } }) => {
  if (disk === null || disk.free_percent >= cluster.doctor_free_percent) return undefined;
  return {
    reason: `${disk.path} has ${disk.free_percent} % free, and kubelet removes pods below ${cluster.doctor_free_percent} %`,
    command: `du -xhd1 ${disk.path} | sort -h`,
  };
};

export const unresolvedRegistry: MachineRule = ({ cluster, state: { unresolved_registry: registry } }) => {
  if (registry === '') return undefined;
  return {
    reason: `it does not resolve ${registry}, and needs ${cluster.lb_image} from there. Without that registry, import the image into containerd, or set lb_image to one that the host can pull`,
    command: 'resolvectl status',
  };
};

export const portsInUse: MachineRule = ({ state }) =>
  (state.joined ? [] : state.ports_in_use).map((port) => ({
    reason: `port ${port} is in use, and bootstrap.yml needs it`,
    command: `ss -ltnp 'sport = :${port}'`,
  }));

export const noSystemd: MachineRule = ({ state: { service_manager: manager } }) =>
  manager === 'systemd' ? undefined : { reason: `it runs ${manager}, and the cluster's playbooks need systemd` };

export const noApt: MachineRule = ({ cluster, state }) => {
  if (state.package_manager === 'apt' || state.joined || !cluster.kubernetes_packages) return undefined;
  return {
    reason: `bootstrap.yml installs packages with apt, and the host has ${state.package_manager}`,
    command:
      'install containerd, kubelet, kubeadm and kubectl yourself, and set kubernetes_packages: false and node_packages: []',
  };
};

export const smallControlPlane: MachineRule = ({ cluster, node, state: { processors, memory_mb: memory } }) => {
  const { doctor_processors: leastProcessors, doctor_memory_mb: leastMemory } = cluster;
  if (!node.is_control_plane || (processors >= leastProcessors && memory >= leastMemory)) return undefined;
  return {
    reason: `it has ${processors} processors and ${memory} MB, and kubeadm asks for ${leastProcessors} and ${leastMemory}`,
  };
};
