import { isMemberAt } from '../../ha/etcd-status.ts';
import { advised } from '../advised.ts';
import type { Rule } from './rule.ts';

/** With an outdated inventory, update-backends.yml would remove a working control plane from every balancer. */
export const unknownEtcdMembers: Rule = ({ cluster, node, api: { etcd }, contact }) => {
  if (node.name !== contact || !etcd.answered || cluster.external_etcd !== null) return undefined;
  const known = cluster.control_planes.map(({ address }) => address);
  return etcd.value.members
    .filter((member) => !isMemberAt(member, known))
    .map(({ id, addresses, healthy }) => {
      const found = `etcd has a member that is not in the group "control_plane": ${addresses.join(', ')}. If your inventory is out of date, add its host`;
      if (healthy) return { kind: 'broken', reason: found };
      const pki = '/etc/kubernetes/pki/etcd';
      return {
        kind: 'broken',
        reason: `${found}. If its machine is gone, remove the member`,
        command: advised`kubectl -n kube-system exec ${`etcd-${node.node_name}`} -- etcdctl --cacert=${pki}/ca.crt --cert=${pki}/peer.crt --key=${pki}/peer.key member remove ${id}`,
      };
    });
};
