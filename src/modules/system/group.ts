import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { group } from '../../host/ask.ts';
import type { GroupFact } from '../../host/observation.ts';
import { makeGroup, removeGroup } from '../lib/account.ts';
import { accountName } from '../lib/account-name.ts';
import { run, runShell } from '../contract/change.ts';
import { defineModule } from '../contract/define.ts';
import { bool, choice, int, optional, required, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

const params = z
  .strictObject({
    name: required(accountName(), 'Name of the group'),
    state: withDefault(choice(['absent', 'present']), 'present', 'Whether the group must exist'),
    gid: optional(int({ min: 0 }), 'Its number'),
    system: withDefault(bool(), false, 'Create the group as a system group'),
    non_unique: withDefault(bool(), false, 'Allow a number that another group has'),
    force: withDefault(bool(), false, 'Remove it even though it is the primary group of a user'),
  })
  .refine((p) => !p.non_unique || p.gid !== undefined, { error: '"non_unique" needs "gid"', path: ['non_unique'] });

export default defineModule({
  name: 'group',
  aliases: ['ansible.builtin.group', 'ansible.legacy.group'],
  summary: 'Creates and removes groups',
  examples: ['group:\n  name: haproxy\n  system: true'],
  params,
  returns: z.object({
    name: z.string().meta({ description: 'Name of the group' }),
    state: z.string().meta({ description: 'The state that was asked for' }),
    gid: z.int().optional().meta({ description: 'Number of the group' }),
    system: z.boolean().optional().meta({ description: 'Whether it is a system group' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [group(p.name)],
  plan: (p, seen) => {
    const fact = seen(group(p.name));
    const touches = [`group:${p.name}`];
    const predicts = (after: GroupFact) => ({ facts: [{ observation: group(p.name), fact: after }] });
    const members = fact.exists ? fact.members : [];
    const made = predicts({ exists: true, gid: p.gid ?? -1, members });
    if (p.state === 'absent') {
      if (!fact.exists) return plan([], { why: 'there is no such group' });
      return plan([
        runShell(removeGroup(p.name, p.force), {
          touches,
          predicts: predicts({ exists: false }),
          summary: `groupdel ${p.name}`,
        }),
      ]);
    }
    if (!fact.exists) {
      const script = makeGroup(p.name, p.gid, p.system, p.non_unique);
      return plan([runShell(script, { touches, predicts: made, summary: `groupadd ${p.name}` })]);
    }
    if (p.gid === undefined || p.gid === fact.gid) return plan([], { why: 'the group is as asked' });
    const argv = ['groupmod', '-g', String(p.gid), ...(p.non_unique ? ['-o'] : []), p.name];
    return plan([run(argv, { touches, predicts: made })]);
  },
  result: (p, seen, _plan, done): JsonObject => {
    const fact = seen(group(p.name));
    const [outcome] = done;
    const made = outcome?.status === 'done' ? /^[^:]+:[^:]*:(\d+):/m.exec(outcome.stdout)?.[1] : undefined;
    const gid = p.gid ?? (fact.exists ? fact.gid : made === undefined ? undefined : Number(made));
    if (p.state === 'absent') return { name: p.name, state: p.state };
    return { name: p.name, state: p.state, system: p.system, ...(gid === undefined ? {} : { gid }) };
  },
  fuses: true,
});
