import type { Source } from './source.ts';

/** Returns a function that computes a value at its first call. */
export function once<T>(compute: () => T): () => T {
  let known: { readonly value: T } | undefined;
  return () => {
    known ??= { value: compute() };
    return known.value;
  };
}

/** Returns a function that computes its result once for each key, and keeps all of them. */
export function perKey<Key, T>(compute: (key: Key) => T): (key: Key) => T {
  const results = new Map<Key, { readonly value: T }>();
  return (key) => getOrAdd(results, key, () => ({ value: compute(key) })).value;
}

/** Returns the value that a map has for a key. If it has none, computes one and adds it. */
export function getOrAdd<Key, T extends object>(map: Map<Key, T>, key: Key, compute: () => T): T {
  const value = map.get(key) ?? compute();
  map.set(key, value);
  return value;
}

/** Returns whether two lists have identical items in the same order. */
export function hasSameItems(one: readonly unknown[], other: readonly unknown[]): boolean {
  return one.length === other.length && one.every((item, index) => Object.is(item, other[index]));
}

/**
 * Returns the last result for `owner` if `inputs` are identical to its last ones, and otherwise calls `compute`, which must
 * depend on nothing else.
 */
export type Memo<T> = (owner: object, inputs: readonly unknown[], compute: () => T) => T;

/** Creates a memo for work that most hosts repeat with the same inputs. It holds one result per owner. */
export function createMemo<T>(): Memo<T> {
  const last = new WeakMap<object, { readonly inputs: readonly unknown[]; readonly result: T }>();
  return (owner, inputs, compute) => {
    const before = last.get(owner);
    if (before !== undefined && hasSameItems(before.inputs, inputs)) return before.result;
    const result = compute();
    last.set(owner, { inputs, result });
    return result;
  };
}

/** Returns a function that computes its result once for each object. */
export function perObject<Key extends object, T extends object | string | boolean>(
  compute: (key: Key) => T,
): (key: Key) => T {
  const results = new WeakMap<Key, T>();
  return (key) => {
    const before = results.get(key);
    if (before !== undefined) return before;
    const result = compute(key);
    results.set(key, result);
    return result;
  };
}

/** Returns a function that computes its result for a file again only if the text has changed. */
export function perText<T>(compute: (source: Source) => T): (source: Source) => T {
  const last = new Map<string, { readonly text: string; readonly result: T }>();
  return (source) => {
    const before = last.get(source.path);
    if (before?.text === source.text) return before.result;
    const result = compute(source);
    last.set(source.path, { text: source.text, result });
    return result;
  };
}

/** Returns the result for a key, and calls `compute` only if it does not have one. */
export type Cache<T> = (key: string, compute: () => T) => T;

/** Creates a cache that starts again when it holds `most` results. */
export function createCache<T extends object | string>(most: number): Cache<T> {
  const results = new Map<string, T>();
  return (key, compute) => {
    const before = results.get(key);
    if (before !== undefined) return before;
    const result = compute();
    if (results.size >= most) results.clear();
    results.set(key, result);
    return result;
  };
}
