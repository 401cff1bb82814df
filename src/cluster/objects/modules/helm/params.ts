import { z } from 'zod';
import {
  bool,
  choice,
  depends,
  dict,
  filledText,
  int,
  json,
  list,
  optional,
  path,
  required,
  text,
  withDefault,
} from '../../../../modules/contract/params.ts';
import { helmAccessParams } from '../../kube-access.ts';

/** https://pkg.go.dev/time#ParseDuration */
const duration = () =>
  text().refine((value) => /^(0|(\d+(\.\d+)?(ns|us|ms|s|m|h))+)$/.test(value), {
    error: 'Expected a duration with a unit, such as 300s or 10m',
  });

const off = (description: string) => withDefault(bool(), false, description);

export const params = z
  .strictObject({
    release_name: required(filledText(), 'Name of the release', { aliases: ['name'] }),
    release_namespace: required(filledText(), 'Namespace of the release', { aliases: ['namespace'] }),
    release_state: withDefault(choice(['present', 'absent']), 'present', 'Whether the release is installed', {
      aliases: ['state'],
    }),
    chart_ref: optional(
      path(),
      'The chart: REPOSITORY/NAME, its name in `chart_repo_url`, an oci:// reference, the URL of an archive, or a path on the host',
    ),
    chart_repo_url: optional(text(), 'URL of the repository, which then need not be added'),
    chart_version: optional(text(), 'Version of the chart, or a range; by default the newest'),
    release_values: withDefault(dict(json()), {}, 'Values of the chart', { aliases: ['values'] }),
    values_files: withDefault(
      list(text()),
      [],
      'Files with values on the host, or URLs; `release_values` overrides them',
    ),
    set_values: withDefault(
      list(z.strictObject({ value: text(), value_type: choice(['raw', 'string', 'json', 'file']).default('raw') })),
      [],
      'Single values, each with `value` such as `a.b=1`, and `value_type`',
    ),
    reset_values: withDefault(bool(), true, 'Begin an upgrade with the values of the chart'),
    reuse_values: optional(bool(), 'Begin an upgrade with the values of the release; needs `reset_values: false`'),
    reset_then_reuse_values: off(
      'Begin with the values of the chart, then of the release; needs `reset_values: false`',
    ),
    create_namespace: off('Create the namespace if it is missing'),
    update_repo_cache: off('Run `helm repo update` first'),
    dependency_update: withDefault(bool(), false, 'Download missing dependencies of the chart', {
      aliases: ['dep_up'],
    }),
    wait: off('Wait until the objects are ready, or gone'),
    wait_timeout: optional(duration(), 'Time limit of `wait`'),
    timeout: optional(duration(), 'Time limit of each operation of helm; by default 5m'),
    atomic: off('Wait, and undo an installation or upgrade that fails'),
    force: off('Replace objects instead of patching them'),
    server_side: optional(
      z.union([z.literal('auto'), bool()]),
      'Whether helm 4 applies on the server: true, false or auto. helm 3 accepts only false',
    ),
    force_conflicts: off('Let helm 4 take over the fields of other managers'),
    take_ownership: off('Take over objects that exist and belong to no release, or to another'),
    replace: off('Use the name of a release that was uninstalled with its history kept'),
    purge: withDefault(bool(), true, 'Remove the history of a release that is uninstalled'),
    history_max: optional(int({ min: 0 }), 'Number of revisions to keep'),
    disable_hook: off('Run no hooks'),
    skip_crds: off('Do not install the CustomResourceDefinitions of the chart'),
    skip_schema_validation: off('Do not compare the values with the schema of the chart'),
    post_renderer: optional(text(), 'Program (helm 3) or plugin (helm 4) that edits the rendered manifest'),
    insecure_skip_tls_verify: withDefault(bool(), false, "Do not verify the certificate of the chart's server", {
      aliases: ['skip_tls_certs_check'],
    }),
    plain_http: off('Reach the OCI registry without TLS'),
    ...helmAccessParams,
  })
  .refine((p) => p.release_state === 'absent' || p.chart_ref !== undefined, {
    error: 'A release that is present needs "chart_ref"',
    path: ['chart_ref'],
    params: depends('release_state'),
  })
  .refine((p) => p.timeout === undefined || p.wait_timeout === undefined, {
    error: '"timeout" and "wait_timeout" exclude each other',
    path: ['timeout'],
  })
  .refine((p) => !p.force || (p.server_side === undefined && !p.force_conflicts), {
    error: '"force" excludes "server_side" and "force_conflicts"',
    path: ['force'],
    params: depends('force', 'force_conflicts'),
  });
export type Params = z.output<typeof params>;
