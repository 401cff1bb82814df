import { z } from 'zod';
import { attributeParams, attributesOf, identityQueries } from '../lib/attributes.ts';
import { editBlock } from './blockinfile/block-edit.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { type Edited, type EditSpec, editFields, editQuery, planEdit } from '../lib/edit-file.ts';
import { bool, choice, optional, path, pattern, required, text, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';
import { backupFields } from '../lib/put-file.ts';

const params = z
  .strictObject({
    path: required(path(), 'File on the host', { aliases: ['dest', 'destfile', 'name'] }),
    block: withDefault(text(), '', 'The lines of the block; an empty text removes the block', { aliases: ['content'] }),
    state: withDefault(choice(['absent', 'present']), 'present', 'Whether the block must exist'),
    marker: withDefault(
      text(),
      '# {mark} ANSIBLE MANAGED BLOCK',
      'Line around the block; {mark} stands for begin and end',
    ),
    marker_begin: withDefault(text(), 'BEGIN', 'Text for {mark} at the beginning'),
    marker_end: withDefault(text(), 'END', 'Text for {mark} at the end'),
    insertafter: optional(pattern(), 'Position of a new block: after the last match of this expression, or "EOF"'),
    insertbefore: optional(pattern(), 'Position of a new block: before the last match of this expression, or "BOF"'),
    prepend_newline: withDefault(
      bool(),
      false,
      'Put a blank line before the block, unless there is one or it is first',
    ),
    append_newline: withDefault(bool(), false, 'Put a blank line after the block, unless there is one or it is last'),
    create: withDefault(bool(), false, 'Create the file if it is missing'),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
    validate: optional(text(), 'Command that must accept the new file before it replaces the old one; %s is its path'),
    ...attributeParams,
  })
  .refine((p) => p.insertafter === undefined || p.insertbefore === undefined, {
    error: 'Only one of "insertafter" and "insertbefore" can be given',
    path: ['insertbefore'],
  });

type Params = z.output<typeof params>;

function specOf(p: Params): EditSpec {
  const attributes = attributesOf(p);
  return { path: p.path, attributes, backup: p.backup, validate: p.validate, create: p.create };
}

function edit(p: Params, old: string, seen: Seen): Edited {
  const isNew = !seen(editQuery(p.path)).exists;
  return editBlock(old, { ...p, block: p.state === 'absent' ? '' : p.block }, isNew);
}

const module = defineModule({
  name: 'blockinfile',
  aliases: ['ansible.builtin.blockinfile', 'ansible.legacy.blockinfile'],
  summary: 'Adds, replaces or removes a block of lines between two markers in a text file',
  examples: [
    'blockinfile:\n  path: /etc/hosts\n  marker: "# {mark} control planes"\n  block: |\n    {% for host in groups["control_plane"] %}\n    {{ hostvars[host].ansible_host }} {{ host }}\n    {% endfor %}',
    'blockinfile:\n  path: /etc/hosts\n  marker: "# {mark} control planes"\n  state: absent',
  ],
  params,
  returns: z.object({
    msg: z
      .string()
      .optional()
      .meta({ description: 'What was done: "Block inserted", "Block removed", "File created"' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [editQuery(p.path), ...identityQueries(p)],
  plan: (p, seen, _inputs, context) => {
    if (p.state === 'absent' && p.create && !seen(editQuery(p.path)).exists)
      return plan([], { why: 'there is no such file' });
    return planEdit(specOf(p), (old) => edit(p, old, seen), seen, context);
  },
  result: (p, seen, _plan, done) => {
    if (p.state === 'absent' && seen.maybe(editQuery(p.path))?.exists === false)
      return { msg: `File ${p.path} not present` };
    return { ...editFields(specOf(p), (old) => edit(p, old, seen), seen), ...backupFields(done) };
  },
  fuses: true,
});

export default withFileFlags(module);
