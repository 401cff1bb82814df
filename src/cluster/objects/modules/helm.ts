import { z } from 'zod';
import type { Run } from '../../../host/change.ts';
import { defineModule, type Stage } from '../../../modules/contract/define.ts';
import { plan, refuse, staged } from '../../../modules/contract/plan.ts';
import { helmFields, helmRepositories, helmReturns } from '../helm.ts';
import { helmAlone, scriptRun } from '../kube-access.ts';
import { askedBy } from '../manifest-source.ts';
import { type Params, params } from './helm/params.ts';
import { aboutOf, chartCommand, Listed, releaseOf, valuesOf, type Work, workOf } from './helm/release.ts';
import { setValuesOf } from './helm/set-values.ts';

const repositoryUpdate = (p: Params): Run =>
  scriptRun(helmAlone(p), 'helm repo update', {
    summary: 'helm repo update',
    quiet: true,
    touches: [helmRepositories],
    timeoutMs: 600_000,
  });

/** It has no time limit of its own: helm has one, and a helm that is killed leaves the release pending. */
function change(p: Params, { words, diffs }: Work): Run {
  const chart = p.release_state === 'absent' ? [] : [p.chart_ref, p.chart_version];
  const { access, line } = chartCommand(p, words);
  return scriptRun(access, line, {
    summary: ['helm', words[0], p.release_name, ...chart].filter(Boolean).join(' '),
    touches: [aboutOf(p)],
    ...(p.release_state === 'absent' ? {} : { stdin: JSON.stringify(valuesOf(p)) }),
    ...(diffs.length === 0 ? {} : { diffs }),
  });
}

const readBack = (p: Params): Stage => ({
  observe: (seen) => askedBy(seen, (ask) => releaseOf(p, ask)),
  plan: (seen) => {
    const found = releaseOf(p, seen);
    if (found?.ok === false) return refuse(found.error);
    const status = found?.value?.listed.status ?? 'missing';
    return status === 'deployed' ? plan([]) : refuse(`helm has ended without an error, but the release is ${status}`);
  },
});

const values = z.looseObject({});

/** kubernetes.core.helm. It compares the chart's version and the values, and for a chart on the host also the manifest. */
export default defineModule({
  name: 'helm',
  aliases: ['kubernetes.core.helm', 'community.kubernetes.helm'],
  actionGroup: 'helm',
  summary: 'Installs, upgrades or uninstalls a chart, with the helm 3 or 4 of the host',
  examples: [
    'helm:\n  name: cert-manager\n  namespace: cert-manager\n  create_namespace: true\n  chart_ref: cert-manager\n  chart_repo_url: https://charts.jetstack.io\n  chart_version: v1.19.1\n  values: {crds: {enabled: true}}',
    'helm:\n  name: shop\n  namespace: shop\n  chart_ref: oci://registry.example.org/charts/shop\n  chart_version: 2.1.0\n  atomic: true',
    'helm:\n  name: shop\n  namespace: shop\n  state: absent',
  ],
  downloads: true,
  params,
  returns: z.object({
    status: Listed.extend({ values, release_values: values }).optional().meta({
      description:
        'The release as `helm list` shows it, with its `release_values`. In check mode it is the release before the change',
    }),
    ...helmReturns,
  }),
  exposes: (p) => ({
    urls: [p.chart_ref, p.chart_repo_url, ...p.values_files],
    values: setValuesOf(p).inArguments.flatMap(({ value, value_type: type }) =>
      type === 'file' ? [] : value.slice(value.indexOf('=') + 1),
    ),
    instead: 'Put a value into "release_values", and a login into "repo_password" of "helm_repository"',
  }),
  returnsConfidential: true,
  convergence: () => 'converges',
  observe: (p, seen, _inputs, { diff }) => askedBy(seen, (ask) => workOf(p, ask, diff)),
  plan: (p, seen, _inputs, { check, diff }) => {
    const work = workOf(p, seen, diff);
    if (!work?.ok) return refuse(work?.error ?? 'helm gave no answer');
    const update = p.update_repo_cache && !work.value.hasUpdated && !check ? [repositoryUpdate(p)] : [];
    if (work.value.words.length === 0) return plan(update, { why: 'the release is as wanted' });
    const changes = [...update, change(p, work.value)];
    return check || p.release_state === 'absent' ? plan(changes) : staged(changes, readBack(p));
  },
  result: (p, seen, planned, done) => {
    const found = p.release_state === 'absent' ? undefined : releaseOf(p, seen);
    const release = found?.ok ? found.value : null;
    return {
      ...(release === null
        ? {}
        : { status: { ...release.listed, values: release.values, release_values: release.values } }),
      ...helmFields(planned, done),
    };
  },
});
