import { z } from 'zod';
import { command } from '../../host/ask.ts';
import type { CommandQuery } from '../../host/observation.ts';
import { longLockSeconds } from '../../host/package-lock.ts';
import { run } from '../contract/change.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { choice, filledText, required } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

const params = z.strictObject({
  name: required(filledText(), 'Package'),
  selection: required(
    choice(['install', 'hold', 'deinstall', 'purge']),
    'Selection for the package; "hold" keeps its version',
  ),
});

const queryOf = (name: string): CommandQuery =>
  command(['dpkg', '--get-selections', name], {
    answers: [{ code: 0, lines: String.raw`^\S+\s+(install|hold|deinstall|purge)$` }],
  });

function current(name: string, seen: Seen): string | undefined {
  return seen(queryOf(name)).stdout.trim().split(/\s+/)[1];
}

export default defineModule({
  name: 'dpkg_selections',
  aliases: ['ansible.builtin.dpkg_selections', 'ansible.legacy.dpkg_selections'],
  summary: 'Puts a Debian package on hold, or releases it',
  examples: ['dpkg_selections:\n  name: kubelet\n  selection: hold'],
  params,
  returns: z.object({
    before: z.string().meta({ description: 'The previous selection' }),
    after: z.string().meta({ description: 'The selection that was asked for' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [queryOf(p.name)],
  plan: (p, seen) => {
    if (current(p.name, seen) === p.selection) return plan([], { why: `the selection is ${p.selection}` });
    // dpkg would ignore the selection, and exit with 0.
    if (current(p.name, seen) === undefined)
      return refuse(`Failed to find package '${p.name}' to perform selection '${p.selection}'.`, {
        help: 'dpkg knows only packages that are or were installed. Install it in a task before this one',
      });
    const touches = [`package:${p.name}`];
    const summary = `set the selection of ${p.name} to ${p.selection}`;
    return plan([
      run(['dpkg', '--set-selections'], {
        stdin: `${p.name} ${p.selection}\n`,
        touches,
        summary,
        lockSeconds: longLockSeconds,
      }),
    ]);
  },
  result: (p, seen) => ({ before: current(p.name, seen) ?? '', after: p.selection }),
});
