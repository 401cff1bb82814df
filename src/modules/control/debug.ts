import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { expression, int, json, optional, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

const params = z
  .strictObject({
    msg: json().optional().meta({ description: 'Text to print; "Hello world!" without this and `var`' }),
    var: optional(expression(), 'Variable or expression whose value is printed', { expression: true }),
    verbosity: withDefault(int({ min: 0 }), 0, 'Print only if hlb runs with at least this number of -v'),
  })
  .refine((p) => p.msg === undefined || p.var === undefined, {
    error: 'Only one of "msg" and "var" can be given',
    path: ['var'],
  });

const notLoudEnough = 'Verbosity threshold not met.';

export default defineModule({
  name: 'debug',
  aliases: ['ansible.builtin.debug', 'ansible.legacy.debug'],
  summary: 'Prints a text or a value',
  examples: [
    'debug:\n  msg: "{{ inventory_hostname }} answers on {{ ansible_host }}"',
    'debug:\n  var: result.stdout_lines',
  ],
  params,
  returns: z.looseObject({ msg: z.unknown().optional().meta({ description: 'What was printed' }) }),
  convergence: () => 'reads',
  observe: () => [],
  plan: (p, _seen, _inputs, context) =>
    p.verbosity > context.verbosity
      ? plan([], { why: notLoudEnough, skip: true })
      : plan([], { why: 'printing changes nothing' }),
  result: (p, _seen, _plan, _done, _inputs, context) => {
    if (p.verbosity > context.verbosity) return { skipped_reason: notLoudEnough };
    if (p.var === undefined) return { msg: p.msg === undefined ? 'Hello world!' : p.msg };
    return { [p.var.expression]: p.var.defined ? p.var.value : 'VARIABLE IS NOT DEFINED!' };
  },
  fuses: true,
});
