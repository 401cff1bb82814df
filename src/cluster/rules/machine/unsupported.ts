import type { Unsupported } from '../../settings/checks.ts';
import type { MachineView, MachineWork } from './rule.ts';

/** Reports something that needs no action now. It changes no exit code. */
export const warning = (reason: string, command?: string): MachineWork => ({
  kind: 'warning',
  inPlan: true,
  reason,
  ...(command === undefined ? {} : { command }),
});

export const isAllowed = ({ node }: MachineView, name: Unsupported): boolean => node.allow_unsupported.includes(name);

/**
 * Refuses to install Kubernetes on a host or to upgrade it, unless `allow_unsupported` has the name. For a node that
 * stays as it is, this is a warning.
 */
export function unsupported(view: MachineView, name: Unsupported, reason: string, fix: string): readonly MachineWork[] {
  if (isAllowed(view, name)) return [];
  const command = `${fix}; or, to try it anyway, add ${name} to allow_unsupported in the inventory`;
  const installs = view.before === 'upgrade' || !view.state.joined;
  return [installs ? { refuses: true, reason, command } : warning(reason, command)];
}
