import { resolve } from 'node:path';
import { perKey, perObject } from '../../core/memo.ts';
import type { Variables } from '../../language/vars/term.ts';
import { isLocalhost } from './address.ts';
import type { Inventory, InventoryGroup } from './model.ts';
import { groupsOf } from './relations.ts';

/**
 * Returns the layers of variables that a host has from the inventory, weakest first: inventory variables of `all` and
 * of its groups from the outermost inwards, group_vars files of `all`, group_vars files of the groups, then the
 * variables of the host and its host_vars files.
 *
 * A localhost that is not in the inventory uses a local connection instead of SSH. With `playbookDir`, files beside
 * other playbooks are left out.
 */
export function hostLayers(inventory: Inventory, host: string, playbookDir?: string): readonly Variables[] {
  return known(inventory)(playbookDir)(host);
}

/** Every task of a run asks for the layers of its host. */
const known = perObject((inventory: Inventory) =>
  perKey((playbookDir: string | undefined) => perKey((host: string) => findLayers(inventory, host, playbookDir))),
);

function findLayers(inventory: Inventory, host: string, playbookDir: string | undefined): readonly Variables[] {
  const { spare } = inventory;
  const folder = playbookDir === undefined ? undefined : resolve(playbookDir);
  const isSeen = (column: number): boolean => {
    const beside = spare?.playbooks?.[column - 1];
    return beside === undefined || folder === undefined || beside === folder;
  };
  const [ofAll = [], ...filesOfAll] =
    inventory.groups.get('all')?.vars.map((layer, column) => (isSeen(column) ? [layer] : [])) ?? [];
  const groups = groupsOf(inventory, host);
  const found = inventory.hosts.get(host);
  const all = found?.vars ?? (isLocalhost(host) ? [implicit, ...(spare?.hosts.get(host) ?? [])] : []);
  const own = all.filter((_, column) => isSeen(column));
  const [ofGroups = [], ...filesOfGroups] = byColumn(groups).map((layers, column) => (isSeen(column) ? layers : []));
  return [...ofAll, ...ofGroups, ...filesOfAll.flat(), ...filesOfGroups.flat(), ...own].filter(
    (layer) => layer.size > 0,
  );
}

/**
 * Groups the layers by place. The place has precedence over the depth of a group: files beside a playbook override
 * those beside the inventory in all groups.
 */
function byColumn(groups: readonly InventoryGroup[]): readonly (readonly Variables[])[] {
  const columns = Math.max(0, ...groups.map((group) => group.vars.length));
  return Array.from({ length: columns }, (_, column) => groups.flatMap((group) => group.vars[column] ?? []));
}

const nowhere = { source: { path: 'localhost', text: '' }, start: 0, end: 0 };

const implicit: Variables = new Map([
  [
    'ansible_connection',
    {
      term: { kind: 'constant', value: 'local', at: nowhere },
      level: 'inventory-host',
      origin: 'localhost, which no inventory names',
    },
  ],
]);
