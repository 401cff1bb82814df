import type { Event } from '../core/events.ts';

/** A display of a run, computed from its events alone. */
export interface View {
  readonly emit: (event: Event) => void;
  /** Clears the drawn lines and stops drawing until `resume`, so that the operator can answer a question. */
  readonly suspend: () => Promise<void>;
  readonly resume: () => void;
  /** Resolves when everything is written. */
  readonly end: () => Promise<void>;
}

/** For a view that only appends to its output, and so has nothing to suspend. */
export const neverRedraws: Omit<View, 'emit'> = { suspend: async () => {}, resume: () => {}, end: async () => {} };
