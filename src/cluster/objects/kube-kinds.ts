import { err, ok, type Result } from '../../core/result.ts';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import { type Access, scriptQuery } from './kube-access.ts';
import { complaintOf } from './kubectl.ts';

/** The kinds that an API server serves. */

export interface Kind {
  readonly kind: string;
  /** Such as `apps/v1`. */
  readonly apiVersion: string;
  readonly plural: string;
  readonly namespaced: boolean;
}

/** What a change of a CustomResourceDefinition or an APIService touches. */
export const servedKinds = 'kubernetes:kinds';

export const kindsQuery = (access: Access): CommandQuery =>
  scriptQuery(access, 'kubectl api-versions && kubectl api-resources --no-headers', { about: servedKinds });

export const groupOf = (apiVersion: string): string => apiVersion.split('/').at(-2) ?? '';
const versionOf = (apiVersion: string): string => apiVersion.split('/').at(-1) ?? '';

/**
 * Finds a kind by its name, plural or short name; undefined if it is not served. As in kubernetes.core, a version without a
 * group, such as the default `v1`, finds a kind of any group if the core group has none.
 */
export function findKind(fact: CommandFact, name: string, apiVersion: string): Result<Kind | undefined, string> {
  const rows = fact.stdout.split('\n').map((line) => line.trim().split(/\s+/));
  const versions = rows.flatMap((words) => (words.length === 1 ? words : []));
  const failure = err(
    `kubectl did not list the kinds of the cluster: ${fact.code === 0 ? 'it printed something else' : complaintOf(fact)}`,
  );
  if (!versions.includes('v1')) return failure;
  const lower = name.toLowerCase();
  const found = rows.flatMap((words): Kind[] => {
    const [preferred = '', namespaced, kind = ''] = words.slice(-3);
    const [plural = '', shortNames = ''] = words.slice(0, -3);
    const served = [groupOf(preferred), versionOf(apiVersion)].filter(Boolean).join('/');
    const isNamed = [kind.toLowerCase(), plural, ...shortNames.split(',')].includes(lower);
    const isMeant = served === apiVersion || groupOf(apiVersion) === '';
    return plural !== '' && isNamed && isMeant && versions.includes(served)
      ? [{ kind, apiVersion: served, plural, namespaced: namespaced === 'true' }]
      : [];
  });
  const exact = found.find((one) => one.apiVersion === apiVersion);
  if (exact !== undefined || found.length === 1) return ok(exact ?? found[0]);
  if (found.length > 1)
    return err(`"${name}" is a kind of ${found.map((one) => one.apiVersion).join(' and ')}; set "api_version"`);
  // If an aggregated API is down, kubectl fails after it has printed the other groups.
  const isListed = rows.some((words) => words.at(-3) === apiVersion);
  return fact.code === 0 || isListed || !versions.includes(apiVersion) ? ok(undefined) : failure;
}

/** Returns the name of the kind that kubectl cannot take for another one. */
export function resourceOf({ plural, apiVersion }: Kind): string {
  return groupOf(apiVersion) === '' ? plural : `${plural}.${versionOf(apiVersion)}.${groupOf(apiVersion)}`;
}

export function apiPathOf({ plural, apiVersion, namespaced }: Kind, namespace: string, name: string): string {
  const root = groupOf(apiVersion) === '' ? 'api' : 'apis';
  return `/${root}/${apiVersion}${namespaced ? `/namespaces/${namespace}` : ''}/${plural}/${encodeURIComponent(name)}`;
}
