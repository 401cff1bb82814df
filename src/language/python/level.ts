import type { Value } from '../../core/value.ts';

/** One level of a value. Its parts have the caller's own type `V`, so that they can be computed on demand. */
export type Level<V> = null | boolean | bigint | number | string | readonly V[] | ReadonlyMap<V, V>;

/** Returns the outermost level of a value that is already computed. */
export function levelOf(value: Value): Level<Value> {
  return value;
}

export function isListLevel<V>(level: readonly V[] | object): level is readonly V[] {
  return Array.isArray(level);
}
