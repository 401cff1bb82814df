import { withEntries } from '../../core/with-entries.ts';
import type { Variables } from '../../language/vars/term.ts';
import { addChild, addHost as addDraftHost, addGroup, type Draft } from './draft.ts';
import type { Inventory } from './model.ts';
import { parentsOf } from './relations.ts';
import { settle } from './settle.ts';

/**
 * Returns the inventory with a host added to groups (add_host). Missing groups are created, and the variables are
 * merged into those of the host.
 */
export function addHost(
  inventory: Inventory,
  name: string,
  groups: readonly string[],
  variables: Variables,
): Inventory {
  const draft = reopen(inventory, name);
  const host = addDraftHost(draft, name, 'all', new Map());
  for (const [key, variable] of variables) host.vars.set(key, variable);
  for (const group of groups) addDraftHost(draft, name, group, new Map());
  return merge(inventory, draft);
}

/**
 * Returns the inventory with a host added to a group (group_by). The group becomes a child of the given parents unless
 * it already is below them.
 */
export function addToGroup(
  inventory: Inventory,
  host: string,
  group: string,
  parents: readonly string[] = [],
): Inventory {
  const draft = reopen(inventory, host);
  addGroup(draft, group);
  for (const parent of parents) addChild(draft, parent, group);
  addDraftHost(draft, host, group, new Map());
  return merge(inventory, draft);
}

/** Returns a draft with all groups, but only the host that changes: a task may change each of thousands of hosts. */
function reopen(inventory: Inventory, hostName: string): Draft {
  const draft: Draft = { groups: new Map(), hosts: new Map() };
  for (const { name, children, hosts, vars, priority } of inventory.groups.values()) {
    const parents = [...parentsOf(inventory, name)];
    draft.groups.set(name, {
      name,
      children: [...children],
      parents,
      hosts: [...hosts],
      vars: new Map(vars[0]),
      priority,
    });
  }
  const host = inventory.hosts.get(hostName);
  if (host !== undefined)
    draft.hosts.set(hostName, { name: hostName, groups: [...host.groups], vars: new Map(host.vars[0]) });
  return draft;
}

function merge(inventory: Inventory, draft: Draft): Inventory {
  const changed = settle(draft, inventory.sources, inventory.spare ?? { groups: new Map(), hosts: new Map() });
  return { ...changed, hosts: withEntries(inventory.hosts, changed.hosts) };
}
