import { z } from 'zod';
import { Selection } from '../offline/selection.ts';
import { Basics } from './basics.ts';
import { Boot } from './boot.ts';
import { Occupants } from './occupants.ts';
import { ContainerdState } from './containerd.ts';
import { Network } from './network.ts';
import { Packages } from './packages.ts';
import { Firewalld } from './firewalld.ts';
import { System } from './system.ts';

/** What a machine offers to a node, before or after it joins. `machine_info` returns it, with one field for each part. */
export const MachineState = z.object({
  ...Basics.shape,
  boot: Boot,
  occupants: Occupants,
  ...ContainerdState.shape,
  network: Network.meta({ description: 'The `addresses` of the host, and whether only its commands use a proxy' }),
  packages: Packages.meta({ description: 'The Kubernetes packages with their holds, and the key of their repository' }),
  system: System.meta({ description: 'The distribution, architecture, cgroup version and SELinux' }),
  offline: Selection.meta({ description: 'What the host gets from the offline folder, and the `problems` with that' }),
  firewalld: Firewalld.nullable().meta({
    description: 'The zones of firewalld; null without one, or if the host is not prepared',
  }),
});
export type MachineState = z.output<typeof MachineState>;
