import { addressesRefusal, rangesRefusal, settingsRefusal } from './running-settings.ts';
import { type Membership, membershipOf, type Refusal } from './create-or-join.ts';
import { nodeNamesRefusal } from './node-names.ts';
import { type AskedHost, reachedIn, type RuleCluster } from '../model/rule.ts';

const refused = (refusal: Refusal): Membership => ({ kind: 'refused', ...refusal });

/** Decides whether hosts may join. `hosts` are those of the run, and all control planes. */
export function judgeMembership(cluster: RuleCluster, hosts: readonly AskedHost[]): Membership {
  const reached = reachedIn(hosts);
  const states = new Map(reached.map(({ node, state }) => [node.name, state]));
  // The settings come before the membership: if the port of the API servers has changed, none of them is found.
  const refusal = addressesRefusal(cluster) ?? nodeNamesRefusal(reached) ?? settingsRefusal(cluster, states);
  if (refusal !== undefined) return refused(refusal);
  const controlPlanes = cluster.control_planes.map(({ name }) => name);
  const membership = membershipOf({ controlPlanes, hosts: states, endpoint: cluster.endpoint });
  const ranges = membership.kind === 'new' ? rangesRefusal(cluster) : undefined;
  return ranges === undefined ? membership : refused(ranges);
}
