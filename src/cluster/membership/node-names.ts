import type { RuleNode } from '../model/rule.ts';
import type { NodeState } from '../model/snapshot.ts';
import type { Refusal } from './create-or-join.ts';

/** The checks of the name that the inventory gives to each Node. */

export function nodeNamesRefusal(
  hosts: readonly { readonly node: RuleNode; readonly state: NodeState }[],
): Refusal | undefined {
  const problems = hosts.flatMap(({ node, state }) => {
    if (state.joined && state.node_name !== node.node_name)
      return [`${node.name}: ${otherNameText(node.node_name, state.node_name)}`];
    return validName.test(node.node_name)
      ? []
      : [
          `${node.name}: expected lower-case letters, digits, "-" and "." in the name of a Node, found "${node.node_name}"`,
        ];
  });
  if (problems.length === 0) return undefined;
  return { message: problems.join('\n'), help: 'Check "node_name" of these hosts in the inventory' };
}

export const otherNameText = (wanted: string, claimed: string): string =>
  `it claims the Node ${JSON.stringify(claimed)}, and its Node in the inventory is "${wanted}". If "kubectl get nodes -o wide" shows the address of this host for the claimed Node, set "node_name" to that name. Otherwise the host may be compromised: switch it off, and remove it with "--allow host/lost=NAME"`;

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#dns-subdomain-names */
export const validName = /^(?=.{1,253}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/;
