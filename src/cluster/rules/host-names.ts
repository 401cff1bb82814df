import type { NodeState } from '../state.ts';
import type { Refusal } from './create-or-join.ts';
import type { MachineRule, RuleNode } from './rule.ts';

/** kubeadm names a node after its host, and the playbooks look for the setting `node_name`. */

export const otherHostName: MachineRule = ({ node, state }) => {
  if (state.joined || state.node_name === node.node_name) return undefined;
  return {
    reason: `its own name is ${state.node_name}, and kubeadm names its node after it`,
    command: `set node_name: ${state.node_name} in the inventory`,
  };
};

export const sharedHostName: MachineRule = ({ node, state, namesakes }) => {
  if (namesakes === 1) return undefined;
  return {
    reason: `its own name is ${state.hostname}, as that of another host, and kubeadm names nodes after it`,
    command: `hostnamectl set-hostname ${node.name}`,
  };
};

export function hostNamesRefusal(
  hosts: readonly { readonly node: RuleNode; readonly state: NodeState }[],
): Refusal | undefined {
  const others = hosts
    .filter(({ node, state }) => !state.belongs && state.node_name !== node.node_name)
    .map(({ node, state }) => `${node.name}: ${state.node_name}`);
  if (others.length === 0) return undefined;
  return {
    message: `These hosts have other names than the inventory says, and kubeadm names nodes after them: ${others.join(', ')}`,
    help: 'Set "node_name" of each host in the inventory',
  };
}
