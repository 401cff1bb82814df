import type { Value } from '../../../core/value.ts';
import type { ExprError, FreeNames, Place } from '../api.ts';
import { build } from '../build/expression.ts';
import { evaluateExpression } from '../evaluate.ts';
import { filters } from '../filters/registry.ts';
import { emptyEnvironment } from '../session.ts';
import type { Expr } from '../syntax/ast.ts';
import { tests } from '../tests/registry.ts';

/** The result of an expression that reads no variables. */
export type Constant =
  | { readonly kind: 'value'; readonly value: Value }
  | { readonly kind: 'failed'; readonly error: ExprError }
  | { readonly kind: 'open' };

const noNames: FreeNames = { variables: [], computed: false, lookups: false, passing: false };
const known = new WeakMap<Expr, Constant>();

/** Evaluates a constant expression. `mayBeConstant` must hold for it and for all its parts. */
export function constantOf(node: Expr, place: Place): Constant {
  const before = known.get(node);
  if (before !== undefined) return before;
  const at =
    ({ from, to }: { readonly from: number; readonly to: number }) =>
    () =>
      place(from, to);
  const body = build(node, { assigned: new Set(), at });
  const outcome = evaluateExpression(
    { kind: 'expression', text: '', place, body, names: noNames, syntax: [] },
    emptyEnvironment,
  );
  const constant: Constant =
    outcome.kind === 'needs' || (outcome.kind === 'failed' && isOpen(outcome.error)) ? { kind: 'open' } : outcome;
  // Equal texts share their syntax tree, and an error names the place of one of them.
  if (constant.kind !== 'failed') known.set(node, constant);
  return constant;
}

/**
 * Returns true for failures that are not certain errors: an undefined value may get a default, and an expression may
 * exceed the limits on purpose.
 */
function isOpen({ reason }: ExprError): boolean {
  return ['undefined', 'unknown', 'fuel', 'lookup', 'omit'].includes(reason);
}

/** Filters that are slow, have a different result each time, or fail on purpose. */
const unlike = new Set(['password_hash', 'random', 'shuffle', 'mandatory', 'fail']);

const computing = new Set<Expr['kind']>([
  'const',
  'list',
  'tuple',
  'dict',
  'unary',
  'binary',
  'comparison',
  'concat',
  'item',
  'slice',
]);

/** Returns true if an expression is constant whenever its parts are. */
export function mayBeConstant(node: Expr): boolean {
  if (node.kind === 'test') return tests.get(node.name)?.asksController !== true;
  if (node.kind !== 'filter') return computing.has(node.kind);
  const name = node.name.slice(node.name.lastIndexOf('.') + 1);
  return node.input !== undefined && !unlike.has(name) && filters.get(node.name)?.asksController === false;
}
