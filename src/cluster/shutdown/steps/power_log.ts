import { posix } from 'node:path';
import { z } from 'zod';
import { choice, filledText, required } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';
import { powerLine, powerLog } from '../power-log.ts';

export default defineStep({
  name: 'power_log',
  summary: 'Notes on the controller that the cluster is switched off, or runs again',
  params: z.strictObject({
    state: required(choice(['powered_off', 'started']), 'What has happened to the cluster'),
    folder: required(filledText(), 'The folder of the backups on the controller'),
  }),
  convergence: () => 'always',
  observe: () => [],
  plan: ({ state, folder }, _seen, _inputs, { now }) => {
    const text = powerLine(state === 'started' ? 'on' : 'off', now);
    return plan([], { effects: [{ kind: 'append-text', path: posix.join(folder, powerLog), text }] });
  },
  result: () => ({}),
});
