import { perObject } from '../../core/memo.ts';
import type { Value } from '../../core/value.ts';
import type { Term } from './term.ts';

/** Returns the value of a term without templates, computed once. Returns `undefined` if the term has a template. */
export function constantOf(term: Term): Value | undefined {
  if (term.kind === 'constant') return term.value;
  if (term.kind !== 'list' && term.kind !== 'mapping') return undefined;
  return collectionOf(term).value;
}

const collectionOf = perObject((term: Extract<Term, { kind: 'list' | 'mapping' }>) => ({
  value: term.kind === 'list' ? listOf(term.items) : mappingOf(term.entries),
}));

function listOf(items: readonly Term[]): Value | undefined {
  const values: Value[] = [];
  for (const item of items) {
    const value = constantOf(item);
    if (value === undefined) return undefined;
    values.push(value);
  }
  return values;
}

function mappingOf(entries: readonly { readonly key: Term; readonly value: Term }[]): Value | undefined {
  const values = new Map<Value, Value>();
  for (const entry of entries) {
    const key = constantOf(entry.key);
    const value = constantOf(entry.value);
    if (key === undefined || value === undefined) return undefined;
    values.set(key, value);
  }
  return values;
}
