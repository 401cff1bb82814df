import { type Address, addressText, bitsOf, parseAddress } from './address.ts';

/** An address with the prefix length of its network. */
export interface Network {
  readonly version: 4 | 6;
  /** The address as written. It can be any address of the network. */
  readonly ip: bigint;
  readonly prefix: number;
}

/** Parses `10.0.0.1`, `10.0.0.0/8`, `10.0.0.0/255.0.0.0` or the same forms of IPv6. */
export function parseNetwork(text: string): Network | undefined {
  const [head = '', tail, more] = text.split('/');
  const address = more === undefined ? parseAddress(head) : undefined;
  if (address === undefined) return undefined;
  const prefix = tail === undefined ? bitsOf(address.version) : prefixOf(tail, address.version);
  return prefix === undefined ? undefined : { version: address.version, ip: address.value, prefix };
}

/** Parses a prefix length, a netmask, or a host mask as used on routers. */
function prefixOf(text: string, version: 4 | 6): number | undefined {
  const bits = bitsOf(version);
  if (/^\d+$/.test(text)) return Number(text) <= bits ? Number(text) : undefined;
  const mask = parseAddress(text);
  if (mask === undefined || mask.version !== version) return undefined;
  const all = (1n << BigInt(bits)) - 1n;
  for (let prefix = 0; prefix <= bits; prefix++) {
    const hosts = (1n << BigInt(bits - prefix)) - 1n;
    if (mask.value === (all ^ hosts) || (mask.value === hosts && prefix > 0)) return prefix;
  }
  return undefined;
}

export function sizeOf({ version, prefix }: Network): bigint {
  return 1n << BigInt(bitsOf(version) - prefix);
}

export function firstOf(network: Network): bigint {
  return network.ip - (network.ip % sizeOf(network));
}

export function lastOf(network: Network): bigint {
  return firstOf(network) + sizeOf(network) - 1n;
}

/** Returns the broadcast address. IPv4 networks with one or two addresses have none. */
export function broadcastOf(network: Network): bigint | undefined {
  return network.version === 4 && network.prefix >= 31 ? undefined : lastOf(network);
}

/** Returns the first and the last address for hosts. Returns `undefined` for a single address. */
export function usableOf(network: Network): readonly [bigint, bigint] | undefined {
  const size = sizeOf(network);
  if (size === 1n) return undefined;
  return size === 2n ? [firstOf(network), lastOf(network)] : [firstOf(network) + 1n, lastOf(network) - 1n];
}

export function text({ version }: Network, value: bigint): string {
  return addressText({ version, value });
}

export function networkText(network: Network): string {
  return `${text(network, network.ip)}/${network.prefix}`;
}

/** Formats the network, without the host part of the address. */
export function cidrText(network: Network): string {
  return `${text(network, firstOf(network))}/${network.prefix}`;
}

/** Returns an address of the same version, or `undefined` if the value is out of range. */
export function addressAt({ version }: Network, value: bigint): Address | undefined {
  return value >= 0n && value < 1n << BigInt(bitsOf(version)) ? { version, value } : undefined;
}

/** Returns true if one network is completely inside the other. */
export function within(inner: Network, outer: Network): boolean {
  return inner.version === outer.version && firstOf(inner) >= firstOf(outer) && lastOf(inner) <= lastOf(outer);
}
