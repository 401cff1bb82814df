import { isHostAddress } from '../../kubelet/identity.ts';
import { advised } from '../../model/advised.ts';
import { prepares } from '../../model/machine/inputs.ts';
import { type HostAddress, ownAddress } from '../../model/machine/state.ts';
import { commaSeparated } from '../../model/settings/types.ts';
import type { MachineRule } from './rule.ts';

const listed = (own: readonly HostAddress[]): string =>
  own.map((one) => `${one.address} on ${one.interface}`).join(', ') || 'no address';

/**
 * kubelet and etcd fail with an address that the host does not have, such as a public one that a router translates. A
 * worker that has only `ansible_host` may be reached that way, and its kubelet then chooses an address.
 */
export const foreignAddress: MachineRule = ({ node, state: { network, joined }, before }) => {
  const { addresses: own, resolved } = network;
  if (!node.is_node || own === null) return undefined;
  const isBinding = node.is_control_plane || node.stated.includes('node_address');
  const missing = [
    ...(isBinding && ownAddress(own, resolved) === undefined ? [['node_address', node.node_address]] : []),
    ...commaSeparated(node.node_ips)
      .filter((one) => isHostAddress(one) && ownAddress(own, [one]) === undefined)
      .map((one) => ['node_ips', one]),
  ];
  return missing.map(([setting, address]) => ({
    refuses: prepares(before) && !joined,
    inPlan: true,
    reason: `its Node must have the address ${address}, but the host has ${listed(own)}`,
    advice: `set ${setting} in the inventory to an address of the host that the other nodes reach`,
  }));
};

export const missingInterface: MachineRule = ({ cluster, node, state: { network }, before }) => {
  const { addresses: own } = network;
  if (cluster.lb_placement !== 'kube_vip' || !node.is_control_plane || node.vip_interface === '') return undefined;
  if (own === null || own.some((one) => one.interface === node.vip_interface)) return undefined;
  return {
    refuses: prepares(before),
    reason: `vip_interface is ${node.vip_interface}, but the host has ${listed(own)}`,
    advice: 'remove vip_interface from the inventory, so that hlb detects the interface',
  };
};

export const proxyOnlyForCommands: MachineRule = ({ cluster, node, state, before }) => {
  if (!node.is_node || state.joined || !prepares(before)) return undefined;
  if (cluster.https_proxy !== '' || !state.network.proxy_only_for_commands) return undefined;
  return {
    reason: '/etc/environment names a proxy, which containerd does not read, so it pulls images without one',
    advice: 'if images come through that proxy, set http_proxy in the inventory',
  };
};

export const sharedHostName: MachineRule = ({ node, state, machines }) => {
  if (!node.is_control_plane) return undefined;
  if (machines.filter((one) => one.state.hostname === state.hostname).length === 1) return undefined;
  return {
    reason: `its own name is ${state.hostname}, as that of another host, and an API server takes its identity from it`,
    command: advised`hostnamectl set-hostname ${node.name}`,
  };
};
