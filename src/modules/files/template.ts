import { posix } from 'node:path';
import { z } from 'zod';
import { perObject } from '../../core/memo.ts';
import {
  attributeParamsOfCopies,
  attributeReturns,
  attributesOf,
  identityQueries,
  newAttributes,
  newDirectoryMode,
} from '../lib/attributes.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { type Destination, destinationPath, destinationQueries, targetQuery } from '../lib/destination.ts';
import type { Inputs, Need, TemplateOptions } from '../contract/need.ts';
import {
  bool,
  choice,
  filledText,
  modeOrSwitch,
  optional,
  path,
  required,
  text,
  withDefault,
} from '../contract/params.ts';
import { backupFields, type FileSpec, fileFields, planFile } from '../lib/put-file.ts';

const params = z.strictObject({
  src: required(path(), 'Template on the controller, searched in `templates/` of the role or playbook'),
  dest: required(path(), 'Destination; in a directory, the file keeps its name'),
  backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
  force: withDefault(bool(), true, 'Replace an existing file'),
  validate: optional(text(), 'Command that must accept the new file before it replaces the old one; %s is its path'),
  follow: withDefault(bool(), false, 'Write through a symlink at `dest` rather than replace it'),
  directory_mode: optional(
    modeOrSwitch(),
    'Permission bits of the directories that a `dest` with a final slash creates',
  ),
  trim_blocks: withDefault(bool(), true, 'Remove the line end after a block tag'),
  lstrip_blocks: withDefault(bool(), false, 'Remove white space from the line start to a block tag'),
  newline_sequence: withDefault(choice(['\n', '\r', '\r\n', '\\n', '\\r', '\\r\\n']), '\n', 'Line ending of the file'),
  variable_start_string: withDefault(filledText(), '{{', 'Beginning of an expression'),
  variable_end_string: withDefault(filledText(), '}}', 'End of an expression'),
  block_start_string: withDefault(filledText(), '{%', 'Beginning of a block'),
  block_end_string: withDefault(filledText(), '%}', 'End of a block'),
  comment_start_string: withDefault(filledText(), '{#', 'Beginning of a comment'),
  comment_end_string: withDefault(filledText(), '#}', 'End of a comment'),
  output_encoding: withDefault(
    choice(['utf-8', 'UTF-8', 'utf8']),
    'utf-8',
    'Encoding of the file; only UTF-8 is supported',
  ),
  ...attributeParamsOfCopies,
});

type Params = z.output<typeof params>;

const needOf = perObject((p: Params): Need & { kind: 'template' } => {
  const end = p.newline_sequence.replaceAll('\\r', '\r').replaceAll('\\n', '\n');
  return {
    kind: 'template',
    src: p.src,
    options: {
      trimBlocks: p.trim_blocks,
      lstripBlocks: p.lstrip_blocks,
      newlineSequence: end === '\r' || end === '\r\n' ? end : '\n',
      ...delimitersOf(p),
    },
  };
});

function delimitersOf(p: Params): Pick<TemplateOptions, 'delimiters'> {
  const given = [
    p.variable_start_string,
    p.variable_end_string,
    p.block_start_string,
    p.block_end_string,
    p.comment_start_string,
    p.comment_end_string,
  ];
  if (given.join(' ') === '{{ }} {% %} {# #}') return {};
  return {
    delimiters: {
      variable: [p.variable_start_string, p.variable_end_string],
      block: [p.block_start_string, p.block_end_string],
      comment: [p.comment_start_string, p.comment_end_string],
    },
  };
}

const destination = perObject(
  (p: Params): Destination => ({ dest: p.dest, name: posix.basename(p.src), follow: p.follow }),
);

function specOf(p: Params, inputs: Inputs, seen: Seen): FileSpec {
  const { content, mode } = inputs(needOf(p));
  const attributes = attributesOf(p);
  const { backup, validate, follow, force } = p;
  const path = destinationPath(destination(p), seen);
  return { path, content, attributes, sourceMode: mode, backup, validate, follow, force };
}

const module = defineModule({
  name: 'template',
  aliases: ['ansible.builtin.template', 'ansible.legacy.template'],
  summary: 'Renders a template into a file on the host',
  examples: [
    'template:\n  src: haproxy.cfg.j2\n  dest: /etc/haproxy/haproxy.cfg\n  mode: "0644"\n  validate: haproxy -c -f %s',
  ],
  params,
  returns: z.object({
    dest: z.string().meta({ description: 'Path of the file' }),
    src: z.string().optional().meta({ description: 'Path of the template' }),
    checksum: z.string().optional().meta({ description: 'SHA-1 of the file' }),
    md5sum: z.string().optional().meta({ description: 'MD5 of the file' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
    ...attributeReturns,
  }),
  convergence: () => 'converges',
  needs: (p) => [needOf(p)],
  observe: (p, seen) => [...destinationQueries(destination(p), seen), ...identityQueries(p)],
  plan: (p, seen, inputs, context) => {
    const spec = specOf(p, inputs, seen);
    const fact = seen(targetQuery(spec.path, p.follow));
    const above = newAttributes({ ...attributesOf(p), mode: p.directory_mode }, newDirectoryMode(seen), true);
    return planFile(spec, fact, seen, context, p.dest.endsWith('/') ? above : undefined);
  },
  result: (p, seen, _plan, done, inputs) => {
    const spec = specOf(p, inputs, seen);
    const fact = seen.maybe(targetQuery(spec.path, p.follow));
    if (fact === undefined) return { dest: spec.path };
    const { path, sha1, md5 } = inputs(needOf(p));
    return {
      dest: spec.path,
      src: path,
      checksum: sha1,
      md5sum: md5,
      ...fileFields(spec, fact, seen),
      ...backupFields(done),
    };
  },
  fuses: true,
});

export default withFileFlags(module);
