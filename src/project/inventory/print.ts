import { perKey, perObject } from '../../core/memo.ts';
import { type Json, type JsonObject, toJson } from '../../core/value.ts';
import type { Variables } from '../../language/vars/term.ts';
import { byKey, written } from '../../language/vars/written.ts';
import { hostLayers } from './layers.ts';
import type { Inventory } from './model.ts';

/** Variables that hlb sets on every host. They are hidden, as `ansible-inventory` hides its own. */
const internal = new Set(['inventory_file', 'inventory_dir']);

export function isInternal(name: string): boolean {
  return internal.has(name);
}

/** Returns the inventory in the format of `ansible-inventory --list`, with sorted keys. */
export function inventoryJson(inventory: Inventory): JsonObject {
  const groups: Record<string, JsonObject> = {};
  for (const { name, hosts, children } of groupsBelow(inventory, 'all')) {
    const shown = name === 'all' ? [] : hosts;
    if (shown.length === 0 && children.length === 0) continue;
    groups[name] = { ...(children.length > 0 && { children }), ...(shown.length > 0 && { hosts: shown }) };
  }
  const hostvars = [...inventory.hosts.keys()].map((host) => [host, hostJson(inventory, host)] as const);
  const meta = Object.fromEntries(hostvars.filter(([, vars]) => Object.keys(vars).length > 0).sort(byKey));
  return Object.fromEntries(Object.entries({ ...groups, _meta: { hostvars: meta } }).sort(byKey));
}

function groupsBelow(inventory: Inventory, name: string) {
  const seen = new Set([name]);
  for (const one of seen) for (const child of inventory.groups.get(one)?.children ?? []) seen.add(child);
  return [...seen].flatMap((one) => inventory.groups.get(one) ?? []);
}

/**
 * Returns the variables of a host in the format of `ansible-inventory --host`, with templates as written and sorted
 * keys.
 */
export function hostJson(inventory: Inventory, host: string): JsonObject {
  return variablesJson(hostLayers(inventory, host));
}

function variablesJson(layers: readonly Variables[]): JsonObject {
  const merged = new Map(layers.flatMap((layer) => [...layer]));
  return Object.fromEntries(
    [...merged]
      .filter(([name]) => !internal.has(name))
      .sort(byKey)
      .map(([name, { term }]) => [name, toJson(written(term))]),
  );
}

/**
 * Returns the tree that `ansible-inventory --graph` prints for a group, optionally with variables. Returns `undefined`
 * for an unknown group.
 */
export function inventoryGraph(
  inventory: Inventory,
  group = 'all',
  options: { readonly vars?: boolean } = {},
): string | undefined {
  return inventory.groups.has(group) ? branch(inventory, group, 0, options.vars === true).join('\n') : undefined;
}

function branch(inventory: Inventory, name: string, depth: number, vars: boolean): readonly string[] {
  const group = inventory.groups.get(name);
  if (group === undefined) return [];
  const show = (layers: readonly Variables[], below: number): readonly string[] =>
    vars ? Object.entries(variablesJson(layers)).map(([key, value]) => twig(`{${key} = ${shown(value)}}`, below)) : [];
  return [
    twig(`@${name}:`, depth),
    ...group.children.flatMap((child) => branch(inventory, child, depth + 1, vars)),
    ...(name === 'all' ? [] : group.hosts).flatMap((host) => [
      twig(host, depth + 1),
      ...show(hostLayers(inventory, host), depth + 2),
    ]),
    ...show(group.vars, depth + 1),
  ];
}

/** How much is printed. `characters` counts only variables, including those that a stronger one replaces. */
export interface PrintedSize {
  readonly lines: number;
  readonly characters: number;
}

const nothing: PrintedSize = { lines: 0, characters: 0 };

const sumOf = (sizes: readonly PrintedSize[]): PrintedSize =>
  sizes.reduce((a, b) => ({ lines: a.lines + b.lines, characters: a.characters + b.characters }), nothing);

const layerSize = perObject((layer: Variables): PrintedSize => {
  const variables = variablesJson([layer]);
  return { lines: Object.keys(variables).length, characters: JSON.stringify(variables).length };
});

/** Returns the size of the variables in `inventoryJson`, which repeats those of a group for each of its hosts. */
export function listedSize(inventory: Inventory): PrintedSize {
  return sumOf([...inventory.hosts.keys()].map((host) => sumOf(hostLayers(inventory, host).map(layerSize))));
}

/** Returns the size of `inventoryGraph` without building it: the graph repeats a group below each of its parents. */
export function graphSize(inventory: Inventory, top: string, vars: boolean): PrintedSize {
  const line = (layers: () => readonly Variables[]): PrintedSize =>
    sumOf([{ lines: 1, characters: 0 }, ...(vars ? layers().map(layerSize) : [])]);
  const sizeOf: (name: string) => PrintedSize = perKey((name) => {
    const group = inventory.groups.get(name);
    if (group === undefined) return nothing;
    const hosts = (name === 'all' ? [] : group.hosts).map((host) => line(() => hostLayers(inventory, host)));
    return sumOf([line(() => group.vars), ...group.children.map(sizeOf), ...hosts]);
  });
  return sizeOf(top);
}

function twig(text: string, depth: number): string {
  return depth === 0 ? text : `${'  |'.repeat(depth)}--${text}`;
}

function shown(value: Json): string {
  return typeof value === 'string' ? value : JSON.stringify(value);
}
