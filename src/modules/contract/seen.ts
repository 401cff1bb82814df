import { perObject } from '../../core/memo.ts';
import { type Facts, factOf, type Problem, problemOf } from '../../host/facts.ts';
import { keyOf } from '../../host/key.ts';
import type { FactOf, Observation } from '../../host/observation.ts';
import type { Seen } from './define.ts';

/** Thrown when a module reads a fact that the host could not provide. The task fails before anything is changed. */
class Unanswered extends Error {
  readonly observation: Observation;

  constructor(observation: Observation, { message }: Problem) {
    super(message);
    this.observation = observation;
  }
}

/** Returns a function that looks up the facts for a module. */
export const seenIn = perObject((facts: Facts): Seen => {
  const maybe = <const O extends Observation>(observation: O): FactOf<O> | undefined => factOf(facts, observation);
  const seen = <const O extends Observation>(observation: O): FactOf<O> => {
    const fact = maybe(observation);
    if (fact !== undefined) return fact;
    const problem = problemOf(facts, observation);
    if (problem !== undefined) throw new Unanswered(observation, problem);
    throw new Error(`A module read a fact that it did not name: ${keyOf(observation)}`);
  };
  return Object.assign(seen, { maybe });
});

/**
 * Returns the observations that a module names. If the module reads one that the host could not answer, returns only
 * that one, because the task fails anyway.
 */
export function namedWith(observe: (seen: Seen) => readonly Observation[], facts: Facts): readonly Observation[] {
  try {
    return observe(seenIn(facts));
  } catch (error) {
    if (error instanceof Unanswered) return [error.observation];
    throw error;
  }
}
