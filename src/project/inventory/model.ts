import type { VersionedMap } from '../../core/with-entries.ts';
import type { Variables } from '../../language/vars/term.ts';

/** Hosts and groups, with their variables as written. Immutable: add_host and group_by create a new inventory. */
export interface Inventory {
  /** Hosts in the order of their first appearance. */
  readonly hosts: VersionedMap<string, InventoryHost>;
  /** Groups by name. `all` and `ungrouped` always exist. */
  readonly groups: ReadonlyMap<string, InventoryGroup>;
  /** The files and folders from which the inventory was read. */
  readonly sources: readonly string[];
  /**
   * Variables from group_vars/ and host_vars/ by name. They include names that do not exist yet, for add_host and
   * group_by.
   */
  readonly spare?: {
    readonly groups: ReadonlyMap<string, readonly Variables[]>;
    readonly hosts: ReadonlyMap<string, readonly Variables[]>;
    /** For each folder of variables, the playbook folder that it is limited to. `undefined` if all plays see it. */
    readonly playbooks?: readonly (string | undefined)[];
  };
}

export interface InventoryHost {
  readonly name: string;
  /** The groups that list the host directly, in Ansible's order. */
  readonly groups: readonly string[];
  /**
   * Layers of variables, weakest first: those of the inventory, then host_vars/ beside each source and playbook. The
   * layers have the same order in all hosts and groups.
   */
  readonly vars: readonly Variables[];
}

export interface InventoryGroup {
  readonly name: string;
  readonly children: readonly string[];
  readonly hosts: readonly string[];
  /** Layers of variables as for hosts, but with group_vars/. */
  readonly vars: readonly Variables[];
  /** The value of `ansible_group_priority`. */
  readonly priority: number;
}
