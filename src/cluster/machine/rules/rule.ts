import type { MachineCluster, MachineNode, Occasion } from '../inputs.ts';
import type { Intrusion } from '../intrusion.ts';
import type { MachineState } from '../state.ts';
import type { Work } from '../../judge/finding.ts';

export interface Machine {
  readonly node: MachineNode;
  readonly state: MachineState;
}

/** What a rule knows about one machine. */
export interface MachineView extends Machine {
  readonly cluster: MachineCluster;
  readonly before: Occasion;
  /** Seconds since the epoch, on the controller. */
  readonly now: number;
  /** All machines that were asked, including this one. */
  readonly machines: readonly Machine[];
  /** The number of hosts with the host name of this one, including it. */
  readonly namesakes: number;
}

/** `hlb doctor` lists every finding. A playbook prints it as a warning, unless it `refuses`. */
export interface MachineWork extends Work {
  /** Whether the playbook stops before its first change. */
  readonly refuses?: boolean;
  /** Whether `hlb plan` lists it for a node that has joined. It does so anyway if the finding names a playbook. */
  readonly inPlan?: boolean;
}

export type MachineRule = (view: MachineView) => MachineWork | readonly MachineWork[] | undefined;

export type IntrusionRule = (view: MachineView) => readonly Intrusion[];
