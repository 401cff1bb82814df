import type { Location } from '../../core/source.ts';
import type { Value } from '../../core/value.ts';
import type { Deferred, Environment, Expression, Outcome, Template } from '../expr/api.ts';
import { lazily, type Reader } from './deferred.ts';
import { evaluateFormula } from './evaluate.ts';
import type { Level, Term, Variable, Variables } from './term.ts';
import { alongTrail, createTrail, raise, type Trail } from './trail.ts';

export interface ScopeOptions {
  /** Layers of variables, weakest first. Scopes share them without copying. A function is called at each lookup. */
  readonly layers: readonly Variables[] | (() => readonly Variables[]);
  /** Variables that hlb sets itself. They override every layer. */
  readonly magic?: (name: string) => Value | Deferred | undefined;
  readonly magicNames?: () => Iterable<string>;
  /** Replaces the list of all names, which is long and serves mainly suggestions. */
  readonly names?: Environment['names'];
  readonly answer: Environment['answer'];
  readonly now: Environment['now'];
  readonly random: Environment['random'];
  /** The trail shared by scopes that can read each other. Default: a new one. */
  readonly trail?: Trail;
}

/** The variables that one host sees at one task. */
export interface Scope extends Environment {
  /** Returns every definition of a name, the effective one first. */
  readonly explain: (name: string) => readonly Candidate[];
}

export interface Candidate {
  readonly level: Level;
  readonly origin: string;
  /** Absent for variables that hlb sets itself. */
  readonly at?: Location;
  readonly term?: Term;
}

/**
 * Creates a scope that looks names up through layers of variables. Templates in variables are evaluated when they are
 * read, part by part, and at most once per scope. Create one scope per task; creation is cheap.
 */
export function createScope(options: ScopeOptions): Scope {
  const { magic, magicNames, layers: given } = options;
  const layersNow = typeof given === 'function' ? given : () => given;
  const trail = options.trail ?? createTrail();
  const done = new Map<Template | Expression, Outcome>();

  const find = (name: string): Variable | undefined => {
    const layers = layersNow();
    for (let index = layers.length - 1; index >= 0; index--) {
      const found = layers[index]?.get(name);
      if (found !== undefined) return found;
    }
    return undefined;
  };

  const resolve = (name: string): Value | Deferred | undefined => {
    const set = magic?.(name);
    if (set !== undefined) return set;
    const variable = find(name);
    return variable === undefined ? undefined : lazily(variable.term, () => name, reader);
  };

  const reader: Reader = {
    resolve,
    evaluate: (formula, name) => {
      const known = done.get(formula);
      if (known !== undefined) return known;
      const step = { scope, formula, name };
      const outcome = alongTrail<Outcome>(
        trail,
        step,
        () => evaluateFormula(formula, scope),
        (failure) => failure,
      );
      // Only values are cached. A pending answer may be known at the next read, and a cycle is an error only for reads
      // from inside it.
      if (outcome.kind === 'value') done.set(formula, outcome);
      return outcome;
    },
    look: (formula, name, work) => alongTrail(trail, { scope, formula, name }, work, raise),
  };

  const scope: Scope = {
    resolve,
    names:
      options.names ??
      (() => new Set([...layersNow().flatMap((layer) => [...layer.keys()]), ...(magicNames?.() ?? [])])),
    answer: options.answer,
    now: options.now,
    random: options.random,
    explain: (name) => [
      ...(magic?.(name) === undefined ? [] : [{ level: 'magic', origin: 'hlb' } as const]),
      ...layersNow()
        .flatMap((layer) => candidateOf(layer.get(name)))
        .reverse(),
    ],
  };
  return scope;
}

function candidateOf(variable: Variable | undefined): readonly Candidate[] {
  if (variable === undefined) return [];
  const { level, origin, term } = variable;
  return [{ level, origin, term, at: term.at }];
}
