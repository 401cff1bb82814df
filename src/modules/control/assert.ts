import { z } from 'zod';
import { fromData } from '../../core/value.ts';
import { notBoolean } from '../contract/condition.ts';
import { defineModule } from '../contract/define.ts';
import {
  bool,
  type Evaluated,
  expression,
  json,
  listOrOne,
  optional,
  required,
  withDefault,
} from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

/** A message. Like Ansible, accepts only a string or a list of strings. */
function saying() {
  const message = 'Expected a text or a list of texts';
  return json().pipe(z.union([z.string(), z.array(z.string())], { error: message }));
}

const params = z.strictObject({
  that: required(listOrOne(expression()), 'Conditions that must hold, as in `when`', { expression: true }),
  fail_msg: optional(saying(), 'Message if a condition is false, a text or a list of texts', { aliases: ['msg'] }),
  success_msg: optional(saying(), 'Message if all conditions are true'),
  quiet: withDefault(bool(), false, 'Print no message if all conditions are true'),
});

/** Returns the first condition that is not true. */
function broken(that: readonly Evaluated[]): Evaluated | undefined {
  return that.find((one) => !one.defined || one.value !== true);
}

export default defineModule({
  name: 'assert',
  aliases: ['ansible.builtin.assert', 'ansible.legacy.assert'],
  summary: 'Fails if a condition is false',
  examples: [
    'assert:\n  that:\n    - api_servers | length > 0\n    - ansible_memtotal_mb >= 1700\n  fail_msg: This host cannot carry a control plane',
  ],
  params,
  returns: z.object({
    assertion: z.string().optional().meta({ description: 'The condition that does not hold' }),
    evaluated_to: z.unknown().optional().meta({ description: 'Result of the condition' }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: () => plan([], { why: 'a condition changes nothing' }),
  result: (p) => {
    const one = broken(p.that);
    if (one === undefined) return { msg: p.success_msg ?? 'All assertions passed' };
    if (one.defined && typeof one.value !== 'boolean') {
      const { message, help } = notBoolean(one.expression, fromData(one.value));
      return { failed: true, assertion: one.expression, evaluated_to: one.value, msg: `${message}. ${help}` };
    }
    const cause = one.defined
      ? ''
      : `: ${typeof one.value === 'string' ? one.value : 'a variable in it is not defined'}`;
    return {
      failed: true,
      assertion: one.expression,
      evaluated_to: one.defined ? one.value : false,
      msg: p.fail_msg ?? `Assertion failed${cause}`,
    };
  },
  fuses: true,
});
