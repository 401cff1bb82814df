import { perObject } from '../../core/memo.ts';
import { unreachable } from '../../core/result.ts';
import { isList, isMapping, type Value } from '../../core/value.ts';
import { type Deferred, type Expression, isDeferred, OMIT, type Outcome, type Template } from '../expr/api.ts';
import { valueOf } from '../expr/evaluate.ts';
import { type Alias, aliasOf } from './alias.ts';
import { constantOf } from './constant.ts';
import { evaluateParts } from './evaluate.ts';
import type { Term } from './term.ts';
import { raise } from './trail.ts';

/**
 * Access to other variables during an evaluation. `name` is the path as a user would write it, such as `web.ports[0]`.
 */
export interface Reader {
  readonly resolve: (name: string) => Value | Deferred | undefined;
  /** Evaluates a template, or returns the cached result. */
  readonly evaluate: (formula: Template | Expression, name: string) => Outcome;
  /** Runs `work` on a template without evaluating all of it. */
  readonly look: <T>(formula: Template | Expression, name: string, work: () => T) => T;
}

/**
 * Returns the value of a variable or of a part of one if it is known without evaluation. Otherwise returns a deferred
 * value that evaluates only the parts that are read.
 */
export function lazily(term: Term, name: () => string, reader: Reader): Value | Deferred {
  // A plain value cannot say that it comes from a vault.
  const known = hasVault(term) ? undefined : constantOf(term);
  if (known !== undefined) return known;
  switch (term.kind) {
    case 'constant':
      return lazyVault(term);
    case 'template':
      return lazyFormula(term.template, name, reader);
    case 'expression':
      return lazyFormula(term.expression, name, reader);
    case 'list':
      return lazyList(term, name, reader);
    case 'mapping':
      return lazyMapping(term, name, reader);
    case 'unknown':
      return lazyUnknown(term);
    default:
      return unreachable(term);
  }
}

const hasVault: (term: Term) => boolean = perObject((term: Term) => {
  if (term.kind === 'list') return term.items.some(hasVault);
  if (term.kind === 'mapping') return term.entries.some(({ value }) => hasVault(value));
  return term.kind === 'constant' && term.ciphertext !== undefined;
});

function lazyVault({ value, ciphertext }: Extract<Term, { kind: 'constant' }>): Deferred {
  const none = (): undefined => undefined;
  return {
    kind: 'deferred',
    force: () => value,
    atOnce: () => value,
    part: none,
    keys: none,
    ciphertext: () => ciphertext,
  };
}

/**
 * Defers a template. If it is an alias of a variable, its parts can be read separately; any other template is evaluated
 * as a whole.
 */
function lazyFormula(formula: Template | Expression, name: () => string, reader: Reader): Deferred {
  const force = (): Value => valueOf(reader.evaluate(formula, name()));
  const alias = aliasOf(formula);
  const ask = <T>(question: (target: Value | Deferred) => T): T => {
    const answer =
      alias === undefined
        ? undefined
        : reader.look(formula, name(), () => {
            const target = follow(alias, reader);
            return target === undefined ? undefined : { value: question(target) };
          });
    return answer === undefined ? question(force()) : answer.value;
  };
  return {
    kind: 'deferred',
    force,
    part: (key) => ask((target) => partOf(target, key)),
    keys: () => ask(keysOf),
    atOnce: () => ask((target) => (isDeferred(target) ? target.atOnce?.() : target)),
    ciphertext: () => ask((target) => (isDeferred(target) ? target.ciphertext?.() : undefined)),
  };
}

function follow({ name, path }: Alias, reader: Reader): Value | Deferred | undefined {
  let target = reader.resolve(name);
  for (const key of path) target = target === undefined ? undefined : partOf(target, key);
  return target;
}

function lazyList(term: Extract<Term, { kind: 'list' }>, name: () => string, reader: Reader): Deferred {
  return {
    kind: 'deferred',
    force: () => forced(term, name, reader),
    part: (key) => {
      const index = indexOf(key, term.items.length);
      const item = index === undefined ? undefined : term.items[index];
      return item === undefined ? undefined : lazily(item, () => `${name()}[${index}]`, reader);
    },
    keys: () => undefined,
  };
}

function lazyMapping(term: Extract<Term, { kind: 'mapping' }>, name: () => string, reader: Reader): Deferred {
  const keyOf = (key: Term): Value => forced(key, name, reader);
  return {
    kind: 'deferred',
    force: () => forced(term, name, reader),
    part: (key) => {
      const entry = term.entries.findLast((one) => keyOf(one.key) === key);
      return entry === undefined ? undefined : lazily(entry.value, () => `${name()}.${keyText(key)}`, reader);
    },
    keys: () => [...new Set(term.entries.map((entry) => keyOf(entry.key)))],
  };
}

/** Returns a deferred value that ends the evaluation on any access. */
function lazyUnknown(term: Extract<Term, { kind: 'unknown' }>): Deferred {
  const end = (): never => raise({ kind: 'failed', error: { reason: 'unknown', message: term.because, at: term.at } });
  return { kind: 'deferred', force: end, part: end, keys: end };
}

function forced(term: Term, name: () => string, reader: Reader): Value {
  return valueOf(evaluateParts(term, (formula) => reader.evaluate(formula, name())));
}

function partOf(value: Value | Deferred, key: Value): Value | Deferred | undefined {
  if (isDeferred(value)) return value.part(key);
  if (isMapping(value)) return value.get(key);
  if (!isList(value)) return undefined;
  const index = indexOf(key, value.length);
  return index === undefined ? undefined : value[index];
}

function keysOf(value: Value | Deferred): readonly Value[] | undefined {
  // `OMIT` is recognized by identity, so it must not be rebuilt from its parts.
  if (value === OMIT) return undefined;
  if (isDeferred(value)) return value.keys();
  return isMapping(value) ? [...value.keys()] : undefined;
}

/** Converts an index as Python does: negative numbers count from the end. */
function indexOf(key: Value, length: number): number | undefined {
  if (typeof key !== 'bigint') return undefined;
  return Number(key < 0n ? key + BigInt(length) : key);
}

function keyText(key: Value): string {
  return typeof key === 'string' || typeof key === 'bigint' ? String(key) : '?';
}
