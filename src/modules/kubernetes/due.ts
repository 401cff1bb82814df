import { z } from 'zod';
import { defineModule } from '../../module/define.ts';
import { choice, dict, filledText, json, optional, required, singleText, withDefault } from '../../module/params.ts';
import { plan } from '../../module/plan.ts';

const params = z.strictObject({
  reason: required(filledText(), 'Why, with the numbers'),
  playbook: optional(filledText(), 'The playbook that does it'),
  command: optional(
    singleText(),
    'A command that does the work, if no playbook does; one of hlb gets the inventory and the variables of the operator',
  ),
  vars: withDefault(dict(json()), {}, 'Its variables, as `-e` would give them'),
  kind: withDefault(
    choice(['due', 'broken', 'optional']),
    'due',
    '`due`: `hlb apply` does the work. `broken`: `hlb plan` lists no other work until this is repaired. `optional`: only listed, since it removes or replaces something',
  ),
});

/**
 * Reports work to the operator. `hlb plan` without a playbook and `hlb doctor` collect these reports, and `hlb apply` acts
 * on them.
 */
export default defineModule({
  name: 'due',
  summary: 'Reports to `hlb plan` and `hlb doctor` what is due or missing on a host; changes nothing',
  examples: [
    'due:\n  playbook: renew-certificates.yml\n  reason: "a certificate expires in {{ certs.days }} days"\nwhen: certs.days < 90',
  ],
  params,
  returns: z.object({
    reason: z.string().meta({ description: 'Why' }),
    playbook: z.string().meta({ description: 'The playbook; empty without one' }),
    command: z.string().meta({ description: 'The command; empty without one' }),
    vars: z.record(z.string(), z.json()).meta({ description: 'Its variables' }),
    kind: z.string().meta({ description: '`due`, `broken` or `optional`' }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: (p) => plan([], { why: p.reason }),
  result: (p) => ({
    reason: p.reason,
    playbook: p.playbook ?? '',
    command: p.command ?? '',
    vars: p.vars,
    kind: p.kind,
  }),
});
