import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { json, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

const params = z.strictObject({
  msg: withDefault(json(), 'Failed as requested from task', 'Why it fails: a text, or a list of them'),
});

export default defineModule({
  name: 'fail',
  aliases: ['ansible.builtin.fail', 'ansible.legacy.fail'],
  summary: 'Fails, with a message',
  examples: [
    'fail:\n  msg: "{{ inventory_hostname }} has no address in the cluster network"\nwhen: node_ip is not defined',
  ],
  params,
  returns: z.object({ msg: z.unknown().meta({ description: 'Why it failed' }) }),
  convergence: () => 'reads',
  observe: () => [],
  plan: () => plan([], { why: 'failing changes nothing' }),
  result: (p) => ({ failed: true, msg: p.msg }),
  fuses: true,
});
