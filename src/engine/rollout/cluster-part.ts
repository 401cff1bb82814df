import { perKey, perObject } from '../../core/memo.ts';
import type { Cluster } from '../../modules/contract/guard.ts';

const positionsIn = perObject(({ hosts }: Cluster) => new Map(hosts.map(({ name }, at) => [name, at])));
const matchesIn = perObject((cluster: Cluster) => perKey((pattern: string) => new Set(cluster.match(pattern))));

/** Returns the cluster with only these hosts, in the order of the inventory. The work grows only with their number. */
export function partOf(cluster: Cluster, names: readonly string[]): Cluster {
  const positions = [...new Set(names)].flatMap((name) => positionsIn(cluster).get(name) ?? []);
  const hosts = positions.sort((one, other) => one - other).flatMap((at) => cluster.hosts[at] ?? []);
  return {
    hosts,
    match: (pattern) => hosts.map(({ name }) => name).filter((name) => matchesIn(cluster)(pattern).has(name)),
  };
}

/** Returns at most `most` items, from all over the list. */
export function evenlySpaced<T>(items: readonly T[], most: number): readonly T[] {
  const step = Math.ceil(items.length / most);
  return items.filter((_, at) => at % step === 0);
}
