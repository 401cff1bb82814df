import type { MachineNode, Occasion } from '../../../model/machine/inputs.ts';
import type { OfflineCluster } from '../../../offline/needs.ts';
import type { Observation } from '../../../../host/observation.ts';
import type { Context, Seen } from '../../../../modules/contract/define.ts';

export interface Params {
  readonly cluster: OfflineCluster;
  readonly node: MachineNode;
  readonly before: Occasion;
}

/** The questions for one part of `MachineState`, and how to read the answers. */
export interface Part<State, Given = Params> {
  /** All parts share one round trip. A question that depends on an answer in `seen` costs another one. */
  readonly observe: (p: Given, seen: Seen) => readonly Observation[];
  readonly read: (p: Given, seen: Seen, context: Context) => State;
}
