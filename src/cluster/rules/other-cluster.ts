import { clustersByCa } from '../../ha/certificate.ts';
import type { NodeView, Rule } from './rule.ts';

type Hosts = readonly Pick<NodeView, 'node' | 'state'>[];

function largestFirst(hosts: Hosts) {
  const joined = hosts.filter(({ node, state }) => node.is_control_plane && state.joined);
  const clusters = clustersByCa(joined.map(({ node, state }) => [node.name, state.ca]));
  return clusters.toSorted((one, other) => other.length - one.length);
}

/** As in `hlb status`, the cluster is that of most control planes. */
export const ownControlPlanes = (hosts: Hosts): readonly string[] => largestFirst(hosts)[0] ?? [];

export function otherCluster(views: Hosts): Rule {
  const [own = [], ...others] = largestFirst(views);
  const reason = `it belongs to another cluster: its CA is not that of ${own.join(', ')}. Correct the inventory, or reset the host`;
  return ({ node }) => (others.some((hosts) => hosts.includes(node.name)) ? { kind: 'broken', reason } : undefined);
}
