import { isIP } from 'node:net';
import { sameAddress } from '../../core/address.ts';
import { dataLines } from '../inventory-data.ts';
import type { Rule } from './rule.ts';

/** Reports whether a Node has an address. A Node of an external cloud provider has none at first, which is no mistake. */
export const hasAddress = (addresses: readonly string[], wanted: string): boolean =>
  addresses.length === 0 || addresses.some((one) => sameAddress(one, wanted));

/**
 * `ansible_host` of a worker may be on a network for SSH alone. A change of `node_ips` is a changed setting of kubelet,
 * which has its own rule.
 */
export const otherNodeAddress: Rule = ({ node, kubeNode }) => {
  const { node_address: wanted } = node;
  const isBinding = node.is_control_plane || node.stated.includes('node_address');
  if (kubeNode === undefined || !isBinding || node.node_ips !== '' || isIP(wanted) === 0) return undefined;
  if (hasAddress(kubeNode.addresses, wanted)) return undefined;
  return {
    kind: 'drift',
    reason: `its Node has the address ${kubeNode.addresses.join(', ')}, and the inventory says ${wanted}. To move the Node, set "node_ips: ${wanted}" and run configure.yml`,
    keep: dataLines({ node_ips: kubeNode.addresses.join(',') }),
  };
};
