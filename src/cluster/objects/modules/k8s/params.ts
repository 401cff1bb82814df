import { z } from 'zod';
import {
  bool,
  choice,
  filledText,
  int,
  json,
  list,
  listOrOne,
  optional,
  path,
  text,
  withDefault,
} from '../../../../modules/contract/params.ts';
import { kubectlAccessParams } from '../../kube-access.ts';
import { waitParams } from '../../kube-readiness.ts';

const template = z.strictObject({
  path: path(),
  newline_sequence: text().optional(),
  variable_start_string: filledText().default('{{'),
  variable_end_string: filledText().default('}}'),
  block_start_string: filledText().default('{%'),
  block_end_string: filledText().default('%}'),
  trim_blocks: bool().default(true),
  lstrip_blocks: bool().default(false),
});

const exclusive = [
  ['resource_definition', 'src'],
  ['template', 'resource_definition'],
  ['template', 'src'],
  ['name', 'generate_name'],
] as const;

export const params = z
  .strictObject({
    state: withDefault(
      choice(['present', 'absent', 'patched']),
      'present',
      '`patched` changes objects that exist, and creates none',
    ),
    resource_definition: optional(json(), 'The objects: a mapping, YAML text, or a list of either', {
      aliases: ['definition', 'inline'],
    }),
    src: optional(
      path(),
      'A manifest: a URL that the host downloads, an absolute path on the host, or a relative path in `files/` on the controller',
    ),
    template: optional(
      listOrOne(z.union([path().transform((file) => template.parse({ path: file })), template])),
      'Templates of manifests on the controller, each as a path or as a mapping with `path` and options of the module `template`',
    ),
    api_version: withDefault(filledText(), 'v1', 'API version of objects that name none', {
      aliases: ['api', 'version'],
    }),
    kind: optional(text(), 'Kind of objects that name none'),
    name: optional(text(), 'Name of objects that have none'),
    generate_name: optional(text(), 'Beginning of a name that the API server completes; every run creates an object'),
    namespace: optional(text(), 'Namespace of objects that name none; otherwise it is "default"'),
    label_selectors: optional(
      list(text()),
      'Use only the definitions with these labels. With `absent` and no name, delete the objects that have them',
    ),
    apply: withDefault(bool(), false, 'Work as `kubectl apply`, which removes fields that an earlier apply has set'),
    server_side_apply: optional(
      z.strictObject({ field_manager: filledText(), force_conflicts: bool().default(false) }),
      'With `apply`: apply on the server, as `field_manager`; `force_conflicts` takes over the fields of other managers',
    ),
    merge_type: optional(
      list(choice(['strategic-merge', 'merge'])),
      'Kinds of patches to try on an object that exists; by default both',
    ),
    force: withDefault(bool(), false, 'Replace an object that exists, instead of patching it'),
    validate: optional(
      z.strictObject({ fail_on_error: bool().default(false), strict: bool().default(true), version: text().nullish() }),
      'With `fail_on_error` and `strict`, the API server rejects unknown fields, except in a patch. It knows its own `version`',
    ),
    delete_all: withDefault(bool(), false, 'With `absent` and no name, delete all objects of the kind', {
      aliases: ['all'],
    }),
    delete_options: optional(
      z.strictObject({
        propagationPolicy: choice(['Foreground', 'Background', 'Orphan']).optional(),
        gracePeriodSeconds: int({ min: 0 }).optional(),
        preconditions: z.strictObject({ resourceVersion: text().optional(), uid: text().optional() }).optional(),
      }),
      'DeleteOptions of the API',
    ),
    continue_on_error: withDefault(bool(), false, 'Go on after an object has failed; its result then has `error`'),
    hidden_fields: withDefault(list(text()), [], 'Fields to leave out of results and diffs, such as `spec.env[0]`'),
    ...waitParams,
    ...kubectlAccessParams,
  })
  .superRefine((p, context) => {
    const refuse = (name: string, message: string): void => context.addIssue({ code: 'custom', path: [name], message });
    for (const [one, other] of exclusive)
      if (p[one] !== undefined && p[other] !== undefined) refuse(other, `"${one}" and "${other}" exclude each other`);
    if (p.apply && p.merge_type !== undefined) refuse('merge_type', '"apply" and "merge_type" exclude each other');
    if ([p.resource_definition, p.src, p.template, p.kind].every((one) => one === undefined))
      refuse('kind', 'One of "definition", "src", "template" and "kind" must name the objects');
  });
export type Params = z.output<typeof params>;
