import type { Term } from '../../language/vars/term.ts';
import type { Keywords } from './tree.ts';

/** The keywords that are set on an entry itself. */
export type OwnKeywords = Partial<Keywords>;

/** Settings that an entry inherits from the play, roles and blocks around it. */
export interface Inherited {
  readonly keywords: Keywords;
  readonly notify: readonly Term[];
  readonly disrupts: readonly Disruption[] | undefined;
}
export type Disruption = 'nothing' | 'balancer' | 'api_server' | 'etcd' | 'node';

export const noKeywords: Keywords = { when: [], tags: [], environment: [], moduleDefaults: [], vars: [] };

/**
 * Merges keywords by Ansible's rules. Outer conditions come first, and tags are joined. Environments, module defaults
 * and variables are layered, and the inner ones win. For every other keyword the nearest value is used.
 */
export function inherit(outer: Keywords, own: OwnKeywords): Keywords {
  if (Object.keys(own).length === 0) return outer;
  return {
    ...outer,
    ...own,
    when: [...outer.when, ...(own.when ?? [])],
    tags: [...new Set([...outer.tags, ...(own.tags ?? [])])],
    environment: layered(outer.environment, own.environment),
    moduleDefaults: layered(outer.moduleDefaults, own.moduleDefaults),
    vars: layered(outer.vars, own.vars),
  };
}

function layered<T>(outer: readonly T[], own: readonly T[] | undefined): readonly T[] {
  return own === undefined || own.length === 0 ? outer : [...outer, ...own];
}
