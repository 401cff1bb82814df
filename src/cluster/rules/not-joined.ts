import type { Rule } from './rule.ts';

export const notJoined: Rule = ({ node, state, clusterExists }) => {
  if (!node.is_node || state.joined) return undefined;
  const joins = node.is_control_plane ? 'add-control-plane.yml' : 'add-worker.yml';
  return { playbook: clusterExists ? joins : 'bootstrap.yml', reason: 'it does not belong to the cluster yet' };
};
