import { perObject } from '../../core/memo.ts';
import type { Inventory, InventoryGroup } from './model.ts';

/** Relations between the groups and hosts of an inventory, computed once per inventory. */
interface Relations {
  /** The direct parents of each group. */
  readonly parents: ReadonlyMap<string, readonly string[]>;
  /** The depth of each group below `all`, along the longest path. */
  readonly depths: ReadonlyMap<string, number>;
}

const relationsOf = perObject((inventory: Inventory): Relations => {
  const parents = new Map<string, string[]>(Array.from(inventory.groups.keys(), (name) => [name, []]));
  for (const group of inventory.groups.values())
    for (const child of group.children) parents.get(child)?.push(group.name);
  const depths = new Map<string, number>();
  const depthOf = (name: string): number => {
    const depth = depths.get(name) ?? Math.max(0, ...(parents.get(name) ?? []).map((parent) => depthOf(parent) + 1));
    depths.set(name, depth);
    return depth;
  };
  for (const name of inventory.groups.keys()) depthOf(name);
  return { parents, depths };
});

/** Returns the direct parents of a group. */
export function parentsOf(inventory: Inventory, group: string): readonly string[] {
  return relationsOf(inventory).parents.get(group) ?? [];
}

/** Returns the hosts of a group and of all groups below it, nearest first, without duplicates. */
export function hostsOf(inventory: Inventory, group: string): readonly string[] {
  const hosts = new Set<string>();
  const seen = new Set([group]);
  for (let level = [group]; level.length > 0; ) {
    const next: string[] = [];
    for (const name of level) {
      const { hosts: own = [], children = [] } = inventory.groups.get(name) ?? {};
      for (const host of own) hosts.add(host);
      for (const child of children) {
        if (seen.has(child)) continue;
        seen.add(child);
        next.push(child);
      }
    }
    level = next;
  }
  return [...hosts];
}

/** Returns every direct and indirect group of a host except `all`, weakest first: by depth, priority and name. */
export function groupsOf(inventory: Inventory, host: string): readonly InventoryGroup[] {
  const { parents, depths } = relationsOf(inventory);
  const names = new Set<string>();
  const open = [...(inventory.hosts.get(host)?.groups ?? [])];
  for (let name = open.pop(); name !== undefined; name = open.pop()) {
    if (name === 'all' || names.has(name)) continue;
    names.add(name);
    open.push(...(parents.get(name) ?? []));
  }
  const depth = (group: InventoryGroup): number => depths.get(group.name) ?? 0;
  return [...names]
    .flatMap((name) => inventory.groups.get(name) ?? [])
    .sort((a, b) => depth(a) - depth(b) || a.priority - b.priority || (a.name < b.name ? -1 : 1));
}

/** Returns `group_names`: all groups of a host except `all`, sorted by name. */
export function groupNames(inventory: Inventory, host: string): readonly string[] {
  return groupsOf(inventory, host)
    .map((group) => group.name)
    .sort();
}

/** Returns `groups`: the hosts of each group. Computed once per inventory, since the templates of all hosts may read it. */
export const groupsDictionary = perObject(
  (inventory: Inventory): ReadonlyMap<string, readonly string[]> =>
    new Map(Array.from(inventory.groups.keys(), (name) => [name, hostsOf(inventory, name)])),
);
