import { hasSameItems } from '../core/memo.ts';
import type { Value } from '../core/value.ts';
import { type Deferred, type Environment, isDeferred, type Outcome } from '../expr/api.ts';

/** Stands for a deferred value, whose scope need not stay in memory. Later reads compare the parts that were used. */
const someDeferred = Symbol('deferred');

type Found = Value | Deferred | undefined;
type Kept = Value | typeof someDeferred | undefined;

/** One read of an evaluation. `of` is the index of a deferred value among those that the reads before it have found. */
type Read =
  | { readonly kind: 'variable'; readonly name: string; readonly found: Kept }
  | { readonly kind: 'part'; readonly of: number; readonly key: Value; readonly found: Kept }
  | { readonly kind: 'whole'; readonly of: number; readonly found: Value }
  | { readonly kind: 'keys'; readonly of: number; readonly found: readonly Value[] | undefined };

interface Evaluation {
  readonly outcome: Outcome;
  /** Undefined if the outcome depends on more than variables, or on one that failed. */
  readonly reads: readonly Read[] | undefined;
}

/**
 * Returns a function like `evaluate` that reuses the last value of a formula if every variable that it read is still the
 * same. So a formula that does not depend on the host is evaluated once for all hosts. Lookups, the time and random numbers
 * are never reused.
 */
export function shared<Formula extends object>(
  evaluate: (formula: Formula, env: Environment) => Outcome,
): (formula: Formula, env: Environment) => Outcome {
  const last = new WeakMap<Formula, Evaluation>();
  return (formula, env) => {
    const before = last.get(formula);
    if (before?.reads !== undefined && findsTheSame(before.reads, env)) return before.outcome;
    const evaluation = recorded(env, (watched) => evaluate(formula, watched));
    last.set(formula, evaluation);
    return evaluation.outcome;
  };
}

/** Stops at the first difference, so it reads only variables that an evaluation would read too. */
function findsTheSame(reads: readonly Read[], env: Environment): boolean {
  const deferred: Deferred[] = [];
  const isSame = (read: Read): boolean => {
    if (read.kind === 'whole') return Object.is(deferred[read.of]?.force(), read.found);
    if (read.kind === 'keys') {
      const keys = deferred[read.of]?.keys();
      return keys === undefined || read.found === undefined ? keys === read.found : hasSameItems(keys, read.found);
    }
    const found = read.kind === 'variable' ? env.resolve(read.name) : deferred[read.of]?.part(read.key);
    if (isDeferred(found)) deferred.push(found);
    return Object.is(kept(found), read.found);
  };
  try {
    return reads.every(isSame);
  } catch {
    // The evaluation that follows reads the same variable, and handles its error.
    return false;
  }
}

function recorded(env: Environment, evaluate: (env: Environment) => Outcome): Evaluation {
  const reads: Read[] = [];
  /** Counts all uses of the environment. One that fails or cannot be repeated adds nothing to `reads`. */
  let uses = 0;
  let deferredCount = 0;
  const use = <T>(get: () => T, asRead?: (found: T) => Read): T => {
    uses += 1;
    const found = get();
    if (asRead !== undefined) reads.push(asRead(found));
    return found;
  };
  const watch = (get: () => Found, asRead: (found: Kept) => Read): Found => {
    const value = use(get, (found) => asRead(kept(found)));
    if (!isDeferred(value)) return value;
    const of = deferredCount++;
    return {
      kind: 'deferred',
      force: () => use(value.force, (found) => ({ kind: 'whole', of, found })),
      keys: () => use(value.keys, (found) => ({ kind: 'keys', of, found })),
      part: (key) =>
        watch(
          () => value.part(key),
          (found) => ({ kind: 'part', of, key, found }),
        ),
    };
  };
  const outcome = evaluate({
    resolve: (name) =>
      watch(
        () => env.resolve(name),
        (found) => ({ kind: 'variable', name, found }),
      ),
    names: () => use(env.names),
    answer: (request) => use(() => env.answer(request)),
    now: () => use(env.now),
    random: () => use(env.random),
  });
  return { outcome, reads: outcome.kind === 'value' && uses === reads.length ? reads : undefined };
}

function kept(found: Found): Kept {
  return isDeferred(found) ? someDeferred : found;
}
