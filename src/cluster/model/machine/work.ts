import { z } from 'zod';
import { Finding, type Work } from '../finding.ts';

export const MachineFinding = Finding.extend({ refuses: z.boolean() });
export type MachineFinding = z.output<typeof MachineFinding>;

/** `hlb doctor` lists every finding. A playbook prints it as a warning, unless it `refuses`. */
export interface MachineWork extends Work {
  /** Whether the playbook stops before its first change. */
  readonly refuses?: boolean;
  /** Whether `hlb plan` lists it for a node that has joined. It does so anyway if the finding names a playbook. */
  readonly inPlan?: boolean;
  /** Whether the node would not return from a reboot, which `hlb plan` lists as a fault. */
  readonly failsAtBoot?: boolean;
}
