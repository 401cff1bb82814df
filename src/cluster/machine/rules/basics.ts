import { advised } from '../../model/advised.ts';
import { type MachineRule, unsupported } from './rule.ts';

/** What kubeadm and bootstrap.yml need of a machine. */

export const fullDisk: MachineRule = ({ cluster, state: { fullest_disk: disk } }) => {
  if (disk === null || disk.free_percent >= cluster.doctor_free_percent) return undefined;
  return {
    reason: `${disk.path} has ${disk.free_percent} % free, and kubelet removes pods below ${cluster.doctor_free_percent} %`,
    command: advised`du -xhd1 ${disk.path} | sort -h`,
  };
};

/** The packages take about 250 MB with their downloads, the images of a control plane 600 MB, those of a worker 130 MB. */
export const noRoomForUpgrade: MachineRule = (view) => {
  const { before, node, state } = view;
  const needed = node.is_control_plane ? 1024 : 512;
  if (before !== 'upgrade' || state.tightest_disk === null || state.tightest_disk.free_mb >= needed) return undefined;
  const { path, free_mb: free } = state.tightest_disk;
  const reason = `${path} has ${free} MB free, and an upgrade needs ${needed} MB for packages and images`;
  return unsupported(view, 'disk', reason, advised`free some space, see "du -xhd1 ${path} | sort -h"`);
};

export const unresolvedRegistry: MachineRule = ({ cluster, state: { unresolved_registry: registry } }) => {
  if (registry === '') return undefined;
  return {
    reason: `it does not resolve ${registry}, and needs ${cluster.lb_image} from there. Without that registry, import the image into containerd, or set lb_image to one that the host can pull`,
    command: 'resolvectl status',
  };
};

export const noSystemd: MachineRule = ({ state: { service_manager: manager } }) =>
  manager === 'systemd'
    ? undefined
    : { refuses: true, reason: `it runs ${manager}, and the cluster's playbooks need systemd` };

export const smallControlPlane: MachineRule = ({ cluster, node, state: { processors, memory_mb: memory } }) => {
  const { doctor_processors: leastProcessors, doctor_memory_mb: leastMemory } = cluster;
  if (!node.is_control_plane || (processors >= leastProcessors && memory >= leastMemory)) return undefined;
  return {
    reason: `it has ${processors} processors and ${memory} MB, and kubeadm asks for ${leastProcessors} and ${leastMemory}`,
  };
};
