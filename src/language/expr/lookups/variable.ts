import { didYouMean } from '../../../core/suggest.ts';
import { undefinedBecause } from '../runtime/access.ts';
import type { Runtime, Val } from '../runtime/value.ts';

/** Marks a missing default. It is recognized by identity, because any value can be a default. */
export const noFallback: Val = new Map();

/** Returns a variable by name. If it does not exist, returns the default, or an undefined value without one. */
export function variable(name: string, fallback: Val, rt: Runtime): Val {
  const value = rt.env.resolve(name);
  if (value !== undefined) return value;
  if (fallback !== noFallback) return fallback;
  return undefinedBecause(
    () => `"${name}" is not defined`,
    () => didYouMean(name, rt.env.names()),
    undefined,
    name,
  );
}
