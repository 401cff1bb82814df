import { addTo } from '../../core/lists-by-key.ts';

/**
 * Splits batches so that each contains at most one host per zone. Changes nothing if there is only one zone. Keeps the
 * order of hosts where possible. Hosts without a zone can be in any batch.
 */
export function spreadBatches<T>(
  batches: readonly (readonly T[])[],
  zoneOf: (host: T) => string | undefined,
): readonly (readonly T[])[] {
  const zones = new Set(batches.flat().flatMap((host) => zoneOf(host) ?? []));
  if (zones.size <= 1) return batches;
  return batches.flatMap((batch) => {
    const parts: T[][] = [];
    for (const host of batch) {
      const zone = zoneOf(host);
      const part = parts.find((one) => zone === undefined || one.every((other) => zoneOf(other) !== zone));
      if (part === undefined) parts.push([host]);
      else part.push(host);
    }
    return parts;
  });
}

/**
 * Orders the hosts zone by zone, as the zones first occur, and ends a batch early where its zone ends. The batches keep
 * their sizes otherwise; further ones get the size of the largest.
 */
export function withinZones<T>(
  batches: readonly (readonly T[])[],
  zoneOf: (host: T) => string,
): readonly (readonly T[])[] {
  const zones = new Map<string, T[]>();
  for (const host of batches.flat()) addTo(zones, zoneOf(host), host);
  if (zones.size <= 1) return batches;
  // The last batch has only the hosts that were left over.
  const sizes = batches.slice(0, -1).map(({ length }) => length);
  const largest = batches.reduce((most, { length }) => Math.max(most, length), 1);
  const result: (readonly T[])[] = [];
  for (const hosts of zones.values())
    while (hosts.length > 0) result.push(hosts.splice(0, sizes[result.length] ?? largest));
  return result;
}
