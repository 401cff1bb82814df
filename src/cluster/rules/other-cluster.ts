import { clustersByCa } from '../../ha/certificate.ts';
import type { NodeView, Rule } from './rule.ts';

/** As in `hlb status`, the cluster is that of most control planes. */
export function otherCluster(views: readonly NodeView[]): Rule {
  const joined = views.filter(({ node, state }) => node.is_control_plane && state.joined);
  const clusters = clustersByCa(joined.map(({ node, state }) => [node.name, state.ca]));
  const [own = [], ...others] = clusters.toSorted((one, other) => other.length - one.length);
  const reason = `it belongs to another cluster: its CA is not that of ${own.join(', ')}. Correct the inventory, or reset the host`;
  return ({ node }) => (others.some((hosts) => hosts.includes(node.name)) ? { kind: 'broken', reason } : undefined);
}
