import { dirname, resolve } from 'node:path';
import type { Value } from '../../core/value.ts';
import type { Deferred, Environment } from '../../language/expr/api.ts';
import { createScope, type Scope } from '../../language/vars/scope.ts';
import type { Variables } from '../../language/vars/term.ts';
import { shortName } from './address.ts';
import { hostLayers } from './layers.ts';
import type { Inventory } from './model.ts';
import { groupNames, groupsDictionary } from './relations.ts';

/** What the variables of an inventory may read besides the inventory. */
export interface Surroundings extends Pick<Environment, 'answer' | 'now' | 'random'> {
  /** The variables of `-e`. */
  readonly extra: Variables;
  readonly workingDirectory: string;
}

/** Variables that the hosts do not see of each other. */
interface Own {
  readonly layers: readonly Variables[];
  readonly magic: (name: string) => Value | Deferred | undefined;
}

/** Returns the absolute path of the first source, as in `inventory_file`. */
export function inventoryFile({ sources: [first] }: Inventory, workingDirectory: string): string | undefined {
  return first === undefined ? undefined : resolve(workingDirectory, first);
}

/** Returns the variables of a host outside any play, weakest first. */
export function layersOutsidePlays(inventory: Inventory, host: string, extra: Variables): readonly Variables[] {
  return [...hostLayers(inventory, host), extra];
}

/** Creates the scope of a host outside any play: the inventory, variable files beside it and beside playbooks, and `-e`. */
export function inventoryScope(inventory: Inventory, host: string, around: Surroundings, own?: Own): Scope {
  const file = inventoryFile(inventory, around.workingDirectory);
  const magic = new Map<string, () => Value | Deferred | undefined>([
    ['inventory_hostname', () => host],
    ['inventory_hostname_short', () => shortName(host)],
    ['inventory_file', () => file],
    ['inventory_dir', () => (file === undefined ? undefined : dirname(file))],
    ['group_names', () => groupNames(inventory, host)],
    ['groups', () => groupsDictionary(inventory)],
    ['hostvars', () => hostvars(inventory, around)],
  ]);
  return createScope({
    layers: own?.layers ?? layersOutsidePlays(inventory, host, around.extra),
    magic: (name) => magic.get(name)?.() ?? own?.magic(name),
    magicNames: () => magic.keys(),
    answer: around.answer,
    now: around.now,
    random: around.random,
  });
}

function hostvars(inventory: Inventory, around: Surroundings): Deferred {
  const force = (): never => {
    throw new Error('hostvars are read one by one');
  };
  return {
    kind: 'deferred',
    part: (key) => {
      if (typeof key !== 'string' || !inventory.hosts.has(key)) return undefined;
      const scope = inventoryScope(inventory, key, around);
      return {
        kind: 'deferred',
        part: (name) => (typeof name === 'string' ? scope.resolve(name) : undefined),
        keys: () => [...scope.names()],
        force,
      };
    },
    keys: () => [...inventory.hosts.keys()],
    force,
  };
}
