import type { Facts } from '../../../host/facts.ts';
import type { Situation } from '../../../modules/contract/guard.ts';

/** The hosts of a pattern, and the problems of some of them, such as `w1: exit code 1`. */
export interface Complaints {
  readonly hosts: readonly string[];
  readonly bad: readonly string[];
  /** ` (w1: exit code 1)`; empty if there are no problems. */
  readonly why: string;
}

/** Collects the problems of the hosts that match a pattern. A host without facts counts as a problem. */
export function complaintsOf(
  from: string,
  { cluster, snapshot }: Situation,
  complaint: (facts: Facts) => string | undefined,
): Complaints {
  const hosts = cluster.match(from);
  const bad = hosts.flatMap((host) => {
    const status = snapshot.get(host);
    if (status === undefined) return [`${host}: not asked`];
    const wrong = status.kind === 'unreachable' ? status.reason : complaint(status.facts);
    return wrong === undefined ? [] : [`${host}: ${wrong}`];
  });
  return { hosts, bad, why: bad.length === 0 ? '' : ` (${bad.join('; ')})` };
}
