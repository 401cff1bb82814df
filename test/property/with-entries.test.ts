import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type VersionedMap, withEntries } from '../../src/core/with-entries.ts';

const keys = Array.from({ length: 80 }, (_, index) => index);
const entry = fc.tuple(fc.constantFrom(...keys), fc.record({ value: fc.nat() }));

function seen<T>(map: ReadonlyMap<number, T>): unknown {
  const visited: unknown[] = [];
  map.forEach((value, key) => visited.push([key, value]));
  const lists = [map, map.entries(), map.keys(), map.values()].map((all) => [...all]);
  return [map.size, keys.map((key) => [map.has(key), map.get(key)]), lists, visited];
}

it('every version of a map reads like a copy with the same entries, whichever versions are made from it later', () => {
  const changes = fc.array(fc.tuple(fc.nat(3), fc.array(entry, { maxLength: 3 })), { maxLength: 30, size: 'max' });
  fc.assert(
    fc.property(fc.array(entry, { maxLength: 100, size: 'max' }), changes, (first, steps) => {
      const start: [VersionedMap<number, object>, Map<number, object>] = [new Map(first), new Map(first)];
      const versions = [start];
      for (const [back, entries] of steps) {
        const [map, copy] = versions.at(-1 - back) ?? start;
        versions.push([withEntries(map, entries), new Map([...copy, ...entries])]);
      }
      for (const [map, copy] of versions) expect(seen(map)).toEqual(seen(copy));
    }),
  );
});
