import { z } from 'zod';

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
