import { hasAddOn } from '../kubeadm-config/documents.ts';
import { repairing } from './finding.ts';
import type { Rule } from './rule.ts';

export const nodeNotReady: Rule = ({ cluster, kubeNode }) => {
  if (kubeNode === undefined || kubeNode.ready) return undefined;
  const { message = '', silent = false } = kubeNode.problem ?? {};
  if (silent)
    return repairing('kubelet', 'its Node is not ready, because its kubelet runs and does not report to the API');
  if (!/NetworkReady=false/.test(message)) return { kind: 'broken', reason: `its Node is not ready: ${message}` };
  const code = 'pods/no-network';
  const reason = 'its Node is not ready, because it has no pod network';
  if (cluster.network_plugin !== 'none') return { kind: 'broken', code, playbook: 'bootstrap.yml', reason };
  return {
    // An inventory without a plugin and without DNS asks only for a control plane.
    kind: hasAddOn(cluster, 'coredns') ? 'broken' : 'warning',
    code,
    reason: `${reason}. Install or repair your network plugin, or name one with "network_plugin"`,
  };
};
