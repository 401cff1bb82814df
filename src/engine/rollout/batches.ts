import { z } from 'zod';
import { inGroups } from '../../core/in-groups.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { didYouMean } from '../../core/suggest.ts';
import { fromData, toJson, type Value } from '../../core/value.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { groupNames } from '../../project/inventory/relations.ts';
import type { HostState } from '../host-state.ts';
import { batchesOf } from '../play/serial.ts';

export type Batches = readonly (readonly HostState[])[];

/**
 * Returns whether a batch size is valid. `0` and `0%` are errors here, although Ansible treats `serial: 0` as all
 * hosts.
 */
export function isSize(size: Value): boolean {
  if (typeof size === 'bigint') return size >= 1n;
  if (typeof size !== 'string') return false;
  const percent = /^\s*(\d+(?:\.\d+)?)\s*%\s*$/.exec(size)?.[1];
  return percent === undefined ? /^\s*0*[1-9]\d*\s*$/.test(size) : Number(percent) > 0;
}

const Size = z.union([z.number(), z.string()]).transform(fromData).refine(isSize);
const Groups = z.array(z.strictObject({ group: z.string(), batch: Size.optional() }));

/**
 * Splits the hosts into the batches of each group. `sizes` are those of the rollout: the leading ones limit its first
 * batches, and the last one is that of a group without a size of its own.
 */
export function batchesByGroup(
  hosts: readonly HostState[],
  sizes: readonly Value[],
  groups: Value,
  inventory: Inventory,
): Result<readonly Batches[], string> {
  const listed = Groups.safeParse(toJson(groups)).data;
  if (listed === undefined)
    return err(
      `Expected "groups" of rolling to be a list such as [{group: db, batch: 1}], found ${JSON.stringify(toJson(groups))}`,
    );
  const unknown = listed.find(({ group }) => !inventory.groups.has(group))?.group;
  if (unknown !== undefined) {
    const message = `Expected a group of the inventory in "groups" of rolling, found "${unknown}"`;
    return err([message, didYouMean(unknown, [...inventory.groups.keys()]) ?? []].flat().join('. '));
  }
  const counts = sizes.map((size) => countIn(hosts, size));
  const result: Batches[] = [];
  let index = 0;
  for (const { entry, hosts: own } of inGroups(hosts, listed, ({ name }) => groupNames(inventory, name))) {
    const most = entry?.batch === undefined ? undefined : countIn(own, entry.batch);
    const leading = counts.slice(index, -1).map((count) => Math.min(count, most ?? count));
    const batches = batchesOf(own, [...leading, most ?? counts.at(-1) ?? 1].map(BigInt));
    if (!batches.ok) return batches;
    result.push(batches.value);
    index += batches.value.length;
  }
  return ok(result);
}

/** Converts a valid size to a number of these hosts. */
function countIn(hosts: readonly HostState[], size: Value): number {
  const batches = batchesOf(hosts, [size]);
  return (batches.ok ? batches.value[0]?.length : undefined) ?? 1;
}
