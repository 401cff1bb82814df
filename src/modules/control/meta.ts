import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { choice, required } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

const params = z.strictObject({
  action: required(
    choice([
      'clear_facts',
      'clear_host_errors',
      'end_batch',
      'end_host',
      'end_play',
      'end_role',
      'flush_handlers',
      'noop',
      'refresh_inventory',
      'reset_connection',
    ]),
    'What to do: run notified handlers now, end the host or play here, forget facts, errors or the connection, read the inventory again, or nothing',
  ),
});

/** The engine itself performs the action. */
export default defineModule({
  name: 'meta',
  aliases: ['ansible.builtin.meta', 'ansible.legacy.meta'],
  summary: 'Controls the play, for example runs the handlers now or ends the play for a host',
  examples: ['meta: flush_handlers', 'meta: end_host\nwhen: kubelet.stat.exists'],
  params,
  freeForm: 'action',
  returns: z.object({}),
  convergence: () => 'reads',
  observe: () => [],
  plan: () => plan([], { why: 'it steers the play and changes nothing on the host' }),
  result: () => ({}),
});
