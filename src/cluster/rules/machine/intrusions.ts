import { advised } from '../../advised.ts';
import type { Intrusion } from '../../machine/intrusion.ts';
import { commaSeparated } from '../../setting-types.ts';
import type { IntrusionRule, MachineRule, MachineWork } from './rule.ts';

/** Refuses each intrusion that the setting `allow_changes` does not name. */
export function refusedIntrusions(
  node: { readonly allow_changes: readonly string[] },
  intrusions: readonly Intrusion[],
): readonly MachineWork[] {
  const allowed = node.allow_changes.flatMap(commaSeparated);
  return intrusions
    .filter(({ name }) => !allowed.includes(name))
    .map(({ kind, name, action, why }) => ({
      refuses: true,
      reason: `hlb would ${action} the ${kind} ${name}. ${why}`,
      command: advised`to allow that, add ${name} to allow_changes in the inventory`,
    }));
}

export const unlessAllowed =
  (...rules: readonly IntrusionRule[]): MachineRule =>
  (view) =>
    refusedIntrusions(
      view.node,
      rules.flatMap((rule) => rule(view)),
    );
