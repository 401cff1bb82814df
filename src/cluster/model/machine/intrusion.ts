import { z } from 'zod';
import { advised } from '../advised.ts';
import { allows } from '../finding-codes.ts';
import type { MachineWork } from './work.ts';

/** Something of the operator's that a playbook would remove, stop or replace. */
export const Intrusion = z.object({
  kind: z.enum(['package', 'unit', 'file']),
  /** As `--allow change:NAME` names it: a package, a unit with its suffix, or an absolute path. */
  name: z.string(),
  action: z.enum(['remove', 'stop', 'replace', 'reload']),
  /** A sentence without its full stop, such as "It conflicts with the package containerd". */
  why: z.string(),
});
export type Intrusion = z.output<typeof Intrusion>;

/** Refuses each intrusion that the operator has not allowed. */
export function refusedIntrusions(
  node: { readonly allow: readonly string[] },
  intrusions: readonly Intrusion[],
): readonly MachineWork[] {
  return intrusions
    .filter(({ name }) => !allows(node, `change:${name}`))
    .map(({ kind, name, action, why }) => ({
      refuses: true,
      code: `change:${name}`,
      reason: `hlb would ${action} the ${kind} ${name}. ${why}`,
      advice: advised`to allow that, add --allow ${`change:${name}`}`,
    }));
}
