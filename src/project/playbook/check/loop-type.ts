import { infer } from '../../../language/expr/types/infer.ts';
import { rememberTypes } from '../../../language/expr/types/remember.ts';
import {
  elementOf,
  integer,
  listOf,
  mappingOf,
  type Type,
  type TypeOfName,
  text,
  unionOf,
  unknown,
} from '../../../language/expr/types/type.ts';
import type { Term } from '../../../language/vars/term.ts';
import type { Loop } from '../tree.ts';
import { typeOfTerm } from './type.ts';

/** Returns the type of a term, including the inferred types of its templates. */
export const typeOf = rememberTypes(
  (term: Term, typeOfName: TypeOfName): Type =>
    typeOfTerm(term, (computed) => {
      if (computed.kind === 'template') return infer(computed.template, typeOfName).type;
      return computed.kind === 'expression' ? infer(computed.expression, typeOfName).type : unknown;
    }),
);

/** Returns the type of `item`. */
export function itemType(loop: Loop, typeOfName: TypeOfName): Type {
  const type = typeOf(loop.term, typeOfName);
  const element = elementOf(type);
  switch (loop.kind) {
    case 'loop':
    case 'list':
    case 'random_choice':
      return element;
    case 'items':
    case 'flattened':
      return flattened(type);
    case 'dict':
      return mappingOf({
        key: unknown,
        value: type.kind === 'mapping' && !type.open ? unionOf([...type.fields.values()]) : unknown,
      });
    case 'fileglob':
    case 'sequence':
    case 'lines':
    case 'inventory_hostnames':
    case 'first_found':
    case 'file':
    case 'template':
    case 'pipe':
    case 'varnames':
    case 'ini':
    case 'password':
    case 'url':
      return text;
    case 'indexed_items':
      return listOf(unionOf([integer, unknown]));
    case 'filetree':
    case 'subelements':
    case 'nested':
    case 'together':
    case 'env':
    case 'vars':
      return unknown;
  }
}

/** Returns the item type of with_items, which flattens one level of nested lists. */
function flattened(type: Type): Type {
  const element = elementOf(type);
  if (element.kind === 'union') return unionOf(element.of.map((one) => (one.kind === 'list' ? one.item : one)));
  return element.kind === 'list' ? element.item : element;
}

/** Returns true if no value of the type can be looped over. */
export function isNoList(type: Type): boolean {
  if (type.kind === 'union') return type.of.every(isNoList);
  return ['none', 'boolean', 'integer', 'float', 'text', 'mapping'].includes(type.kind);
}

/** Returns true if with_dict cannot loop over any value of the type. It needs a mapping or a list of mappings. */
export function isNoDict(type: Type): boolean {
  if (type.kind === 'union') return type.of.every(isNoDict);
  if (type.kind === 'list') return type.items?.some((item) => item.kind !== 'unknown' && !mayBeMapping(item)) ?? false;
  return !mayBeMapping(type);
}

function mayBeMapping(type: Type): boolean {
  if (type.kind === 'union') return type.of.some(mayBeMapping);
  return type.kind === 'mapping' || type.kind === 'unknown';
}
