import { allows } from '../finding-codes.ts';
import type { NodeView, Rule } from './rule.ts';

export const notJoined: Rule = ({ node, state, clusterExists }) => {
  if (!node.is_node || state.joined) return undefined;
  const joins = node.is_control_plane ? 'add-control-plane.yml' : 'add-worker.yml';
  return { playbook: clusterExists ? joins : 'bootstrap.yml', reason: 'it does not belong to the cluster yet' };
};

/** Within this time, a Node may be that of an interrupted join. */
const joinMs = 3_600_000;

/** A compromised worker could claim to be new, to get a bootstrap token and to lose the taints of its Node. */
function mayJoin({ node, state, kubeNode, api: { leaders } }: NodeView): boolean {
  if (node.is_control_plane || kubeNode === undefined || allows(node, 'node/reinstalled')) return true;
  return (
    state.unfinished === 'join' && leaders?.answered === true && leaders.value.now - (kubeNode.created_at ?? 0) < joinMs
  );
}

export const reinstalledWorker: Rule = (view) =>
  view.state.joined || mayJoin(view)
    ? undefined
    : {
        kind: 'optional',
        playbook: 'add-worker.yml',
        allow: `node/reinstalled=${view.node.name}`,
        reason:
          'it claims not to have joined, but its Node exists. Join it only if you have reinstalled it; otherwise it may be compromised',
      };
