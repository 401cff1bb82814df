import { z } from 'zod';
import { integer, texts } from '../setting-types.ts';
import { nextRun, setting } from './setting.ts';

const Unsupported = z.enum([
  'system',
  'architecture',
  'selinux',
  'cgroup',
  'containerd',
  'etcd',
  'flags',
  'apis',
  'disk',
]);
export type Unsupported = z.output<typeof Unsupported>;

export const checks = {
  ofCluster: {
    clock_seconds: setting(integer(0).default(60), {
      topic: 'Checks of hosts',
      description:
        "Seconds that the clock of a host may differ from the controller's before playbooks refuse the host.",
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
  },
  ofHost: {
    allow_unsupported: setting(
      z.preprocess((value) => texts.safeParse(value).data ?? value, z.array(Unsupported)).default([]),
      {
        topic: 'Checks of hosts',
        description: `Checks of the system and of versions that may fail without stopping a playbook: ${Unsupported.options.join(', ')}.`,
        change: nextRun,
      },
    ),
  },
};
