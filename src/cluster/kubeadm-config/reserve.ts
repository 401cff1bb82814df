import { someOf } from '../../core/some-of.ts';
import type { NodeView, Rule, RuleNode } from '../model/rule.ts';
import { dataLines } from '../model/settings/inventory-data.ts';
import type { Patch } from './files.ts';

// The CPU and memory that pods cannot take from kubelet, containerd and sshd. They only lower what the Node offers: no
// cgroup of these programs is named or limited, so kubelet needs nothing more to start.
// https://kubernetes.io/docs/tasks/administer-cluster/reserve-compute-resources/

/** Other values would restart the kubelet of every node that has these. */
const reserve = { kubeReserved: { cpu: '100m', memory: '256Mi' }, systemReserved: { cpu: '50m', memory: '64Mi' } };

/** A new node gets this patch, and only a node that has it keeps it, so the default changes no running kubelet. */
export const reservePatch: Patch = {
  name: 'kubeletconfiguration~hlb-reserve+merge.json',
  text: `${JSON.stringify(reserve, null, 2)}\n`,
};

const fields = /\b(kubeReserved|systemReserved|reservedMemory|reservedSystemCPUs)\b/;
const flags = ['kube-reserved', 'system-reserved', 'reserved-memory', 'reserved-cpus'];

/** hlb adds nothing to the operator's reserve: kubelet does not start if the sum differs from `reservedMemory`. */
export const hasOwnReserve = (
  node: Pick<RuleNode, 'kubelet_config' | 'kubelet_flags'>,
  patches: readonly Patch[] = [],
): boolean =>
  [...Object.keys(node.kubelet_config), ...patches.map(({ text }) => text)].some((text) => fields.test(text)) ||
  node.kubelet_flags.some(({ name }) => flags.includes(name));

/** Returns the rule that offers the reserve once for all nodes that lack one. */
export function offeredReserve(views: readonly NodeView[]): Rule {
  const lacking = views.filter(({ node, kubeNode }) => kubeNode?.reserves_nothing === true && !hasOwnReserve(node));
  return ({ node, contact }) =>
    node.name !== contact || lacking.length === 0
      ? undefined
      : {
          kind: 'optional',
          reason: `pods can starve kubelet, containerd and sshd on ${someOf(lacking.map((one) => one.node.name))}. To get a reserve, kubelet must restart, and may then evict pods that no longer fit`,
          advice: `set ${dataLines({ kubelet_config: reserve }, { flowFrom: 1 }).join(' ').replaceAll(/ +/g, ' ')}`,
        };
}
