import { advised } from '../../judge/advised.ts';
import type { Intrusion } from '../intrusion.ts';
import { allows } from '../../judge/finding-codes.ts';
import type { MachineWork } from './rule.ts';

/** Refuses each intrusion that the operator has not allowed. */
export function refusedIntrusions(
  node: { readonly allow: readonly string[] },
  intrusions: readonly Intrusion[],
): readonly MachineWork[] {
  return intrusions
    .filter(({ name }) => !allows(node, `change:${name}`))
    .map(({ kind, name, action, why }) => ({
      refuses: true,
      reason: `hlb would ${action} the ${kind} ${name}. ${why}`,
      advice: advised`to allow that, add --allow ${`change:${name}`}`,
    }));
}
