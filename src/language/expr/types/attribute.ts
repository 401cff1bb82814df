import { perObject } from '../../../core/memo.ts';
import { expressionsIn, withParts } from '../check/walk.ts';
import type { Arguments, Body, Expr } from '../syntax/ast.ts';

/**
 * Returns the constant key of `object[key]` as an element of a path. Returns `undefined` if it is neither a string nor
 * an integer.
 */
export function indexText(key: Expr): string | undefined {
  if (key.kind === 'unary' && key.operator === '-') {
    const index = indexText(key.operand);
    return index !== undefined &&
      /^\d+$/.test(index) &&
      key.operand.kind === 'const' &&
      typeof key.operand.value === 'bigint'
      ? `-${index}`
      : undefined;
  }
  if (key.kind !== 'const') return undefined;
  return typeof key.value === 'string' || typeof key.value === 'bigint' ? String(key.value) : undefined;
}

const byFirst = new Set(['selectattr', 'rejectattr', 'groupby']);
const byName = new Set(['map', 'sort', 'sum', 'unique', 'min', 'max', 'join']);

/** Returns true if a filter can take the name of an attribute as a string. */
export function namesAttribute(filter: string): boolean {
  return byFirst.has(filter) || byName.has(filter);
}

/** Returns the attribute that a filter takes as a string, with its location. */
export function attributeOfFilter(
  filter: string,
  { positional, named }: Arguments,
): { readonly value: string; readonly from: number; readonly to: number } | undefined {
  const node = byFirst.has(filter)
    ? positional[0]
    : byName.has(filter)
      ? named.find(({ name }) => name === 'attribute')?.value
      : undefined;
  if (node?.kind !== 'const' || typeof node.value !== 'string' || !/^[\w.,]+$/.test(node.value)) return undefined;
  // The location is that of the text inside the quotes.
  return { value: node.value, from: node.from + 1, to: node.to - 1 };
}

/** Returns the name of a filter without its collection, such as `map` for `ansible.builtin.map`. */
export function shortName(filter: string): string {
  return filter.slice(filter.lastIndexOf('.') + 1);
}

const guards = new Set(['default', 'd', 'defined', 'undefined']);

/** Returns true if a filter has a default for missing fields, or passes them to a filter or test that accepts them. */
export function acceptsMissing(filter: string, { positional, named }: Arguments): boolean {
  if (named.some(({ name }) => name === 'default') || (filter === 'groupby' && positional.length > 1)) return true;
  const applied = positional[byFirst.has(filter) ? 1 : 0];
  return applied?.kind === 'const' && typeof applied.value === 'string' && guards.has(shortName(applied.value));
}

/**
 * Returns the names of the fields that a template tests for or has a default for. The template expects that they may be
 * missing, so no use of them in it is reported.
 */
export const optionalFields = perObject(
  (syntax: Body): ReadonlySet<string> => new Set(expressionsIn(syntax).flatMap(fieldsGuardedBy)),
);

function fieldsGuardedBy(node: Expr): readonly string[] {
  if (node.kind === 'comparison')
    return node.rest.some(({ operator }) => operator.endsWith('in')) ? [indexText(node.first) ?? ''] : [];
  if (node.kind === 'call')
    return node.callee.kind === 'attribute' && node.callee.name === 'get'
      ? node.args.positional.flatMap((key) => indexText(key) ?? [])
      : [];
  if ((node.kind !== 'filter' && node.kind !== 'test') || node.input === undefined) return [];
  const name = shortName(node.name);
  // In `list | map(attribute='a') | select('defined')`, the field is named by the filter before the guard.
  if (node.kind === 'filter' && acceptsMissing(name, node.args))
    return fieldsNamedBy(attributeOfFilter(name, node.args) === undefined ? node.input : node);
  if (!guards.has(name)) return [];
  // In `list | selectattr('a') | first | default(1)`, the default is for an empty list and not for a missing field.
  return withParts(node.input).flatMap((part) => (part.kind === 'filter' ? [] : fieldsNamedBy(part)));
}

function fieldsNamedBy(node: Expr): readonly string[] {
  if (node.kind === 'attribute') return [node.name];
  if (node.kind === 'item') return [indexText(node.key) ?? ''];
  return node.kind === 'filter' ? (attributeOfFilter(shortName(node.name), node.args)?.value.split('.') ?? []) : [];
}
