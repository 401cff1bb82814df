import { BlockList, isIP } from 'node:net';
import { z } from 'zod';
import { sameAddress } from '../../core/address.ts';
import { flag } from '../state.ts';

/** An address of a host that other hosts can use. */
export const HostAddress = z.object({ interface: z.string(), address: z.string(), prefix: z.int() });
export type HostAddress = z.output<typeof HostAddress>;

/** The interfaces of a machine, and its proxy. */
export const Network = z.object({
  addresses: z.array(HostAddress).nullable().meta({
    description: 'Each `address` of the host with its `interface` and `prefix`; null if `ip` does not list them',
  }),
  resolved: z.array(z.string()).meta({ description: 'The addresses of `node_address` on the host, if that is a name' }),
  proxy_only_for_commands: flag('Whether /etc/environment names a proxy, and containerd has none'),
});
export type Network = z.output<typeof Network>;

/** Returns the first of the wanted addresses that the host has. */
export const ownAddress = (own: readonly HostAddress[], wanted: readonly string[]): HostAddress | undefined =>
  wanted.map((address) => own.find((one) => sameAddress(one.address, address))).find((one) => one !== undefined);

const familyOf = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

/** Reports whether an address is on the network of one of the host's addresses. */
export function isOnNetwork({ address, prefix }: Omit<HostAddress, 'interface'>, other: string): boolean {
  const family = isIP(address);
  if (family === 0 || family !== isIP(other) || prefix < 0 || prefix > (family === 6 ? 128 : 32)) return false;
  const network = new BlockList();
  network.addSubnet(address, prefix, familyOf(address));
  return network.check(other, familyOf(other));
}

/**
 * Returns the interface on which kube-vip must announce an address: the one on its network, or else that of the node.
 * The host that has the address now does not count it, since it may be on the wrong interface.
 */
export function interfaceFor(own: readonly HostAddress[], shared: string, ofNode: HostAddress | undefined): string {
  const candidates = [...(ofNode === undefined ? [] : [ofNode]), ...own];
  const near = candidates.find((one) => !sameAddress(one.address, shared) && isOnNetwork(one, shared));
  return (near ?? ofNode)?.interface ?? '';
}
