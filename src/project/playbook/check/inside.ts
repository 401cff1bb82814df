import type { Include } from '../tree.ts';
import type { Sources } from './sources.ts';
import type { Formula } from '../evaluated.ts';

/** The context that a task has from the includes around it. */
export interface Inside {
  /** Loop variables and similar names of the includes. */
  readonly locals: Sources;
  /** The includes, outermost first. The task runs only if all of them do. */
  readonly includes: readonly Include[];
  /** The choices of includes with computed names. The task runs only if each formula has the given value. */
  readonly choices: readonly { readonly include: Include; readonly formula: Formula; readonly value: string }[];
  /** For a handler or a rescue: returns whether anything leads there. */
  readonly isLedTo?: () => Reach;
  /** True in a block with a rescue. */
  readonly isRescued?: boolean;
}

/** The certainty that a run gets to a place: on no host, possibly, or on at least one host for certain. */
export type Reach = 'never' | 'perhaps' | 'certain';

export const outside: Inside = { locals: new Map(), includes: [], choices: [] };
