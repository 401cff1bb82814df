import { addTo } from '../../core/lists-by-key.ts';
import type { NodeState } from '../state.ts';
import type { Refusal } from './create-or-join.ts';
import type { Rule, RuleNode } from './rule.ts';

/** A new Node gets the name of the inventory, whatever its host is called. A Node that has joined keeps its own. */

export const otherNameText = (stated: string, own: string): string =>
  `its Node has the name "${own}", and "node_name" is "${stated}". A Node cannot be renamed: set "node_name: ${own}", or leave the setting out`;

export const otherNodeName: Rule = ({ node, state }) =>
  node.is_node && state.joined && state.node_name !== node.node_name
    ? { kind: 'broken', reason: otherNameText(node.node_name, state.node_name) }
    : undefined;

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#dns-subdomain-names */
export const validName = /^(?=.{1,253}$)[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$/;

export function nodeNamesRefusal(
  hosts: readonly { readonly node: RuleNode; readonly state: NodeState }[],
): Refusal | undefined {
  const byName = new Map<string, string[]>();
  for (const { node } of hosts) addTo(byName, node.node_name, node.name);
  const problems = [
    ...hosts.flatMap(({ node, state }) => {
      if (state.joined && state.node_name !== node.node_name)
        return [`${node.name}: ${otherNameText(node.node_name, state.node_name)}`];
      return validName.test(node.node_name)
        ? []
        : [
            `${node.name}: expected lower-case letters, digits, "-" and "." in the name of a Node, found "${node.node_name}"`,
          ];
    }),
    ...[...byName]
      .filter(([, names]) => names.length > 1)
      .map(([name, names]) => `${names.join(', ')}: these hosts would share the Node "${name}"`),
  ];
  if (problems.length === 0) return undefined;
  return { message: problems.join('\n'), help: 'Correct "node_name" of these hosts in the inventory' };
}
