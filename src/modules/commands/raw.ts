import { z } from 'zod';
import { runShell } from '../contract/change.ts';
import { commandDisrupts } from '../lib/command.ts';
import { defineModule } from '../contract/define.ts';
import { outcomeFields, outputReturns } from '../contract/output.ts';
import { filledText, optional, path, required } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

const params = z.strictObject({
  cmd: required(filledText('a command'), 'Command line for the shell of the host'),
  executable: optional(path(), 'The shell; /bin/sh when left out'),
});

export default defineModule({
  name: 'raw',
  aliases: ['ansible.builtin.raw', 'ansible.legacy.raw'],
  summary: 'Runs a command line in the shell of the host, exactly as written',
  examples: ['raw: apt-get install -y python3'],
  params,
  freeForm: 'cmd',
  ignoresUnknown: true,
  returns: z.object(outputReturns),
  farReaching: true,
  convergence: () => 'always',
  observe: () => [],
  plan: (p) => {
    const change = runShell(p.cmd);
    const command = { shell: p.cmd, ...(p.executable === undefined ? {} : { executable: p.executable }) };
    return plan([{ ...change, command }], { unknown: 'what a command changes is only known once it ran' });
  },
  result: (_p, _seen, _plan, done) => {
    const [outcome] = done;
    const failed = outcome?.status === 'failed' ? { msg: 'non-zero return code', changed: true } : {};
    return { ...outcomeFields(outcome, false), ...failed };
  },
  disrupts: (_p, planned) => commandDisrupts(planned),
});
