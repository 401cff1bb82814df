import type { Include } from '../tree.ts';
import { reachOf, valuesOf } from './reach.ts';
import { literalTargets, type Target } from './targets.ts';
import type { View } from './world.ts';

/**
 * Returns the targets of an include like `literalTargets`. If they are not literal, evaluates the name for each host of
 * the play with the variables of the inventory and the playbook.
 */
export function targetsOf(view: View, include: Include): readonly Target[] | undefined {
  const literal = literalTargets(include);
  if (literal !== undefined || include.target.kind !== 'template') return literal;
  if (reachOf(view, include) === 'never') return undefined;
  const { template } = include.target;
  const values = valuesOf(view, include, template);
  const names = values?.flatMap((value) => (typeof value === 'string' ? [value] : []));
  if (names === undefined || names.length === 0 || names.length !== values?.length) return undefined;
  return [...new Set(names)].map((name) => ({ name, chosenBy: template }));
}
