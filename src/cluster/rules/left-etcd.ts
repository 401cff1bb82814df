import { isMemberAt } from '../../ha/etcd-status.ts';
import type { Rule } from './rule.ts';

export const leftEtcd: Rule = ({ cluster, node, state, api: { etcd } }) => {
  if (!node.is_control_plane || state.api_ready || !etcd.answered || cluster.external_etcd !== null) return undefined;
  if (etcd.value.members.some((member) => isMemberAt(member, [node.node_address]))) return undefined;
  return {
    kind: 'broken',
    playbook: 'remove-control-plane.yml',
    limit: node.name,
    reason:
      'its member has left etcd, so somebody has begun to take it out of the cluster. Finish that; add-control-plane.yml joins it again',
  };
};
