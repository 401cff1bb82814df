import { someOf } from '../../core/some-of.ts';
import { valueAt } from '../../core/value.ts';
import type { Rule, RuleCluster } from '../model/rule.ts';

/** Kubernetes stores a NetworkPolicy whether or not the network plugin enforces it. */

type Cluster = Pick<RuleCluster, 'accept_unenforced_policies' | 'network_plugin' | 'network_plugin_values'>;

/** The admission policy and its binding in playbooks/roles/network/files/refuse-network-policies.yaml. */
export const refusalName = 'hlb-unenforced-network-policies';

/** With `netpol.enabled`, flannel's chart adds a policy controller. hlb cannot judge the operator's own plugin. */
const ignoresPolicies = ({ network_plugin: plugin, network_plugin_values: values }: Cluster): boolean =>
  plugin === 'bridge' || (plugin === 'flannel' && valueAt(values, 'netpol', 'enabled') !== true);

/** Returns whether the API must refuse policies; undefined if the cluster stays as it is. */
export function mustRefusePolicies(cluster: Cluster, isNewNetwork: boolean): boolean | undefined {
  if (!ignoresPolicies(cluster) || cluster.accept_unenforced_policies === true) return false;
  return isNewNetwork || cluster.accept_unenforced_policies === false ? true : undefined;
}

export const unenforcedPolicies: Rule = ({ cluster, node, contact, state, api: { services } }) => {
  const policies = services?.answered === true ? (services.value.policies ?? []) : [];
  // A cluster that had another plugin keeps it, although the inventory has the default.
  const hasOtherPlugin = cluster.network_plugin === 'bridge' && state.health?.has_bridge !== true;
  if (node.name !== contact || policies.length === 0 || hasOtherPlugin) return undefined;
  if (mustRefusePolicies(cluster, false) === false) return undefined;
  return {
    kind: 'optional',
    reason: `the network plugin "${cluster.network_plugin}" does not enforce NetworkPolicy, so all traffic passes despite ${someOf(policies)}`,
    advice:
      'change the plugin, see "hlb doc network_plugin"; or, if this is intended or your own controller enforces them, set accept_unenforced_policies: true',
  };
};
