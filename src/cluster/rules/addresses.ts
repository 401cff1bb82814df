import { isIP } from 'node:net';
import type { Refusal } from './create-or-join.ts';
import type { RuleCluster } from './rule.ts';

export function addressesRefusal({ control_planes: controlPlanes }: RuleCluster): Refusal | undefined {
  const names = controlPlanes.map(({ address }) => address).filter((address) => isIP(address) === 0);
  if (names.length === 0) return undefined;
  return {
    message: `API servers need an IP address, not a name: ${names.join(', ')}`,
    help: 'Set "node_address" of each control plane in the inventory',
  };
}

/** An API server does not start if its address and the first range of services are of different families. */
export function rangesRefusal(cluster: RuleCluster): Refusal | undefined {
  const isIpv6 = cluster.control_planes.some(({ address }) => address.includes(':'));
  const others = (['pod_subnet', 'service_subnet'] as const).filter((name) => {
    const [first = ''] = cluster[name].split(',');
    return first !== '' && first.includes(':') !== isIpv6;
  });
  if (others.length === 0) return undefined;
  const family = isIpv6 ? 'IPv6' : 'IPv4';
  return {
    message: `The control planes have ${family} addresses, so the first range of these must be ${family}, too: ${others.join(', ')}`,
    help: 'Change the ranges in the inventory',
  };
}
