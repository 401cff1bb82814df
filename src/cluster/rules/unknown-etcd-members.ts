import { isMemberAt } from '../../ha/etcd-status.ts';
import type { Rule } from './rule.ts';

/** With an outdated inventory, update-backends.yml would remove a working control plane from every balancer. */
export const unknownEtcdMembers: Rule = ({ cluster, node, api: { etcd }, contact }) => {
  if (node.name !== contact || !etcd.answered || cluster.external_etcd !== null) return undefined;
  const known = cluster.control_planes.map(({ address }) => address);
  const others = etcd.value.members.filter((member) => !isMemberAt(member, known)).flatMap((one) => one.addresses);
  if (others.length === 0) return undefined;
  return {
    kind: 'broken',
    reason: `etcd has members that are not in the group "control_plane": ${others.join(', ')}. If your inventory is out of date, put them in; if their machines are gone, put them in and run remove-control-plane.yml`,
  };
};
