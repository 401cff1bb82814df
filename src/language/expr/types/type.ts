import { isList, isMapping, type Value } from '../../../core/value.ts';

/** The type of a value, as far as it is known before a run. `unknown` includes all others. */
export type Type =
  | { readonly kind: 'unknown' }
  | { readonly kind: 'none' | 'boolean' | 'integer' | 'float' | 'text' }
  /** `items` contains the type of each item, for short literal lists. */
  | { readonly kind: 'list'; readonly item: Type; readonly items?: readonly Type[] }
  /** `open` is true if the mapping may have other fields. */
  | { readonly kind: 'mapping'; readonly fields: ReadonlyMap<string, Type>; readonly open: boolean }
  | { readonly kind: 'union'; readonly of: readonly Type[] };

/** Returns the type of a variable as a task sees it. */
export type TypeOfName = (name: string) => Type;

export const unknown: Type = { kind: 'unknown' };
export const text: Type = { kind: 'text' };
export const integer: Type = { kind: 'integer' };
export const float: Type = { kind: 'float' };
export const boolean: Type = { kind: 'boolean' };

export function listOf(item: Type): Type {
  return { kind: 'list', item };
}

/** Returns the type of a literal list. */
export function listWith(items: readonly Type[]): Type {
  const item = unionOf(items);
  return items.length > manyItems ? { kind: 'list', item } : { kind: 'list', item, items };
}

const manyItems = 100;

export function mappingOf(fields: Readonly<Record<string, Type>>, open = false): Type {
  return { kind: 'mapping', fields: new Map(Object.entries(fields)), open };
}

/** Returns the union of types. It is `unknown` if one of them is. */
export function unionOf(types: readonly Type[]): Type {
  const [only] = types;
  if (only !== undefined && types.length === 1) return only;
  const all = types.flatMap((type) => (type.kind === 'union' ? type.of : [type]));
  const flat = [...new Map(all.map((type) => [isSimple(type) ? type.kind : type, type])).values()];
  const [first] = flat;
  if (first === undefined || flat.some((type) => type.kind === 'unknown')) return unknown;
  return flat.length === 1 ? first : { kind: 'union', of: flat };
}

/** Returns true if two types have the same structure. */
export function isSameType(one: Type, other: Type | undefined): boolean {
  if (one === other) return true;
  if (one.kind === 'list' && other?.kind === 'list')
    return isSameType(one.item, other.item) && areSame(one.items, other.items);
  if (one.kind === 'union' && other?.kind === 'union') return areSame(one.of, other.of);
  if (one.kind !== 'mapping' || other?.kind !== 'mapping') return one.kind === other?.kind;
  return (
    one.open === other.open &&
    one.fields.size === other.fields.size &&
    [...one.fields].every(([name, type]) => isSameType(type, other.fields.get(name)))
  );
}

function areSame(some: readonly Type[] | undefined, others: readonly Type[] | undefined): boolean {
  return some?.length === others?.length && (some ?? []).every((type, index) => isSameType(type, others?.[index]));
}

function isSimple(type: Type): boolean {
  return type.kind !== 'list' && type.kind !== 'mapping' && type.kind !== 'union';
}

export function typeOfValue(value: Value): Type {
  if (isMapping(value)) {
    const keys = [...value.keys()];
    const fields = [...value].flatMap(([key, item]): [string, Type][] =>
      typeof key === 'string' ? [[key, typeOfValue(item)]] : [],
    );
    return { kind: 'mapping', fields: new Map(fields), open: keys.some((key) => typeof key !== 'string') };
  }
  if (isList(value)) return listWith(value.map(typeOfValue));
  if (value === null) return { kind: 'none' };
  if (typeof value === 'bigint') return integer;
  if (typeof value === 'number') return { kind: 'float' };
  return typeof value === 'string' ? text : boolean;
}

/** Returns the type of the elements of a list. */
export function elementOf(type: Type): Type {
  if (type.kind === 'list') return type.item;
  return type.kind === 'union' ? unionOf(type.of.map(elementOf)) : unknown;
}

/** Returns the name of a type for messages, such as `a list`. */
export function typeName(type: Type): string {
  const names = {
    unknown: 'anything',
    none: 'nothing',
    boolean: 'a boolean',
    integer: 'an integer',
    float: 'a number',
    text: 'text',
    list: 'a list',
    mapping: 'a mapping',
  } as const;
  return type.kind === 'union' ? [...new Set(type.of.map(typeName))].join(' or ') : names[type.kind];
}
