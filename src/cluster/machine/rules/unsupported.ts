import { allows, type Code } from '../../judge/finding-codes.ts';
import type { MachineView, MachineWork } from './rule.ts';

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
  return [installs ? { refuses: true, reason, advice } : warning(reason, advice)];
}
