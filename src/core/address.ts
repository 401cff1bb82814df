import { isIP } from 'node:net';

/** Joins address and port, with brackets around an IPv6 address. */
export function endpointText(address: string, port: number | string): string {
  return address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`;
}

/** Reports whether two strings are the same address, regardless of the notation of IPv6. */
export function sameAddress(one: string, other: string): boolean {
  return plainAddress(one) === plainAddress(other);
}

/** Normalises an address, so that equal IPv6 addresses become equal strings. */
export function plainAddress(address: string): string {
  // A URL cannot have a zone, as in "fe80::1%eth0".
  return isIP(address) === 6 && !address.includes('%')
    ? new URL(`http://[${address}]`).hostname.slice(1, -1)
    : address.toLowerCase();
}

/** Returns the host of a URL. An IPv6 address has no brackets outside of URLs. */
export function hostOf(url: URL): string {
  return url.hostname.replace(/^\[|\]$/g, '');
}

/** Returns the address or name of an endpoint such as `[fd00::1]:6443`. */
export function hostOfEndpoint(endpoint: string): string {
  return endpoint.replace(/:\d+$/, '').replace(/^\[|\]$/g, '');
}

/** Removes the user and the password from every URL in a text. */
export const withoutLogin = (text: string): string => text.replaceAll(/:\/\/[^/@\s]*@/g, '://');

export const isLoopback = (address: string): boolean => /^(localhost|127(\.\d+){3}|::1)$/i.test(address);
