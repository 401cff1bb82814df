import { basename } from 'node:path';
import { z } from 'zod';
import type { PluginRecord } from '../../installed.ts';
import { type Chart, chartArchive, chartReference, isUrl, type Manifest } from '../../source.ts';
import { downloadOnNode } from '../../../model/offline-paths.ts';
import type { JsonObject } from '../../../../core/value.ts';
import { shellQuote } from '../../../../language/python/shell-quote.ts';
import { recordName } from './running.ts';

/** What playbooks/roles/network/tasks/plugin.yml downloads and installs. A step that is null is left out. */

const step = <S extends z.ZodType>(schema: S, description: string) => schema.nullable().meta({ description });
const text = z.string();

export const stepReturns = {
  helm: step(
    z.object({ url: text, sha256: text, member: text }),
    'The `url`, `sha256` and `member` of the archive with helm, if the host needs it; offline, `url` is a path on the host',
  ),
  file: step(z.object({ src: text, dest: text }), 'The `src` and `dest` of a manifest or chart on the controller'),
  namespace: step(text, 'The namespace to create for the chart'),
  crds: step(text, 'The arguments of helm that render the CustomResourceDefinitions of the chart'),
  chart: step(
    z.object({ release: text, namespace: text, ref: text, repo: text, version: text, given: z.looseObject({}) }),
    'The `release`, `namespace`, `ref`, `repo`, `version` and `given` values of a chart that is due',
  ),
  manifest: step(text, 'The URL of the manifest, or its path on the host'),
  is_applied: step(z.boolean(), 'Whether the cluster already runs this manifest'),
  record: step(z.looseObject({}), 'The Secret that records what was applied'),
};

export const noSteps = Object.fromEntries(Object.keys(stepReturns).map((name) => [name, null]));

function onHost(location: string, isOffline = false): string {
  if (!isUrl(location)) return `/var/lib/hlb/network/${basename(location)}`;
  return isOffline ? downloadOnNode(location) : location;
}

const fileOf = (location: string) =>
  location === '' || isUrl(location) ? null : { src: location, dest: onHost(location) };

export const recordOf = (record: PluginRecord): JsonObject => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: recordName, namespace: 'kube-system' },
  stringData: { record: JSON.stringify(record) },
});

export const manifestSteps = ({ location }: Manifest, isOffline: boolean): JsonObject => ({
  file: fileOf(location),
  manifest: onHost(location, isOffline),
});

export function chartSteps(chart: Chart, isOffline: boolean): JsonObject {
  const { release, namespace, version, location, crdChart } = chart;
  const archive = (at: string) => ({ ref: onHost(at, isOffline), repo: '' });
  const ofRepository = (name: string) => (isOffline ? archive(chartArchive(chart, name)) : chartReference(chart, name));
  const reference = location === '' ? ofRepository(chart.name) : archive(location);
  const crds = crdChart === undefined ? undefined : ofRepository(crdChart);
  return {
    file: fileOf(location),
    namespace: namespace === 'kube-system' ? null : namespace,
    crds: crds
      ? ['template', 'crds', crds.ref, `--repo=${crds.repo}`, `--version=${version}`].map(shellQuote).join(' ')
      : null,
    chart: { release, namespace, ...reference, version, given: chart.values },
  };
}
