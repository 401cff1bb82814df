import { gunzipSync } from 'node:zlib';
import { z } from 'zod';
import { perObject } from '../../../core/memo.ts';
import { jsonOf } from '../../../core/json-of.ts';
import { tried } from '../../../core/result.ts';
import type { JsonObject } from '../../../core/value.ts';
import { documentsOf, itemsOf, ParsedObject, textAt } from '../../objects/kube-objects.ts';
import { type Wanted, wantedIn } from '../ids.ts';
import { type Ask, fail } from '../inquiry.ts';
import { askLines, askObjects, get } from './kubectl.ts';

// hlb reads Helm's releases from their Secrets, because a control plane may have no helm.

const Hook = z.object({
  manifest: z.string(),
  events: z.array(z.string()).nullish(),
  delete_policies: z.array(z.string()).nullish(),
});

/** A revision as Helm stores it, and as `helm upgrade --output=json` prints it. */
export const Stored = z.object({
  name: z.string(),
  namespace: z.string(),
  version: z.int(),
  info: z.object({ status: z.string() }),
  chart: z.object({
    metadata: z.object({ name: z.string(), version: z.string(), kubeVersion: z.string().default('') }),
  }),
  config: ParsedObject.nullish(),
  manifest: z.string().default(''),
  hooks: z.array(Hook).nullish(),
});

export interface Revision {
  readonly name: string;
  readonly namespace: string;
  readonly revision: number;
  readonly status: string;
  readonly chart: string;
  readonly version: string;
  readonly values: JsonObject;
  /** Changes whenever Helm writes the revision. */
  readonly stamp: string;
  /** The versions of Kubernetes that the chart accepts; empty for all. */
  readonly kubeVersion: string;
  readonly manifest: string;
  readonly secret: string;
}

const stampOf = (label: (name: string) => string): string =>
  ['status', 'version', 'createdAt', 'modifiedAt'].map(label).join(' ');

const fromBase64 = (text: string): Buffer => Buffer.from(text, 'base64');

/** Helm stores a revision as JSON with gzip and base64: https://github.com/helm/helm/blob/main/pkg/storage/driver/util.go */
const revisionIn = perObject((secret: JsonObject): Revision | false => {
  const packed = fromBase64(fromBase64(textAt(secret, 'data', 'release')).toString());
  const stored = tried(() => Stored.parse(jsonOf(gunzipSync(packed).toString())));
  if (stored === undefined) return false;
  const { name, namespace, version: revision, info, chart, config, manifest } = stored;
  const { name: chartName, ...metadata } = chart.metadata;
  return {
    name,
    namespace,
    revision,
    status: info.status,
    chart: chartName,
    ...metadata,
    values: config ?? {},
    manifest,
    stamp: stampOf((label) => textAt(secret, 'metadata', 'labels', label)),
    secret: textAt(secret, 'metadata', 'name'),
  };
});

const releasesQuery = (selector: string, ...words: readonly string[]) =>
  get('secrets', '--all-namespaces', `--selector=owner=helm,${selector}`, ...words);

const ofNames = (names: readonly string[]): string => `status!=superseded,name in (${names.join(',')})`;

/** Reads the revisions that count of the releases with these names, the newest first. */
export function askRevisions(ask: Ask, names: readonly string[]): () => readonly Revision[] {
  if (names.length === 0) return () => [];
  const secrets = askObjects(ask, 'the releases of Helm', releasesQuery(ofNames(names), '--output=json'));
  return () =>
    secrets()
      .map(
        (one) =>
          revisionIn(one) || fail(`The Secret ${textAt(one, 'metadata', 'name')} has no release that hlb can read`),
      )
      .toSorted((one, other) => other.revision - one.revision);
}

/** Reads the deployed revisions of all releases, whoever has installed them. */
export function askAllReleases(ask: Ask): () => readonly Revision[] {
  const query = { ...releasesQuery('status=deployed', '--output=json'), timeoutMs: 300_000 };
  const secrets = askObjects(ask, 'the releases of Helm', query);
  return () => secrets().flatMap((one) => revisionIn(one) || []);
}

/** Reads only the stamps of `askRevisions`. For a table, the API does not send the Secrets, each of which has a whole chart. */
export function askStamps(
  ask: Ask,
  names: readonly string[],
): () => readonly Pick<Revision, 'name' | 'namespace' | 'stamp'>[] {
  if (names.length === 0) return () => [];
  const rows = askLines(ask, 'the releases of Helm', releasesQuery(ofNames(names), '--no-headers', '--show-labels'));
  return () =>
    rows().map((row) => {
      const cells = row.trim().split(/\s+/);
      const labels = new URLSearchParams(cells.at(-1)?.replaceAll(',', '&'));
      const label = (name: string): string => labels.get(name) ?? '';
      return { name: label('name'), namespace: cells[0] ?? '', stamp: stampOf(label) };
    });
}

/** Reads what Helm has rendered. Its parser accepts indentation that YAML forbids, so errors do not count. */
export function objectsInRendered(manifest: string, namespace: string): readonly Wanted[] {
  const documents = documentsOf(manifest, 'lenient');
  return wantedIn(
    (documents.ok ? documents.value : fail(`hlb cannot read what Helm has rendered: ${documents.error}`)).flatMap(
      itemsOf,
    ),
    namespace,
  );
}

export const objectsOfRevision = perObject(({ manifest, namespace }: Revision) =>
  objectsInRendered(manifest, namespace),
);
