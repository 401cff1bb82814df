import { advised } from '../advised.ts';
import { type Finding, repairing } from './finding.ts';
import type { NodeView, Rule } from './rule.ts';

export const deletedNodeText = (name: string): string =>
  `The cluster has no node "${name}". Restart kubelet there, which makes it again: "systemctl restart kubelet"`;

export const deletedNode: Rule = ({ node, api, kubeNode }) =>
  node.is_node && api.nodes.answered && kubeNode === undefined
    ? repairing('kubelet', `The cluster has no node "${node.node_name}". A restart of kubelet makes it again`)
    : undefined;

/** The balancer of such a Node learns of no change of the API servers, and no guard counts it. */
export function unknownNodes(views: readonly NodeView[], lost: readonly Pick<NodeView, 'node'>[]): readonly Finding[] {
  const [first] = views;
  if (first === undefined || !first.api.nodes.answered) return [];
  const { nodes, etcd } = first.api;
  // Other rules report a host that claims a Node, and a control plane that only etcd knows.
  const known = new Set([
    ...[...views, ...lost].map(({ node }) => node.node_name),
    ...views.filter(({ state }) => state.joined).map(({ state }) => state.node_name),
    ...(etcd.answered ? etcd.value.members.map(({ name }) => name) : []),
    ...(first.cluster.allowed['host/unreachable'] ?? []),
  ]);
  return Object.keys(nodes.value)
    .filter((name) => !known.has(name))
    .map((host) => ({
      host,
      kind: 'broken',
      reason: `this Node has no host in the inventory, so no playbook visits it. Add its host to the group "workers". If its machine is gone, run "${advised`kubectl delete node ${host}`}"`,
    }));
}
