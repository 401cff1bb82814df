import type { DataObject } from '../../core/value.ts';
import type { Change } from '../../host/change.ts';
import type { Plan, Stage } from './define.ts';

type Rest = Partial<Omit<Extract<Plan, { kind: 'plan' }>, 'kind' | 'changes'>>;

/** Returns a plan. Without changes, the host is already in the desired state. */
export function plan(changes: readonly Change[], rest: Rest = {}): Plan {
  return { kind: 'plan', changes, effects: [], warnings: [], ...rest };
}

/** Returns a plan that says `why` if it has no changes. */
export const planOr = (changes: readonly Change[], why: string): Plan =>
  plan(changes, changes.length === 0 ? { why } : {});

export type Refusal = Extract<Plan, { readonly kind: 'refuse' }>;

/** Returns a refusal to change anything, with its reason. */
export function refuse(reason: string, rest: { readonly help?: string; readonly result?: DataObject } = {}): Refusal {
  return { kind: 'refuse', reason, ...rest };
}

/** Returns a plan whose next stage is computed after its changes. */
export function staged(changes: readonly Change[], next: Stage): Plan {
  return plan(changes, { then: next });
}
