import { keyOf } from './key.ts';
import type { AnyFact, FactOf, FactTable, Observation, PlainFact, Question } from './observation.ts';

/** The reason why a host could not answer a question. */
export interface Problem {
  /** One sentence: the question and the unexpected answer. */
  readonly message: string;
  readonly help?: string;
  readonly code?: number;
  readonly stderr?: string;
}

/**
 * The state of one question:
 * - with `fact`, it is answered, even if the answer is that the resource does not exist;
 * - with `problem`, the host could not answer, which never means that the resource does not exist;
 * - with neither, the answer is unknown, because a planned change may have altered it.
 */
export type Known =
  | { readonly observation: Observation; readonly fact: AnyFact; readonly problem?: never }
  | { readonly observation: Observation; readonly fact?: never; readonly problem: Problem }
  | { readonly observation: Observation; readonly fact?: never; readonly problem?: never };

/** The questions and answers of one host; the key is `keyOf` of the question. */
export type Facts = ReadonlyMap<string, Known>;

/** Returns the answer to a question; undefined if it was not asked, has no answer or is unknown. */
export function factOf<const O extends Observation>(facts: Facts, observation: O): FactOf<O> | undefined {
  const known = facts.get(keyOf(observation));
  return known !== undefined && answers(known, observation) ? known.fact : undefined;
}

/** Narrows the type: a fact is stored with a question of its own kind. */
function answers<O extends Observation>(known: Known, observation: O): known is Known & { readonly fact: FactOf<O> } {
  return known.fact !== undefined && known.observation.kind === observation.kind;
}

/** Returns why the host could not answer a question; undefined if it could, or was not asked. */
export function problemOf(facts: Facts, observation: Observation): Problem | undefined {
  return facts.get(keyOf(observation))?.problem;
}

/** Returns the state of a question after its answer. For an `attempt`, a problem is a fact too. */
export function knownFrom(observation: Observation, answer: { fact: PlainFact } | { problem: Problem }): Known {
  if (observation.kind !== 'attempt') return { ...answer, observation };
  if ('fact' in answer) return { observation, fact: { answered: true, fact: answer.fact } };
  return { observation, fact: { answered: false, reason: answer.problem.message } };
}

/** An answered question of one kind. */
export type Answered<K extends Question['kind']> = Known & {
  readonly observation: Extract<Question, { kind: K }>;
  readonly fact: FactTable[K];
};

export function isAnswered<K extends Question['kind']>(known: Known, kind: K): known is Answered<K> {
  return known.fact !== undefined && known.observation.kind === kind;
}
