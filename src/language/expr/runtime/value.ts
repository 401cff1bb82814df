import type { Location } from '../../../core/source.ts';
import type { Moment, Span } from '../../python/datetime.ts';
import type { Budget } from '../../python/regex/machine.ts';
import type { Answer, Deferred, Environment, Request, Template } from '../api.ts';

/** A value during an evaluation: every `Value`, and types that exist only while the expression runs. */
export type Val = null | boolean | bigint | number | string | List | Dict | Special;
export type List = readonly Val[];
export type Dict = ReadonlyMap<Val, Val>;
export type Special =
  | Undefined
  | Pending
  | Deferred
  | OwnCopy
  | Callable
  | Range
  | Namespace
  | Moment
  | Span
  | LoopState
  | Cycler;

/** A missing variable, attribute or item. It can be passed around, and causes an error only when it is used. */
export interface Undefined {
  readonly kind: 'undefined';
  /** Returns the message. It is computed only if the value causes an error. */
  readonly describe: () => { readonly message: string; readonly at?: Location; readonly help?: string };
  /** The name of the missing variable, for `mandatory`. */
  readonly name?: string;
  /** True for `a if b` without an else. As in Jinja, it prints as an empty string. */
  readonly silent: boolean;
}

/** The value of a lookup that the controller has not answered yet. */
export interface Pending {
  readonly kind: 'pending';
}
export const PENDING: Pending = { kind: 'pending' };

/** A copy of a deferred value that can be changed in place. */
export interface OwnCopy {
  readonly kind: 'copy';
  readonly part: (key: Val) => Val | undefined;
  /** Returns the outermost layer, which is the same object at each call. */
  readonly open: () => Exclude<Val, Deferred | OwnCopy>;
  readonly ciphertext?: Deferred['ciphertext'];
}

/** A function, method or macro. */
export interface Callable {
  readonly kind: 'callable';
  readonly name: string;
  /** The name that `type_debug` prints. */
  readonly type: 'function' | 'builtin_function_or_method' | 'method' | 'Macro';
  /** True if the function accepts undefined arguments. Otherwise an undefined argument becomes the result. */
  readonly takesUndefined: boolean;
  readonly call: (args: readonly Val[], named: Named, rt: Runtime) => Val;
  readonly params?: Params;
  readonly attributes?: ReadonlyMap<string, Val>;
}
export type Named = ReadonlyMap<string, Val>;
export const NONE_NAMED: Named = new Map();

/** One parameter of a filter, test, function or method, as in a Python signature. */
export type Param =
  | { readonly name: string; readonly kind: 'required' }
  | { readonly name: string; readonly kind: 'optional'; readonly fallback: Val }
  /** `*name`: the remaining positional arguments, as a list. */
  | { readonly name: string; readonly kind: 'rest' }
  /** `**name`: the remaining named arguments, as a dict. */
  | { readonly name: string; readonly kind: 'keywords' };
export type Params = readonly Param[];

/** The state of one evaluation: its environment and its remaining limits. */
export interface Runtime {
  readonly env: Environment;
  /** Counts steps and ends the evaluation if there are too many. */
  readonly spend: (steps: number) => void;
  /** Counts characters or items before they are created, and ends the evaluation if there are too many. */
  readonly reserve: (size: number) => void;
  /** The remaining steps for all patterns of this evaluation. */
  readonly searching: Budget;
  /** Returns the controller's answer. If it is missing, records the request and returns `PENDING`. */
  readonly ask: (request: Request) => Answer | Pending;
  /** Applies a filter by name, as `map` does. */
  readonly filter: (name: string, value: Val, args: readonly Val[], named: Named) => Val;
  readonly test: (name: string, value: Val, args: readonly Val[], named: Named) => boolean;
  readonly attribute: (value: Val, name: string) => Val;
  readonly item: (value: Val, key: Val) => Val;
  readonly call: (callee: Val, args: readonly Val[], named: Named) => Val;
  /** Returns the output of another template. It sees the same variables and those in `further`. */
  readonly render: (template: Template, further: Named) => Val;
  readonly lookup: (name: string, terms: readonly Val[], named: Named) => Val;
  /** Must be called before a list or dict is changed in place. Values of the environment never change. */
  readonly change: () => void;
  readonly hasFilter: (name: string) => boolean;
  readonly hasTest: (name: string) => boolean;
}

/** Python's `range`. Its items are computed when they are needed. */
export interface Range {
  readonly kind: 'range';
  readonly start: bigint;
  readonly stop: bigint;
  readonly step: bigint;
  readonly length: number;
}

/** The result of `namespace()`. `{% set ns.x = … %}` sets its fields. */
export interface Namespace {
  readonly kind: 'namespace';
  readonly fields: Map<string, Val>;
}

/** The variable `loop` in a `{% for %}`. */
export interface LoopState {
  readonly kind: 'loop';
  readonly items: List;
  readonly depth: number;
  index: number;
  changed: Val | undefined;
  readonly recurse: ((items: Val) => Val) | undefined;
}

export interface Cycler {
  readonly kind: 'cycler';
  readonly items: List;
  position: number;
}

/** A Python tuple. It prints with round brackets and becomes a list in the final result. */
export class Tuple extends Array<Val> {
  /** The names of the items, if it is a named tuple. */
  names: readonly string[] = [];

  /** Makes `map` and similar methods return a list. */
  static override get [Symbol.species](): ArrayConstructor {
    return Array;
  }
}

export function tuple(items: readonly Val[], names: readonly string[] = []): Tuple {
  const made = new Tuple();
  made.names = names;
  for (const item of items) made.push(item);
  return made;
}

/**
 * Returns the value, or the result of `instead` if it is `undefined`. Unlike `??`, it keeps `null`, which is Python's
 * None.
 */
export function or<T>(value: Val | undefined, instead: () => T): Val | T {
  return value === undefined ? instead() : value;
}

export function isList(value: Val | undefined): value is List {
  return Array.isArray(value);
}

export function isDict(value: Val | undefined): value is Dict {
  return value instanceof Map;
}

/** Returns true if the value is not completely evaluated yet. */
export function isLazy(value: Val | undefined): value is Deferred | OwnCopy {
  return isSpecial(value) && (value.kind === 'deferred' || value.kind === 'copy');
}

/** Returns true for values other than none, booleans, numbers, strings, lists and dicts. */
export function isSpecial(value: Val | undefined): value is Special {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Map);
}

export function isUndefined(value: Val | undefined): value is Undefined {
  return isSpecial(value) && value.kind === 'undefined';
}

export function isPending(value: Val | undefined): value is Pending {
  return value === PENDING;
}

export function isNumber(value: Val | undefined): value is bigint | number | boolean {
  const type = typeof value;
  return type === 'bigint' || type === 'number' || type === 'boolean';
}
