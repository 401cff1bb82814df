import { addressesRefusal, rangesRefusal } from './addresses.ts';
import { type Membership, membershipOf, type Refusal } from './create-or-join.ts';
import { nodeNamesRefusal } from './node-names.ts';
import type { AskedHost } from './plan.ts';
import type { RuleCluster } from './rule.ts';
import { settingsRefusal } from './running-settings.ts';

const refused = (refusal: Refusal): Membership => ({ kind: 'refused', ...refusal });

/** Decides in the first play of a playbook whether hosts may join, and through which control plane. */
export function judgeMembership(
  cluster: RuleCluster,
  hosts: readonly AskedHost[],
  /** The control planes that the play leaves out. They are asked only whether a cluster exists. */
  others: readonly AskedHost[],
): Membership {
  const reached = (asked: readonly AskedHost[]) =>
    asked.flatMap(({ node, state }) => ('unreachable' in state ? [] : [{ node, state }]));
  const states = new Map(reached([...hosts, ...others]).map(({ node, state }) => [node.name, state]));
  // The settings come before the membership: if the port of the API servers has changed, none of them is found.
  const refusal =
    addressesRefusal(cluster) ?? nodeNamesRefusal(reached([...hosts, ...others])) ?? settingsRefusal(cluster, states);
  if (refusal !== undefined) return refused(refusal);
  const controlPlanes = cluster.control_planes.map(({ name }) => name);
  const membership = membershipOf({ controlPlanes, hosts: states, endpoint: cluster.endpoint });
  const ranges = membership.kind === 'new' ? rangesRefusal(cluster) : undefined;
  return ranges === undefined ? membership : refused(ranges);
}
