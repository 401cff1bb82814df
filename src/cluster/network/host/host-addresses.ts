import { isIP } from 'node:net';
import { z } from 'zod';
import type { HostAddress } from '../../model/machine/state.ts';
import { attempt, command } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';

export const linksQuery = command(['ip', '-json', 'address', 'show'], { answers: 'any' });
const resolving = (name: string) => attempt(command(['getent', 'ahosts', name], { answers: 'any', timeoutMs: 15_000 }));

/** Asks for the addresses of a host, and for those of `node_address` if that is a name. */
export const addressQueries = (nodeAddress: string): readonly Observation[] => [
  linksQuery,
  ...(isIP(nodeAddress) === 0 ? [resolving(nodeAddress)] : []),
];

const Links = z.array(
  z.object({
    ifname: z.string(),
    addr_info: z.array(z.object({ local: z.string(), prefixlen: z.int().default(32), scope: z.string() })).default([]),
  }),
);

/** Returns undefined if `ip` is missing, or printed something else than its list. */
export function hostAddresses(seen: Seen): HostAddress[] | undefined {
  return Links.safeParse(parseGoJson(seen(linksQuery).stdout)).data?.flatMap(({ ifname, addr_info: all }) =>
    all
      .filter(({ local, scope }) => scope !== 'host' && !/^(fe80:|169\.254\.)/.test(local) && isIP(local) !== 0)
      .map(({ local, prefixlen }) => ({ interface: ifname, address: local, prefix: prefixlen })),
  );
}

/** Returns `node_address`, or the addresses that the host finds for it, IPv4 first as kubelet prefers them. */
export function resolvedAddresses(nodeAddress: string, seen: Seen): string[] {
  if (isIP(nodeAddress) !== 0) return [nodeAddress];
  const found = seen(resolving(nodeAddress));
  const words = found.answered ? found.fact.stdout.split(/\s+/) : [];
  return [...new Set(words.filter((word) => isIP(word) !== 0))].toSorted((one, other) => isIP(one) - isIP(other));
}
