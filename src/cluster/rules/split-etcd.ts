import { isMemberAt } from '../../ha/etcd-status.ts';
import type { NodeView, Rule } from './rule.ts';

/** Reports whether a control plane has another etcd than the one that was asked. A member that was removed ends instead. */
function hasOtherEtcd({ node, state, api: { etcd, version } }: NodeView): boolean {
  if (!node.is_control_plane || !state.joined || !etcd.answered) return false;
  const { members } = etcd.value;
  if (members.some((one) => one.name === node.node_name || isMemberAt(one, [node.node_address]))) return false;
  const mayBeEmpty = members.length === 1 && !version.answered;
  return mayBeEmpty || state.api_ready || state.health?.etcd_problem.includes('NO LEADER') === true;
}

/**
 * The first control plane begins an empty cluster if it loses its data, and machines that return after a recovery continue the
 * old one. The answers may then be of the wrong cluster, and other rules would advise to remove the hosts with the data.
 */
export function splitEtcd(views: readonly NodeView[]): Rule {
  return ({ cluster, node, contact, api: { storage } }) => {
    if (node.name !== contact || cluster.external_etcd !== null) return undefined;
    if (!(storage?.answered === true && storage.value.clusters > 1) && !views.some(hasOtherEtcd)) return undefined;
    return {
      kind: 'broken',
      playbook: 'recover-quorum.yml',
      reason:
        'the control planes have more than one cluster of etcd, so clients may get wrong data. The playbook compares them, and asks which one stays',
    };
  };
}
