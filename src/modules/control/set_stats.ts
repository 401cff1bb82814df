import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { bool, dict, json, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

export default defineModule({
  name: 'set_stats',
  aliases: ['ansible.builtin.set_stats', 'ansible.legacy.set_stats'],
  summary: 'Returns statistics for programs that read the results; the recap does not show them',
  examples: ['set_stats:\n  data:\n    phase: installed'],
  params: z.strictObject({
    data: withDefault(dict(json()), {}, 'Values by name'),
    per_host: withDefault(bool(), false, 'Whether the values belong to the host, and not to the run'),
    aggregate: withDefault(bool(), true, 'Whether the reader should add the values to earlier ones'),
  }),
  returns: z.object({
    ansible_stats: z.record(z.string(), z.unknown()).meta({ description: 'The three parameters' }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: () => plan([], { why: 'statistics change nothing on the host' }),
  result: (p) => ({ ansible_stats: p }),
});
