import { hasSameItems, once, perKey } from '../../core/memo.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Value } from '../../core/value.ts';
import {
  type Answer,
  type Deferred,
  type Environment,
  isDeferred,
  type Outcome,
  type Request,
  type Versions,
} from '../expr/api.ts';

/** Stands for a deferred value, whose scope need not stay in memory. Later reads compare the parts that were used. */
const someDeferred = Symbol('deferred');

type Found = Value | Deferred | undefined;
type Kept = Value | typeof someDeferred | undefined;

/** One read of an evaluation. `of` is the index of a deferred value among those that the reads before it have found. */
type Read =
  | { readonly kind: 'variable'; readonly name: string; readonly found: Kept }
  | { readonly kind: 'answer'; readonly request: Request; readonly found: Answer | undefined }
  | { readonly kind: 'part'; readonly of: number; readonly key: Value; readonly found: Kept }
  | { readonly kind: 'whole'; readonly of: number; readonly found: Value }
  | { readonly kind: 'at-once'; readonly of: number; readonly found: Value | undefined }
  | { readonly kind: 'keys'; readonly of: number; readonly found: readonly Value[] | undefined }
  /** Stands for all reads of the parts of a value with `versions`. */
  | {
      readonly kind: 'versions';
      readonly of: number;
      readonly names: readonly string[];
      readonly found: readonly unknown[];
    };

/** A value with `versions`, while the evaluation may still read more of its parts. */
interface OpenRead {
  readonly kind: 'open';
  readonly of: number;
  readonly versions: Versions;
}

/** A formula with more reads is not shared: they would stay in memory for the whole run. */
const mostReads = 1_000;

/**
 * The results of the reads that a comparison has made, in order. The evaluation that follows begins with the same reads, and
 * must not make them again: they may draw random numbers, and the work would double at each level of variables.
 */
interface Made {
  readonly found: Result<Found, unknown>[];
  readonly whole: Result<Value, unknown>[];
  readonly atOnce: Result<Value | undefined, unknown>[];
  readonly keys: Result<readonly Value[] | undefined, unknown>[];
}

/**
 * Returns a function like `evaluate` that reuses the last value of a formula if every variable that it read is still the
 * same. So a formula that does not depend on the host is evaluated once for all hosts. A lookup is the same if its answer
 * is the same object. The time and random numbers are never reused.
 */
export function shared<Formula extends object>(
  evaluate: (formula: Formula, env: Environment) => Outcome,
): (formula: Formula, env: Environment) => Outcome {
  const last = new WeakMap<Formula, { readonly outcome: Outcome; readonly reads: readonly Read[] }>();
  return (formula, env) => {
    const before = last.get(formula);
    const made: Made = { found: [], whole: [], atOnce: [], keys: [] };
    if (before !== undefined && findsTheSame(before.reads, env, made)) return before.outcome;
    const { watched, finish } = record(env, made);
    const outcome = evaluate(formula, watched);
    const reads = outcome.kind === 'value' ? finish() : undefined;
    if (reads !== undefined) last.set(formula, { outcome, reads });
    // Keep the last value: this evaluation is repeated once its lookups are answered.
    else if (outcome.kind !== 'needs') last.delete(formula);
    return outcome;
  };
}

/** Stops at the first difference, so it reads only variables that an evaluation would read too. */
function findsTheSame(reads: readonly Read[], env: Environment, made: Made): boolean {
  const deferred: Deferred[] = [];
  const isSame = (get: () => Found, before: Kept): boolean =>
    compare(get, made.found, (found) => {
      if (isDeferred(found)) deferred.push(found);
      return Object.is(kept(found), before);
    });
  return reads.every((read) => {
    if (read.kind === 'variable') return isSame(() => env.resolve(read.name), read.found);
    if (read.kind === 'answer') return env.answer(read.request) === read.found;
    const value = deferred[read.of];
    if (read.kind === 'versions')
      return value?.versions !== undefined && hasSameItems(value.versions.of(read.names), read.found);
    if (value === undefined || value.versions !== undefined) return false;
    if (read.kind === 'part') return isSame(() => value.part(read.key), read.found);
    if (read.kind === 'whole') return compare(value.force, made.whole, (whole) => Object.is(whole, read.found));
    if (read.kind === 'at-once')
      return compare(
        () => value.atOnce?.(),
        made.atOnce,
        (whole) => Object.is(whole, read.found),
      );
    return compare(value.keys, made.keys, (keys) =>
      keys === undefined || read.found === undefined ? keys === read.found : hasSameItems(keys, read.found),
    );
  });
}

