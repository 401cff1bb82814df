import type { Location } from '../../core/source.ts';
import type { Value } from '../../core/value.ts';
import type { Expression, Template } from '../expr/api.ts';

/**
 * A YAML tree as written, with its strings compiled once. Arguments and variables have this form until they are used.
 */
export type Term =
  | {
      readonly kind: 'constant';
      readonly value: Value;
      readonly at: Location /** The text as written, for modes such as 0644. */;
      readonly text?: string;
      /** The encrypted form of a `!vault` value. */
      readonly ciphertext?: string;
    }
  | { readonly kind: 'template'; readonly template: Template; readonly at: Location }
  /** A bare expression, such as an item of `assert.that`. Its value is passed on together with its text. */
  | { readonly kind: 'expression'; readonly expression: Expression; readonly at: Location }
  /** A value that is not known yet, such as the output of a command in check mode, and the reason. */
  | { readonly kind: 'unknown'; readonly because: string; readonly at: Location }
  | { readonly kind: 'list'; readonly items: readonly Term[]; readonly at: Location }
  | {
      readonly kind: 'mapping';
      readonly entries: readonly { readonly key: Term; readonly value: Term }[];
      readonly at: Location;
    };

/** The levels of variable precedence, weakest first. */
export const levels = [
  'role-default',
  'inventory-group-all',
  'inventory-group',
  'inventory-group-vars-all',
  'playbook-group-vars-all',
  'inventory-group-vars',
  'playbook-group-vars',
  'inventory-host',
  'inventory-host-vars',
  'playbook-host-vars',
  'fact',
  'play',
  'prompt',
  'vars-file',
  'role',
  'block',
  'task',
  'include-vars',
  'set-fact',
  'role-param',
  'include-param',
  'extra',
  'magic',
] as const;
export type Level = (typeof levels)[number];

/** A variable and its origin. */
export interface Variable {
  readonly term: Term;
  readonly level: Level;
  /** The place of definition, such as `group web` or `role balancer`. */
  readonly origin: string;
  /** The definition in an earlier file of the same folder, or in an earlier `-e`. Settings of the cluster merge with it. */
  readonly replaces?: Variable;
}
export type Variables = ReadonlyMap<string, Variable>;
