import { posix } from 'node:path';
import { z } from 'zod';
import { choice, filledText, required } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';
import { poweredOffAt, powerLine, powerLog } from '../power-log.ts';

const params = z.strictObject({
  state: required(choice(['powered_off', 'started']), 'What has happened to the cluster'),
  folder: required(filledText(), 'The folder of the backups on the controller'),
});

const logNeed = ({ folder }: z.output<typeof params>) =>
  ({ kind: 'tree', src: posix.join(folder, powerLog), mayBeAbsent: true }) as const;

export default defineStep({
  name: 'power_log',
  summary: 'Notes on the controller that the cluster is switched off, or runs again',
  params,
  convergence: () => 'always',
  needs: (p) => [logNeed(p)],
  observe: () => [],
  plan: (p, _seen, inputs, { now }) => {
    const content = inputs(logNeed(p)).files[0]?.content;
    const log = content?.kind === 'bytes' ? new TextDecoder().decode(content.bytes) : '';
    if (p.state === 'started' && poweredOffAt(log) === undefined) return plan([], { why: 'no shutdown is noted' });
    const text = powerLine(p.state === 'started' ? 'on' : 'off', now);
    return plan([], { effects: [{ kind: 'append-text', path: logNeed(p).src, text }] });
  },
  result: () => ({}),
});