/** Makes one read and adds its result to `results`. A read that fails is a difference. */
function compare<T>(get: () => T, results: Result<T, unknown>[], isSame: (found: T) => boolean): boolean {
  try {
    const found = get();
    results.push(ok(found));
    return isSame(found);
  } catch (error) {
    results.push(err(error));
    return false;
  }
}

interface Recording {
  /** The environment for the evaluation. */
  readonly watched: Environment;
  /** Returns the reads of the evaluation; undefined if it used more than these. */
  readonly finish: () => readonly Read[] | undefined;
}

/** Makes each read only once, so that the body of a long loop does not use up `mostReads`. */
function record(env: Environment, made: Made): Recording {
  const reads: (Read | OpenRead)[] = [];
  let isRepeatable = true;
  let deferredCount = 0;
  const unrepeatable = <T>(used: T): T => {
    isRepeatable = false;
    return used;
  };
  const read = <T>(get: () => T, results: Result<T, unknown>[], asRead: (found: T) => Read): T => {
    try {
      const result = results.shift() ?? ok(get());
      if (!result.ok) throw result.error;
      isRepeatable &&= reads.length < mostReads;
      if (isRepeatable) reads.push(asRead(result.value));
      return result.value;
    } catch (error) {
      throw unrepeatable(error);
    }
  };
  const watch = (get: () => Found, asRead: (found: Kept) => Read): Found => {
    const value = read(get, made.found, (found) => asRead(kept(found)));
    if (!isDeferred(value) || !isRepeatable) return value;
    const of = deferredCount++;
    if (value.versions !== undefined) {
      reads.push({ kind: 'open', of, versions: value.versions });
      return value;
    }
    return {
      kind: 'deferred',
      force: once(() => read(value.force, made.whole, (found) => ({ kind: 'whole', of, found }))),
      atOnce: once(() =>
        read(
          () => value.atOnce?.(),
          made.atOnce,
          (found) => ({ kind: 'at-once', of, found }),
        ),
      ),
      ciphertext: () => unrepeatable(value).ciphertext?.(),
      keys: once(() => read(value.keys, made.keys, (found) => ({ kind: 'keys', of, found }))),
      part: perKey((key) =>
        watch(
          () => value.part(key),
          (found) => ({ kind: 'part', of, key, found }),
        ),
      ),
    };
  };
  const watched: Environment = {
    resolve: perKey((name) =>
      watch(
        () => env.resolve(name),
        (found) => ({ kind: 'variable', name, found }),
      ),
    ),
    names: () => unrepeatable(env).names(),
    answer: (request) =>
      read(
        () => env.answer(request),
        [],
        (found) => ({ kind: 'answer', request, found }),
      ),
    now: () => unrepeatable(env).now(),
    random: () => unrepeatable(env).random(),
  };
  const finish = (): readonly Read[] | undefined => {
    const all = reads.map((one) => (one.kind === 'open' ? closed(one) : one));
    return isRepeatable && all.every((one) => one !== undefined) ? all : undefined;
  };
  return { watched, finish };
}

function closed({ of, versions }: OpenRead): Read | undefined {
  const names = versions.namesRead();
  return names === undefined ? undefined : { kind: 'versions', of, names, found: versions.of(names) };
}

function kept(found: Found): Kept {
  return isDeferred(found) ? someDeferred : found;
}
