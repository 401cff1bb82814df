import { z } from 'zod';
import { clockOffset, count, flag, text, unfinished } from '../state.ts';

/** The clock, size, disks and name of a machine. */
export const Basics = z.object({
  joined: flag('Whether its kubelet has joined a cluster, and kubeadm has finished'),
  unfinished,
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
