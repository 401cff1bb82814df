import satisfies from 'semver/functions/satisfies.js';
import validRange from 'semver/ranges/valid.js';
import { obstacle, type Work } from '../model/finding.ts';
import { minorOf, releases } from '../model/versions.ts';
import { askLines, get } from './host/kubectl.ts';
import { askAllReleases, type Revision } from './host/releases.ts';
import { withoutBackends } from './host/unready.ts';
import type { Ask } from './inquiry.ts';

// What the add-ons, whoever has installed them, say against an upgrade of Kubernetes.

export interface Conversion {
  /** The CustomResourceDefinition, and the Service of its conversion webhook. */
  readonly definition: string;
  readonly namespace: string;
  readonly name: string;
}

export interface AddonFacts {
  readonly releases: readonly Pick<Revision, 'name' | 'namespace' | 'chart' | 'version' | 'kubeVersion' | 'manifest'>[];
  /** Those without a ready pod. */
  readonly deadConversions: readonly Conversion[];
}

const service = '.spec.conversion.webhook.clientConfig.service';
const conversions = get(
  'customresourcedefinitions',
  String.raw`--output=jsonpath={range .items[*]}{.metadata.name} {${service}.namespace} {${service}.name}{"\n"}{end}`,
);

export function readAddonFacts(ask: Ask): AddonFacts {
  const [all, rows] = [askAllReleases(ask), askLines(ask, 'the CustomResourceDefinitions', conversions)];
  const served = rows().flatMap((row) => {
    const [definition = '', namespace = '', name = ''] = row.trim().split(' ');
    return name === '' ? [] : { definition, namespace, name };
  });
  return { deadConversions: withoutBackends(ask, served), releases: all() };
}

const unequal = /!=\s*([^\s,]+)/g;

/** Helm's ranges also have `!=`, and a comma for "and". One that the library cannot read excludes nothing. */
function excludes(kubeVersion: string, version: string): boolean {
  const isIn = (text: string): boolean | undefined => {
    const range = validRange(text.replaceAll(',', ' '), { loose: true });
    return range === null ? undefined : satisfies(version, range, { includePrerelease: true });
  };
  return kubeVersion
    .split('||')
    .every(
      (one) =>
        isIn(one.replaceAll(unequal, '')) === false || [...one.matchAll(unequal)].some(([, not = '']) => isIn(not)),
    );
}

function removedApisIn(manifest: string, from: string, to: string): readonly string[] {
  const used = new Set([...manifest.matchAll(/^apiVersion: *["']?([\w./-]+)/gm)].map(([, api]) => api));
  return releases
    .filter(({ minor }) => minorOf(from) < minor && minor <= minorOf(to))
    .flatMap(({ minor, removed }) =>
      removed.apis.filter((api) => used.has(api)).map((api) => `${api}, which v1.${minor} removes`),
    );
}

/** `from` is the version that runs, and `to` that at the end of the upgrade. */
export function addonObstacles(
  { releases: all, deadConversions }: AddonFacts,
  from: string,
  to: string,
): readonly Work[] {
  const code = 'unsupported/addons';
  const advice = `Upgrade that release first; for an entry of "addons", run "hlb play addons.yml". To go on regardless, add "--allow ${code}"`;
  const ofReleases = all.flatMap(({ name, namespace, chart, version, kubeVersion, manifest }) =>
    [
      ...(excludes(kubeVersion, to) && !excludes(kubeVersion, from) ? [`accepts only Kubernetes ${kubeVersion}`] : []),
      ...removedApisIn(manifest, from, to).map((api) => `uses ${api}`),
    ].map((problem) =>
      obstacle(code, `The Helm release ${namespace}/${name} (${chart} ${version}) ${problem}`, advice, code),
    ),
  );
  const ofConversions = deadConversions.map(({ definition, namespace, name }) =>
    obstacle(
      'pods/conversion-webhook',
      `The conversion webhook of ${definition} has no ready pod behind the Service ${namespace}/${name}, so a restarted API server may be unable to read those objects`,
      'Repair the add-on, or delete the definition if it is a leftover. To go on regardless, add "--allow pods/conversion-webhook"',
      'pods/conversion-webhook',
    ),
  );
  return [...ofReleases, ...ofConversions];
}
