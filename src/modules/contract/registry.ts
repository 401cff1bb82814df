import type { Module } from './define.ts';

/** The modules by their names in playbooks. */
export interface Registry {
  /** Finds a module by its name, alias or fully qualified name. */
  readonly find: (name: string) => Module | undefined;
  /** Returns all short names, sorted. */
  readonly names: () => readonly string[];
}

/** Finds the modules that hlb lacks in the operator's own Ansible. */
export interface Bridge {
  /** Adds the folder of a playbook or role. As in Ansible, its `library/` serves all tasks that are read from then on. */
  readonly enter: (folder: string) => void;
  /** A short name is searched in the `collections`, then in the `library/` of the folder `first`, then in the others. */
  readonly find: (
    name: string,
    from: { readonly collections: readonly string[]; readonly first: string | undefined },
  ) => Module | Unavailable | undefined;
  /** Returns the result of `read`. Calls it twice if Ansible must be asked about modules, to ask about all at once. */
  readonly together: <T>(read: () => T) => T;
}

/** Why a module of Ansible cannot run. */
export interface Unavailable {
  /** What follows `The module "x"`. */
  readonly because: string;
  readonly help: string;
  /** Set if there may be no such module at all. */
  readonly isUnknown?: true;
}

/**
 * Modules that left ansible-core for a collection are still found under their old full name:
 * https://github.com/ansible/ansible/blob/stable-2.19/lib/ansible/config/ansible_builtin_runtime.yml
 */
function formerNames({ name, aliases = [] }: Module): readonly string[] {
  const hasMoved = aliases.some((alias) => alias.includes('.') && !/^ansible\.(builtin|legacy)\./.test(alias));
  return hasMoved ? [`ansible.builtin.${name}`, `ansible.legacy.${name}`] : [];
}

/** Creates a registry. Throws if two modules have the same name, which is a bug of the caller. */
export function createRegistry(modules: readonly Module[]): Registry {
  const known = new Map<string, Module>();
  for (const module of modules) {
    for (const name of [module.name, ...(module.aliases ?? []), ...formerNames(module)]) {
      const other = known.get(name);
      if (other !== undefined) throw new Error(`Both "${other.name}" and "${module.name}" are called "${name}"`);
      known.set(name, module);
    }
  }
  const names = modules.map((module) => module.name).sort();
  return { find: (name) => known.get(name), names: () => names };
}
