import { isMemberAt } from '../../ha/etcd-status.ts';
import type { Unreachable } from '../state.ts';
import type { Work } from './finding.ts';
import type { NodeView } from './rule.ts';

export interface LostHost extends Pick<NodeView, 'cluster' | 'node' | 'api' | 'contact'> {
  readonly state: Unreachable;
}

const skipping = ({ name }: LostHost['node']): string =>
  `. If it stays off for a while, skip it with "--allow host/unreachable=${name}"`;

function hasLeft({ cluster, node, api: { nodes, etcd } }: LostHost): boolean {
  if (!node.is_control_plane || cluster.external_etcd !== null || !nodes.answered || !etcd.answered) return false;
  const isMember = etcd.value.members.some((member) => isMemberAt(member, [node.node_address]));
  const isNode = Object.entries(nodes.value).some(
    ([name, { addresses }]) => name === node.node_name || addresses.includes(node.node_address),
  );
  return !isMember && !isNode;
}

export function unreachableHost(host: LostHost): Work {
  const { node, state, contact } = host;
  if (node.skipped && !node.is_control_plane) {
    const reason =
      'it is skipped, and misses changes such as new API servers. When it returns, run "hlb apply" without host/unreachable';
    return { kind: 'warning', reason };
  }
  if (state.logged_in === true)
    return { kind: 'broken', code: 'host/unreadable', reason: `its state cannot be read: ${state.msg}` };
  const cause = `it cannot be reached: ${state.msg}`;
  // The playbooks that remove a host need the API.
  if (contact === undefined)
    return { kind: 'broken', reason: cause + (node.is_node && !node.is_control_plane ? skipping(node) : '') };
  if (hasLeft(host))
    return {
      kind: 'broken',
      reason: `${cause}. It is not in the cluster: take it out of the inventory, or bring a machine up there`,
    };
  const reason = `${cause}. Bring it back, or take it out of the cluster if its machine is gone`;
  const allow = `host/lost=${node.name}`;
  if (node.is_control_plane)
    return { kind: 'broken', playbook: 'remove-control-plane.yml', limit: node.name, allow, reason };
  if (!node.is_node) return { kind: 'broken', reason };
  return {
    kind: 'broken',
    playbook: 'remove-worker.yml',
    limit: node.name,
    allow,
    reason: reason + skipping(node),
  };
}
