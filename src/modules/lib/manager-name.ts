import { file } from '../../host/ask.ts';
import type { Observation } from '../../host/observation.ts';
import type { Seen } from '../contract/define.ts';

const aptGet = file('/usr/bin/apt-get', { follow: true });
const dnf = file('/usr/bin/dnf', { follow: true });
/** Each family offers the package manager of the other one. */
const redHat = file('/etc/redhat-release', { follow: true });

export const managerQueries: readonly Observation[] = [aptGet, dnf, redHat];

/** Returns those of `managerQueries` that are needed: the family matters only on a host with both programs. */
export const neededManagerQueries = (seen: Seen): readonly Observation[] =>
  [aptGet, dnf].every((query) => seen.maybe(query)?.exists === true) ? managerQueries : [aptGet, dnf];

/** Names the package manager of the host; undefined if it has none, or before the needed queries are answered. */
export function managerNameOf(seen: Seen): 'apt' | 'dnf' | undefined {
  const [hasApt, hasDnf, isRedHat] = [aptGet, dnf, redHat].map((query) => seen.maybe(query)?.exists);
  if (hasApt !== true) return hasDnf === true ? 'dnf' : undefined;
  if (hasDnf !== true || isRedHat === false) return 'apt';
  return isRedHat === true ? 'dnf' : undefined;
}
