import { z } from 'zod';
import { InEffect } from '../prerequisites.ts';

/** The prerequisites of a node: what is in effect now, and what the next boot will make of it. */
export const Boot = z
  .object({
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
  })
  .meta({ description: 'Kernel modules, kernel parameters, swap and services: now, and after the next boot' });
export type Boot = z.output<typeof Boot>;
