import { err, ok, type Result } from '../../core/result.ts';
import type { FactOf, Observation } from '../../host/observation.ts';
import type { Seen } from '../../modules/contract/define.ts';
import { askedBy } from '../objects/manifest-source.ts';

// What hlb asks about an add-on depends on up to three earlier answers. An inquiry is one function that reads from top to bottom.
// It runs once in each round, and stops at the first answer that it needs and lacks.

/** Names a question. The result returns its answer, so that several questions can be named before the first is needed. */
export type Ask = <const O extends Observation>(question: O) => () => FactOf<O>;

class Unanswered extends Error {}
class Failed extends Error {}

/** Ends the inquiry with an error for the operator. */
export function fail(message: string): never {
  throw new Failed(message);
}

export const must = <T>(result: Result<T, string>, what: string): T =>
  result.ok ? result.value : fail(`${what}: ${result.error}`);

/** Returns undefined while an answer is missing. */
function outcomeOf<T>(inquiry: () => T): Result<T, string> | undefined {
  try {
    return ok(inquiry());
  } catch (error) {
    if (error instanceof Failed) return err(error.message);
    if (error instanceof Unanswered) return undefined;
    throw error;
  }
}

function unanswered(): never {
  throw new Unanswered();
}

const askingWith =
  (maybe: Seen['maybe']): Ask =>
  (question) => {
    const fact = maybe(question);
    return () => fact ?? unanswered();
  };

/** For `observe`. */
export const questionsOf = (seen: Seen, inquiry: (ask: Ask) => unknown): readonly Observation[] =>
  askedBy(seen, (maybe) => outcomeOf(() => inquiry(askingWith(maybe))));

export const answerOf = <T>(seen: Seen, inquiry: (ask: Ask) => T): Result<T, string> =>
  outcomeOf(() => inquiry(askingWith(seen.maybe))) ?? err('The cluster has changed while hlb was reading it');

/** Inquires about all items in the same rounds. The error of one does not end the others. */
export function inquireEach<Item, T>(items: readonly Item[], inquiry: (item: Item) => T) {
  const outcomes = items.map((item) => ({ item, outcome: outcomeOf(() => inquiry(item)) }));
  return outcomes.map(({ item, outcome }) => ({ item, outcome: outcome ?? unanswered() }));
}
