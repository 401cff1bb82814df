import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { choice, int, optional, text } from '../contract/params.ts';
import { checkUnit, unitModule, unitShape } from '../lib/unit-params.ts';

const unused = 'Accepted for compatibility; has no effect with systemd';

const params = z
  .strictObject({
    ...unitShape,
    use: optional(choice(['auto', 'systemd', 'service']), 'Accepted for compatibility; systemd runs the services'),
    arguments: optional(text(), unused, { aliases: ['args'] }),
    pattern: optional(text(), unused),
    runlevel: optional(text(), unused),
    sleep: optional(int(), unused),
  })
  .superRefine(checkUnit);

export default defineModule({
  name: 'service',
  aliases: ['ansible.builtin.service', 'ansible.legacy.service'],
  summary: 'Starts, stops and enables services',
  examples: ['service:\n  name: haproxy\n  state: reloaded'],
  params,
  ...unitModule,
});
