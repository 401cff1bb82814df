import type { Variables } from '../../../language/vars/term.ts';
import type { YamlNode } from '../../../language/yaml/node.ts';
import type { Early } from './early-text.ts';
import type { Inherited } from '../inherit.ts';
import type { Loading } from '../loading.ts';
import type { Entry, Handler, Role } from '../tree.ts';

/** The parts of a play that are collected while its entries are read. */
export interface PlayParts {
  /** Roles whose defaults and variables the whole play sees: those of `roles:` and of import_role. */
  readonly roles: Role[];
  /** Handlers of roles, in the order they were read. */
  readonly roleHandlers: Handler[];
  /** Handlers of import_role. They follow the play's own. */
  readonly importedHandlers: Handler[];
  /** The uses of roles so far, by key, to skip duplicates. */
  readonly included: Map<string, Inherited>;
}

/** The context in which an entry is read: its position in the play and the settings it inherits. */
export interface Where {
  readonly loading: Loading;
  readonly parts: PlayParts;
  readonly inherited: Inherited;
  readonly role: Role | undefined;
  readonly file: string;
  /** Variables of the play, weakest first. Empty for an include. */
  readonly playVars: readonly Variables[];
  /** The playbook's folder. */
  readonly baseDir: string;
  /** The prefix for the ids of the entries below. */
  readonly id: string;
  /** Files and roles that are being read, outermost first, to detect cycles. */
  readonly trail: readonly string[];
  /** The number of dynamic includes around the entry. */
  readonly depth: number;
}

export function newParts(): PlayParts {
  return { roles: [], roleHandlers: [], importedHandlers: [], included: new Map() };
}

/** Functions that read nested lists, passed to the readers of the entries that contain them. */
export interface Readers {
  readonly entries: (where: Where, node: YamlNode | undefined, what: string) => readonly Entry[];
  readonly handlers: (where: Where, node: YamlNode | undefined) => readonly Handler[];
}

/** Returns the variables that the name of an import can use. `own` are those of the import itself. */
export function earlyOf(where: Where, own: readonly Variables[]): Early {
  const { role, playVars, inherited, baseDir } = where;
  return {
    layers: [
      ...(role === undefined ? [] : [role.defaults]),
      ...playVars,
      ...(role === undefined ? [] : [role.vars]),
      ...inherited.keywords.vars,
      ...own,
      ...(role === undefined ? [] : [role.params]),
    ],
    baseDir,
    role,
  };
}
