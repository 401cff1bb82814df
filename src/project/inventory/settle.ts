import type { Variables } from '../../language/vars/term.ts';
import { type Draft, settleGroups } from './draft.ts';
import type { Inventory } from './model.ts';
import type { VarsColumn } from './vars-files.ts';

type Spare = NonNullable<Inventory['spare']>;

const none: Variables = new Map();

/**
 * Converts a draft to an inventory. The first layer of each host and group is its own variables; the layers of the
 * variable files follow in order.
 */
export function settle(draft: Draft, sources: readonly string[], spare: Spare): Inventory {
  settleGroups(draft);
  const columns = (own: Variables, files: readonly Variables[] | undefined): readonly Variables[] => [
    own,
    ...(files ?? []),
  ];
  return {
    hosts: new Map(
      Array.from(draft.hosts, ([name, host]) => [
        name,
        { name, groups: host.groups, vars: columns(host.vars, spare.hosts.get(name)) },
      ]),
    ),
    groups: new Map(
      Array.from(draft.groups, ([name, { children, hosts, vars, priority }]) => [
        name,
        { name, children, hosts, vars: columns(vars, spare.groups.get(name)), priority },
      ]),
    ),
    sources,
    spare,
  };
}

/** Collects the variable files by name. A folder without files for a name gives an empty layer. */
export function spareOf(columns: readonly VarsColumn[], playbooks: readonly (string | undefined)[]): Spare {
  const gather = (pick: (column: VarsColumn) => ReadonlyMap<string, Variables>): Spare['groups'] => {
    const names = new Set(columns.flatMap((column) => [...pick(column).keys()]));
    return new Map(Array.from(names, (name) => [name, columns.map((column) => pick(column).get(name) ?? none)]));
  };
  return { groups: gather((column) => column.groups), hosts: gather((column) => column.hosts), playbooks };
}
