import type { Variable, Variables } from '../language/vars/term.ts';

/** How often tasks have written each variable, on all hosts of a run together. `anyVariable` counts all writes. */
export type Writes = Map<string, number>;

export const anyVariable = '*';

/** Variables that tasks set on one host. Each write is counted, so that no host reuses a stale result of `hostvars`. */
export interface HostVariables {
  readonly all: Variables;
  readonly set: (name: string, variable: Variable) => void;
  readonly clear: () => void;
  readonly copy: () => HostVariables;
}

/** `containers` names the variables that contain all of these, such as `ansible_facts`. */
export function createHostVariables(
  writes: Writes,
  containers: readonly string[] = [],
  all = new Map<string, Variable>(),
): HostVariables {
  const count = (name: string): void => {
    for (const one of [name, anyVariable, ...containers]) writes.set(one, (writes.get(one) ?? 0) + 1);
  };
  return {
    all,
    set: (name, variable) => {
      count(name);
      all.set(name, variable);
    },
    clear: () => {
      for (const name of all.keys()) count(name);
      all.clear();
    },
    copy: () => createHostVariables(writes, containers, new Map(all)),
  };
}
