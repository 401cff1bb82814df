import type { Params } from './params.ts';
import { setValuesOf } from './set-values.ts';

/** The command lines of helm 3 and 4. */

const switches = (all: Readonly<Record<string, boolean>>): readonly string[] =>
  Object.entries(all).flatMap(([name, isOn]) => (isOn ? `--${name}` : []));

const options = (all: Readonly<Record<string, string | number | boolean | undefined>>): readonly string[] =>
  Object.entries(all).flatMap(([name, value]) => (value === undefined || value === '' ? [] : `--${name}=${value}`));

export const releaseWords = (p: Params): readonly string[] => [p.release_name, `--namespace=${p.release_namespace}`];

/** What decides the manifest. `release_values` come from the standard input, because they may hold secrets. */
export function chartWords(p: Params): readonly string[] {
  return [
    ...releaseWords(p),
    p.chart_ref ?? '',
    ...options({ repo: p.chart_repo_url, version: p.chart_version, 'post-renderer': p.post_renderer }),
    ...switches({
      'dependency-update': p.dependency_update,
      'insecure-skip-tls-verify': p.insecure_skip_tls_verify,
      'plain-http': p.plain_http,
      'skip-schema-validation': p.skip_schema_validation,
      'take-ownership': p.take_ownership,
    }),
    ...[...p.values_files, '-'].flatMap((file) => ['--values', file]),
    ...setValuesOf(p).inArguments.map(
      ({ value, value_type: type }) => `--set${type === 'raw' ? '' : `-${type}`}=${value}`,
    ),
  ];
}

export const upgradeWords = (p: Params): readonly string[] => [
  'upgrade',
  '--install',
  ...chartWords(p),
  ...switches({
    'reset-values': p.reset_values,
    'reuse-values': p.reuse_values === true,
    'reset-then-reuse-values': p.reset_then_reuse_values,
  }),
];

const waitWords = (p: Params): readonly string[] => [
  ...switches({ wait: p.wait, 'no-hooks': p.disable_hook }),
  ...options({ timeout: p.timeout ?? (p.wait ? p.wait_timeout : undefined) }),
];

/** helm 4 has renamed `--atomic` and `--force`, and replaces objects only without its server-side apply. */
export function deployWords(p: Params, major: number, isUninstalled: boolean): readonly string[] {
  return [
    ...(p.replace && isUninstalled
      ? ['install', '--replace', ...chartWords(p)]
      : [...upgradeWords(p), ...options({ 'history-max': p.history_max })]),
    ...waitWords(p),
    ...switches({ 'create-namespace': p.create_namespace, 'skip-crds': p.skip_crds }),
    ...(major < 4
      ? switches({ atomic: p.atomic, force: p.force })
      : [
          ...switches({
            'rollback-on-failure': p.atomic,
            'force-replace': p.force,
            'force-conflicts': p.force_conflicts,
          }),
          ...options({ 'server-side': p.force ? false : p.server_side === 'auto' ? undefined : p.server_side }),
        ]),
  ];
}

export const uninstallWords = (p: Params): readonly string[] => [
  'uninstall',
  ...releaseWords(p),
  ...switches({ 'keep-history': !p.purge }),
  ...waitWords(p),
];

/** helm 3 lists only some states by default, and helm 4 has no `--all`. */
export const listWords = (p: Params): readonly string[] => [
  'list',
  `--namespace=${p.release_namespace}`,
  `--filter=^${p.release_name.replaceAll('.', '\\.')}$`,
  ...['deployed', 'failed', 'pending', 'uninstalling', 'uninstalled'].map((state) => `--${state}`),
  '--output=json',
];
