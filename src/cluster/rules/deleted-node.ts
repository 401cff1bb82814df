import { repairing } from './finding.ts';
import type { Rule } from './rule.ts';

export const deletedNodeText = (name: string): string =>
  `The cluster has no node "${name}". Restart kubelet there, which makes it again: "systemctl restart kubelet"`;

export const deletedNode: Rule = ({ node, api, kubeNode }) =>
  node.is_node && api.nodes.answered && kubeNode === undefined
    ? repairing('kubelet', `The cluster has no node "${node.node_name}". A restart of kubelet makes it again`)
    : undefined;
