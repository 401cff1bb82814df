import type { Variable, Variables } from '../../language/vars/term.ts';

/** An inventory while it is being read. The structure follows Ansible's own. */
export interface Draft {
  readonly groups: Map<string, DraftGroup>;
  readonly hosts: Map<string, DraftHost>;
}

export interface DraftGroup {
  readonly name: string;
  readonly children: string[];
  readonly parents: string[];
  readonly hosts: string[];
  readonly vars: Map<string, Variable>;
  priority: number;
}

export interface DraftHost {
  readonly name: string;
  /** Names of the groups that list the host directly. */
  readonly groups: string[];
  readonly vars: Map<string, Variable>;
}

export function newDraft(): Draft {
  const draft: Draft = { groups: new Map(), hosts: new Map() };
  addGroup(draft, 'all');
  addGroup(draft, 'ungrouped');
  addChild(draft, 'all', 'ungrouped');
  return draft;
}

/** Returns the group with this name and creates it if it is missing. */
export function addGroup(draft: Draft, name: string): DraftGroup {
  const known = draft.groups.get(name);
  if (known !== undefined) return known;
  const group: DraftGroup = { name, children: [], parents: [], hosts: [], vars: new Map(), priority: 1 };
  draft.groups.set(name, group);
  return group;
}

/** Adds a host to a group and returns it. `first` (such as the port after a colon) is used only if the host is new. */
export function addHost(draft: Draft, name: string, group: string, first: Variables): DraftHost {
  let host = draft.hosts.get(name);
  if (host === undefined) {
    host = { name, groups: [], vars: new Map(first) };
    draft.hosts.set(name, host);
  }
  const { hosts } = addGroup(draft, group);
  if (!host.groups.includes(group)) {
    host.groups.push(group);
    hosts.push(name);
  }
  return host;
}

/** Makes a group the child of another. Returns false and changes nothing if that would create a cycle. */
export function addChild(draft: Draft, parent: string, child: string): boolean {
  const above = addGroup(draft, parent);
  const below = addGroup(draft, child);
  if (below.parents.includes(parent)) return true;
  if (parent === child || (below.children.length > 0 && ancestorsOf(draft, parent).has(child))) return false;
  above.children.push(child);
  below.parents.push(parent);
  return true;
}

function ancestorsOf(draft: Draft, name: string): ReadonlySet<string> {
  const found = new Set<string>();
  const open = [name];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    for (const parent of draft.groups.get(next)?.parents ?? []) {
      if (found.has(parent)) continue;
      found.add(parent);
      open.push(parent);
    }
  }
  return found;
}

/** Completes the groups: each group is below `all`, and a host is in `ungrouped` only if it is in no other group. */
export function settleGroups(draft: Draft): void {
  for (const group of draft.groups.values()) {
    if (group.name !== 'all' && group.parents.length === 0) addChild(draft, 'all', group.name);
  }
  const left = new Set<string>();
  for (const host of draft.hosts.values()) {
    const grouped = host.groups.some((name) => name !== 'all' && name !== 'ungrouped');
    const at = host.groups.indexOf('ungrouped');
    if (!grouped) addHost(draft, host.name, 'ungrouped', new Map());
    else if (at !== -1) {
      host.groups.splice(at, 1);
      left.add(host.name);
    }
  }
  const ungrouped = addGroup(draft, 'ungrouped');
  draft.groups.set('ungrouped', { ...ungrouped, hosts: ungrouped.hosts.filter((name) => !left.has(name)) });
}
