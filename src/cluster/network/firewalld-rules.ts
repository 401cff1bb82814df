import { someOf } from '../../core/some-of.ts';
import type { NodeView, Rule } from '../model/rule.ts';

/** The rules for the setting `firewalld_cluster_only`. */

const scopeOf = ({ node, state }: NodeView) => (node.is_node ? state.health?.firewalld : undefined);

export const changedFirewalld: Rule = (view) => {
  const [scope, wanted] = [scopeOf(view), view.cluster.firewalld_cluster_only];
  if (scope === undefined || wanted === undefined || wanted === (scope === 'cluster')) return undefined;
  return {
    playbook: 'bootstrap.yml',
    reason: `firewalld_cluster_only: ${!wanted} -> ${wanted}`,
    change: { of: view.node.is_control_plane ? 'control plane' : 'worker', effect: 'reloads firewalld' },
  };
};

/** Returns the rule that offers the setting once for all nodes. */
export function offeredFirewalld(views: readonly NodeView[]): Rule {
  const open = views.filter((view) => scopeOf(view) === 'zone').map(({ node }) => node.name);
  return ({ cluster, node, contact }) =>
    node.name !== contact || open.length === 0 || cluster.firewalld_cluster_only !== undefined
      ? undefined
      : {
          kind: 'optional',
          reason: `firewalld opens the ports of etcd and kubelet to the whole zone on ${someOf(open)}`,
          advice: 'set firewalld_cluster_only: true, or false if hosts outside the cluster need these ports',
        };
}
