import { z } from 'zod';
import { attributeParams, attributesOf, identityQueries } from '../lib/attributes.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import { defineModule } from '../contract/define.ts';
import { type EditSpec, editFields, editQuery, planEdit } from '../lib/edit-file.ts';
import { editLine } from './lineinfile/line-edit.ts';
import { bool, choice, depends, optional, path, pattern, required, text, withDefault } from '../contract/params.ts';
import { backupFields } from '../lib/put-file.ts';
import { replacementProblem } from '../../language/python/regex.ts';

const params = z
  .strictObject({
    path: required(path(), 'File on the host', { aliases: ['dest', 'destfile', 'name'] }),
    state: withDefault(choice(['absent', 'present']), 'present', 'Whether the line must exist'),
    line: optional(text(), 'The line', { aliases: ['value'] }),
    regexp: optional(pattern(), "Python's regular expression of the line to replace or remove; the last match counts", {
      aliases: ['regex'],
    }),
    search_string: optional(text(), 'Text within the line to replace or remove; the last match counts'),
    insertafter: optional(
      pattern(),
      'Position of a new line: after the last match of this expression, or "EOF", "BOF"',
    ),
    insertbefore: optional(pattern(), 'Position of a new line: before the last match of this expression, or "BOF"'),
    backrefs: withDefault(bool(), false, 'Expand \\1 and \\g<name> in `line`; without a match nothing is changed'),
    firstmatch: withDefault(bool(), false, 'The first match counts rather than the last'),
    create: withDefault(bool(), false, 'Create the file if it is missing'),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
    validate: optional(text(), 'Command that must accept the new file before it replaces the old one; %s is its path'),
    ...attributeParams,
  })
  .superRefine((p, context) => {
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    if (p.insertafter !== undefined && p.insertbefore !== undefined)
      issue('Only one of "insertafter" and "insertbefore" can be given', 'insertbefore');
    if (p.regexp !== undefined && p.search_string !== undefined)
      issue('Only one of "regexp" and "search_string" can be given', 'search_string');
    if (p.backrefs && p.regexp === undefined) issue('"backrefs" needs "regexp"', 'backrefs');
    const problem = p.backrefs ? replacementProblem(p.line ?? '', p.regexp ?? '') : undefined;
    if (problem !== undefined)
      context.addIssue({ code: 'custom', message: problem, path: ['line'], params: depends('regexp') });
    if (p.state === 'present' && p.line === undefined) issue('"line" is required with state "present"', 'line');
    if (p.state === 'absent' && p.line === undefined && p.regexp === undefined && p.search_string === undefined) {
      issue('One of "line", "regexp" and "search_string" is required with state "absent"', 'line');
    }
  });

type Params = z.output<typeof params>;

function specOf(p: Params): EditSpec {
  const attributes = attributesOf(p);
  const create = p.create || p.state === 'absent';
  const { path, backup, validate } = p;
  return { path, attributes, backup, validate, create, calledWhenMissing: 'Destination' };
}

const module = defineModule({
  name: 'lineinfile',
  aliases: ['ansible.builtin.lineinfile', 'ansible.legacy.lineinfile'],
  summary: 'Adds, replaces or removes a line of a text file',
  examples: [
    'lineinfile:\n  path: /etc/hosts\n  line: 127.0.0.1 lb.cluster.local\n  regexp: \\slb\\.cluster\\.local$',
    'lineinfile:\n  path: /etc/ssh/sshd_config\n  regexp: ^#?PermitRootLogin\n  line: PermitRootLogin no\n  validate: sshd -t -f %s',
  ],
  params,
  returns: z.object({
    msg: z.string().optional().meta({ description: 'What was done: "line added", "line replaced", …' }),
    found: z.int().optional().meta({ description: 'How many lines were removed' }),
    backup: z.string().optional().meta({ description: 'Path of the backup of the old file; empty without a backup' }),
  }),
  convergence: () => 'converges',
  observe: (p) => [editQuery(p.path), ...identityQueries(p)],
  plan: (p, seen, _inputs, context) => planEdit(specOf(p), (old) => editLine(old, p), seen, context),
  result: (p, seen, _plan, done) => {
    const fields = editFields(specOf(p), (old) => editLine(old, p), seen);
    const backup = backupFields(done).backup_file ?? '';
    if (p.state === 'present') return { ...fields, backup };
    const fact = seen.maybe(editQuery(p.path));
    if (fact?.exists === false) return { msg: 'file not present', found: 0 };
    return { ...fields, backup, found: Number.parseInt(fields.msg ?? '', 10) || 0 };
  },
  fuses: true,
});

export default withFileFlags(module);
