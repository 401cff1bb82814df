import { z } from 'zod';
import { defineModule } from '../contract/define.ts';
import { filledText, list, required, text, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';

const params = z.strictObject({
  key: required(filledText(), 'Name of the group, made of variables of the host'),
  parents: withDefault(list(text()), ['all'], 'Parent groups'),
});

type Params = z.output<typeof params>;

const groupName = (name: string): string => name.replaceAll(' ', '-');

function groupOf(p: Params): { readonly key: string; readonly parents: readonly string[] } {
  return { key: groupName(p.key), parents: p.parents.map(groupName) };
}

export default defineModule({
  name: 'group_by',
  aliases: ['ansible.builtin.group_by', 'ansible.legacy.group_by'],
  summary: 'Groups hosts by their variables',
  examples: ['group_by:\n  key: os_{{ ansible_distribution | lower }}'],
  params,
  returns: z.object({
    add_group: z.string().meta({ description: 'Name of the group' }),
    parent_groups: z.array(z.string()).meta({ description: 'Parent groups' }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: (p) =>
    plan([], {
      effects: [{ kind: 'group-by', ...groupOf(p) }],
      why: 'the inventory of a run changes nothing on the host',
    }),
  result: (p) => ({ changed: true, add_group: groupOf(p).key, parent_groups: groupOf(p).parents }),
});
