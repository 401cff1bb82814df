import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { checkUnit, unitModule, unitShape } from '../lib/unit-params.ts';

const params = z.strictObject(unitShape).superRefine(checkUnit);

export default defineModule({
  name: 'systemd',
  aliases: [
    'systemd_service',
    'ansible.builtin.systemd',
    'ansible.builtin.systemd_service',
    'ansible.legacy.systemd',
    'ansible.legacy.systemd_service',
  ],
  summary: 'Starts, stops, enables and masks systemd units',
  examples: [
    'systemd:\n  name: containerd\n  state: started\n  enabled: true\n  daemon_reload: true',
    'systemd:\n  daemon_reload: true',
  ],
  params,
  ...unitModule,
});
