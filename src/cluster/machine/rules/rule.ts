import { allows, type Code } from '../../model/finding-codes.ts';
import type { MachineCluster, MachineNode, Occasion } from '../../model/machine/inputs.ts';
import type { Intrusion } from '../../model/machine/intrusion.ts';
import type { MachineState } from '../../model/machine/state.ts';
import type { MachineWork } from '../../model/machine/work.ts';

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
}

export type MachineRule = (view: MachineView) => MachineWork | readonly MachineWork[] | undefined;

export type IntrusionRule = (view: MachineView) => readonly Intrusion[];

/** Reports something that needs no action now. It changes no exit code. */
export const warning = (reason: string, advice?: string): MachineWork => ({
  kind: 'warning',
  inPlan: true,
  reason,
  ...(advice === undefined ? {} : { advice }),
});

type NameIn<One> = One extends `unsupported/${infer Name}` ? Name : never;
type Unsupported = NameIn<Code>;

export const isAllowed = ({ node }: MachineView, name: Unsupported): boolean => allows(node, `unsupported/${name}`);

/**
 * Refuses to install Kubernetes on a host or to upgrade it, unless the operator allows it. For a node that
 * stays as it is, this is a warning.
 */
export function unsupported(view: MachineView, name: Unsupported, reason: string, fix: string): readonly MachineWork[] {
  if (isAllowed(view, name)) return [];
  const advice = `${fix}; or, to try it anyway, add --allow unsupported/${name}`;
  const installs = view.before === 'upgrade' || !view.state.joined;
  return [installs ? { refuses: true, code: `unsupported/${name}`, reason, advice } : warning(reason, advice)];
}
