import { z } from 'zod';
import { command } from '../../host/ask.ts';
import { defineModule } from '../contract/define.ts';
import { text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

const params = z.strictObject({
  data: withDefault(text(), 'pong', 'What to answer; "crash" fails'),
});

/** Runs a program, so that the answer comes from the host and not only from the connection. */
const question = command(['true'], { answers: [{ code: 0, lines: '(?!)' }] });

export default defineModule({
  name: 'ping',
  aliases: ['ansible.builtin.ping', 'ansible.legacy.ping'],
  summary: 'Checks that the host can be reached and has a shell',
  examples: ['ping:'],
  params,
  returns: z.object({ ping: z.string().meta({ description: 'The answer' }) }),
  convergence: () => 'reads',
  observe: () => [question],
  plan: (p) => (p.data === 'crash' ? refuse('boom') : plan([], { why: 'a ping changes nothing' })),
  result: (p) => ({ ping: p.data }),
  fuses: true,
});
