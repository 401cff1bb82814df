import { z } from 'zod';
import { attributeParams, attributesOf, identityQueries } from '../lib/attributes.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import { defineModule } from '../contract/define.ts';
import { type EditSpec, editFields, editQuery, planEdit } from '../lib/edit-file.ts';
import { bool, choice, depends, optional, path, pattern, required, text, withDefault } from '../contract/params.ts';
import { backupFields } from '../lib/put-file.ts';
import { replacementProblem } from '../../language/python/regex.ts';
import { editMatches } from './replace/replace-edit.ts';

const params = z
  .strictObject({
    path: required(path(), 'File on the host', { aliases: ['dest', 'destfile', 'name'] }),
    regexp: required(pattern(), 'Regular expression of Python for the text to replace; ^ and $ match at every line'),
    replace: withDefault(text(), '', 'Replacement, which may contain \\1 and \\g<name> of the match'),
    after: optional(pattern(), 'Replace only text after the match of this expression'),
    before: optional(pattern(), 'Replace only text before the match of this expression'),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
    validate: optional(text(), 'Command that must accept the new file before it replaces the old one; %s is its path'),
    encoding: withDefault(choice(['utf-8', 'UTF-8', 'utf8']), 'utf-8', 'Encoding of the file; only UTF-8 is supported'),
    ...attributeParams,
  })
  .superRefine((p, context) => {
    const problem = replacementProblem(p.replace, p.regexp);
    if (problem !== undefined)
      context.addIssue({ code: 'custom', message: problem, path: ['replace'], params: depends('regexp') });
  });

type Params = z.output<typeof params>;

function specOf(p: Params): EditSpec {
  const attributes = attributesOf(p);
  return { path: p.path, attributes, backup: p.backup, validate: p.validate, create: false };
}

const module = defineModule({
  name: 'replace',
  aliases: ['ansible.builtin.replace', 'ansible.legacy.replace'],
  summary: 'Replaces every match of a pattern in a text file',
  examples: [
    'replace:\n  path: /etc/containerd/config.toml\n  regexp: SystemdCgroup = false\n  replace: SystemdCgroup = true',
  ],
  params,
  returns: z.object({
    msg: z.string().optional().meta({ description: 'How many replacements were made' }),
    rc: z.int().optional().meta({ description: '0' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [editQuery(p.path), ...identityQueries(p)],
  plan: (p, seen, _inputs, context) => planEdit(specOf(p), (old) => editMatches(old, p), seen, context),
  result: (p, seen, _plan, done) => ({
    ...editFields(specOf(p), (old) => editMatches(old, p), seen),
    rc: 0,
    ...backupFields(done),
  }),
  fuses: true,
});

export default withFileFlags(module);
