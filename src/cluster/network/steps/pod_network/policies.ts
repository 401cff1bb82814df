import { get } from '../../../addons/host/kubectl.ts';
import { err, ok, type Result } from '../../../../core/result.ts';
import type { CommandQuery } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { complaintOf } from '../../../objects/kubectl.ts';
import type { Work } from '../../../model/finding.ts';
import { mustRefusePolicies, refusalName } from '../../policies.ts';
import type { NetworkCluster } from '../../source.ts';

/** Compares the admission policy that refuses NetworkPolicies with the inventory. */

interface Subject {
  readonly cluster: NetworkCluster;
  readonly before: 'install' | 'join' | 'plan';
  readonly cluster_exists: boolean;
}

const binding = get('validatingadmissionpolicybindings', refusalName, '--ignore-not-found', '--output=name');

/** A cluster with the default settings stays as it is, so it is not asked. */
export const refusalQueries = ({ cluster, before, cluster_exists: exists }: Subject): readonly CommandQuery[] =>
  exists && before !== 'join' && mustRefusePolicies(cluster, false) !== undefined ? [binding] : [];

type RefusalChange = 'present' | 'absent';

export function refusalChange(
  p: Subject,
  seen: Seen,
  isNewNetwork: boolean,
): Result<RefusalChange | undefined, string> {
  const wanted = p.before === 'join' ? undefined : mustRefusePolicies(p.cluster, isNewNetwork);
  const [fact] = refusalQueries(p).map((query) => seen(query));
  // Kubernetes has this kind since 1.30, and an adopted cluster may be older.
  const lacksKind = fact?.stderr.includes("doesn't have a resource type") === true;
  if (fact !== undefined && fact.code !== 0 && (wanted === true || !lacksKind)) return err(complaintOf(fact));
  const isPresent = fact?.stdout.trim().endsWith(`/${refusalName}`) === true;
  return ok(wanted === undefined || wanted === isPresent ? undefined : wanted ? 'present' : 'absent');
}

export const refusalWork = (change: RefusalChange): Work => ({
  playbook: 'bootstrap.yml',
  reason: `new NetworkPolicies: ${change === 'present' ? 'accepted -> refused' : 'refused -> accepted'}`,
  change: { of: 'cluster', effect: 'restarts nothing' },
});
