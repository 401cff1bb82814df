import { once } from './memo.ts';

/** A large map that other versions share, and the few entries in which this version differs. */
interface Parts<Key, T> {
  readonly base: ReadonlyMap<Key, T>;
  readonly changes: ReadonlyMap<Key, T>;
}

/** A map that `withEntries` can change without copying all of it. Every `Map` is one. */
export type VersionedMap<Key, T> = ReadonlyMap<Key, T> & { readonly parts?: Parts<Key, T> };

/**
 * Returns a map with some entries set, in the order that `Map.set` gives, and leaves `map` as it is. In a series of calls,
 * each takes O(√n), where a copy of n entries takes O(n).
 */
export function withEntries<Key, T extends object>(
  map: VersionedMap<Key, T>,
  entries: Iterable<readonly [Key, T]>,
): VersionedMap<Key, T> {
  const base = map.parts?.base ?? map;
  const changes = new Map([...(map.parts?.changes ?? []), ...entries]);
  /** Only a reader of all entries pays for a copy. */
  const whole = once(() => new Map([...base, ...changes]));
  if (changes.size ** 2 > base.size) return whole();
  return {
    parts: { base, changes },
    get: (key) => changes.get(key) ?? base.get(key),
    has: (key) => changes.has(key) || base.has(key),
    size: base.size + [...changes.keys()].filter((key) => !base.has(key)).length,
    forEach: (visit) => whole().forEach(visit),
    keys: () => whole().keys(),
    values: () => whole().values(),
    entries: () => whole().entries(),
    [Symbol.iterator]: () => whole().entries(),
  };
}
