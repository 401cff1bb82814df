import { isIP } from 'node:net';
import { sameAddress } from '../../core/address.ts';
import { kubeletFlagsFile, kubeletInstanceConfig } from '../../host/kubelet-files.ts';
import { repairing } from '../model/finding.ts';
import type { Rule, RuleNode } from '../model/rule.ts';
import { commaSeparated } from '../model/settings/types.ts';
import type { NodeHealth } from '../model/snapshot.ts';

/** The rules that show that a machine is still its Node: the program that runs as kubelet, its address and its name. */

/** The unspecified address in --node-ip only names a family, and lets kubelet choose. */
export const isHostAddress = (text: string): boolean => isIP(text) !== 0 && !/^(::|0\.0\.0\.0)$/.test(text);

/** Returns those of kubelet's addresses that the host lacks. */
export const lostAddresses = (nodeIps: string, addresses: readonly string[]): readonly string[] =>
  commaSeparated(nodeIps).filter((one) => isHostAddress(one) && !addresses.some((own) => sameAddress(own, one)));

/** Returns the addresses that the inventory gives the Node; undefined unless the host has all of them. */
export function addressesToFollow(
  node: Pick<RuleNode, 'node_ips' | 'node_address'>,
  addresses: readonly string[],
): string | undefined {
  const wanted = node.node_ips || node.node_address;
  const isUsable = commaSeparated(wanted).every((one) => isIP(one) !== 0);
  return isUsable && lostAddresses(wanted, addresses).length === 0 ? wanted : undefined;
}

function addressText({ kubelet, addresses }: NodeHealth): string | undefined {
  const lost = addresses === undefined ? [] : lostAddresses(kubelet?.node_ips ?? '', addresses);
  if (lost.length === 0) return undefined;
  return `its Node has the address ${lost.join(', ')}, and the host has ${addresses?.join(', ') || 'none'}`;
}

export const changedAddress: Rule = ({ node, state: { health } }) => {
  const found = node.is_node && health !== undefined ? addressText(health) : undefined;
  if (found === undefined || health === undefined) return undefined;
  if (node.is_control_plane)
    return {
      kind: 'broken',
      reason: `${found}. Its etcd member and its certificates have the old address too, so give the host that address back, in the inventory as well. To move it, remove it while it has the old address, and add it again`,
    };
  if (health.kubelet?.has_own_node_ips === true)
    return { kind: 'broken', reason: `${found}. Correct --node-ip in a file that "systemctl cat kubelet" names` };
  const next = addressesToFollow(node, health.addresses ?? []);
  return next === undefined
    ? { kind: 'broken', reason: `${found}. Give the host its address back, or set "node_ips" to one that it has` }
    : repairing('kubelet_flags', `${found}. hlb can move the Node to ${next}, and its pods keep running`);
};

/** The certificate has the name of the Node, and the API refuses a kubelet that acts under another one. */
export const changedHostName: Rule = ({ node, state: { health } }) => {
  const name = health?.kubelet?.name;
  if (!node.is_node || name === undefined || name === node.node_name) return undefined;
  return repairing(
    'kubelet_flags',
    `its kubelet starts under the name ${JSON.stringify(name)}, and its Node is "${node.node_name}". Give the host its name back, or let hlb tie kubelet to the name of the Node`,
  );
};

export const lostFlags: Rule = ({ node, state: { health } }) => {
  const lost = node.is_node ? (health?.kubelet?.lost_flags ?? []) : [];
  if (lost.length === 0) return undefined;
  const found = `its kubelet runs with ${lost.map((name) => `--${name}`).join(', ')}, and would start again without`;
  return lost.some((name) => name.endsWith('config'))
    ? { kind: 'broken', reason: `${found}. Restore 10-kubeadm.conf of its unit, which the package kubeadm installs` }
    : repairing('kubelet_flags', `${found}, because ${kubeletFlagsFile} is missing or has changed`);
};

/** `kubeletDown` reports the file of a kubelet that does not run. */
export const lostConfig: Rule = ({ node, state }) =>
  node.is_node && state.joined && state.kubelet_healthy && state.health?.kubelet_config_damaged === true
    ? repairing(
        'kubelet_config',
        'its kubelet cannot start again: /var/lib/kubelet/config.yaml is missing or damaged. Correct that, or let hlb write it again from the inventory',
      )
    : undefined;

export const lostInstanceConfig: Rule = ({ node, state }) =>
  node.is_node && state.health?.instance_config_damaged === true
    ? repairing(
        'kubelet_instance_config',
        `kubeadm could not upgrade it: ${kubeletInstanceConfig} is missing or damaged. hlb can write it again`,
      )
    : undefined;

export const otherProgram: Rule = ({ node, state: { health } }) => {
  const { installed = '', programs = [] } = health?.kubelet ?? {};
  const other = programs.find((path) => path !== installed);
  if (!node.is_node || installed === '' || other === undefined) return undefined;
  return {
    kind: 'broken',
    reason: `its kubelet is ${other}, and an upgrade replaces only ${installed}. Remove the line "ExecStart" that "systemctl cat kubelet" shows for it, then run "systemctl daemon-reload" and restart kubelet`,
  };
};
