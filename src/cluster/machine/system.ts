import { z } from 'zod';
import { flag, text } from '../state.ts';

/** The operating system of a machine. */
export const System = z.object({
  distribution: text('As `ansible_distribution`, such as Debian, Ubuntu, Rocky, AlmaLinux or RedHat'),
  version: text('As `ansible_distribution_version`, such as 13.1 or 26.04'),
  family: z.enum(['debian', 'rhel', 'other']).meta({ description: 'debian has apt, and rhel has dnf' }),
  architecture: text('As in the names of images and downloads, such as amd64 or arm64'),
  kernel: text('The release of the running kernel'),
  cgroup_version: z.literal([1, 2]),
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
