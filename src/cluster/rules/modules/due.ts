import { z } from 'zod';
import { Finding } from '../../model/finding.ts';
import { defineModule } from '../../../modules/contract/define.ts';
import { choice, dict, filledText, json, optional, singleText, withDefault } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';

const params = z
  .strictObject({
    reason: optional(filledText(), 'The reason, with the relevant numbers'),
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
    findings: optional(
      z.unknown().pipe(z.array(Finding)),
      'Instead of `reason`: a list of findings, as rules return them. Each has its `host` and the parameters above',
    ),
  })
  .refine((p) => (p.reason === undefined) !== (p.findings === undefined), {
    error: 'Give either "reason" or "findings"',
    path: ['reason'],
  });

/**
 * Reports work to the operator. `hlb plan` without a playbook and `hlb doctor` collect these reports, and `hlb apply` acts
 * on them.
 */
export default defineModule({
  name: 'due',
  summary: 'Reports to `hlb plan` and `hlb doctor` what is pending or missing on a host; changes nothing',
  examples: [
    'due:\n  playbook: renew-certificates.yml\n  reason: "a certificate expires in {{ certs.days }} days"\nwhen: certs.days < 90',
    'due:\n  findings: "{{ found.findings }}"\nrun_once: true',
  ],
  params,
  returns: z.object({ findings: z.array(Finding).meta({ description: 'What the task has reported' }) }),
  convergence: () => 'reads',
  observe: () => [],
  plan: (p) => plan([], { why: p.reason ?? 'reporting changes nothing' }),
  result: ({ findings = [], reason, playbook, command, vars, kind }, _seen, _plan, _done, _inputs, { host }) => {
    if (reason === undefined) return { findings };
    const work = { ...(playbook === undefined ? {} : { playbook }), ...(command === undefined ? {} : { command }) };
    return { findings: [{ host, kind, reason, ...work, vars }] };
  },
});
