import type { Value } from '../../core/value.ts';
import type { Environment, Expression, Outcome, Request, Template } from '../expr/api.ts';
import { evaluateExpression, evaluateTemplate } from '../expr/evaluate.ts';
import { withBudget } from '../expr/runtime/budget.ts';
import { constantOf } from './constant.ts';
import { shared } from './shared.ts';
import type { Term } from './term.ts';

/** Evaluates a template or expression inside a term. */
export type Evaluate = (formula: Template | Expression) => Outcome;

/**
 * Evaluates a whole term. `OMIT` stays in the result and is recognized by identity, so the caller can drop the entries
 * that have it. Pending questions of all parts are returned together; the first failure ends the evaluation.
 */
export function evaluateTerm(term: Term, env: Environment): Outcome {
  return withBudget(() => evaluateParts(term, (formula) => evaluateFormula(formula, env)));
}

/** Evaluates a template or expression. A template that is a single `{{ }}` keeps the type of its value. */
export const evaluateFormula = shared((formula: Template | Expression, env) =>
  formula.kind === 'template' ? evaluateTemplate(formula, env, { native: true }) : evaluateExpression(formula, env),
);

/** Evaluates a term like `evaluateTerm`, but with the given function for its templates and expressions. */
export function evaluateParts(term: Term, evaluate: Evaluate): Outcome {
  if (term.kind === 'template') return evaluate(term.template);
  if (term.kind === 'expression') return evaluate(term.expression);
  if (term.kind === 'constant') return { kind: 'value', value: term.value };
  if (term.kind === 'unknown')
    return { kind: 'failed', error: { reason: 'unknown', message: term.because, at: term.at } };
  const known = constantOf(term);
  if (known !== undefined) return { kind: 'value', value: known };
  const values: Value[] = [];
  const requests: Request[] = [];
  for (const part of partsOf(term)) {
    const outcome = evaluateParts(part, evaluate);
    if (outcome.kind === 'failed') return outcome;
    if (outcome.kind === 'needs') requests.push(...outcome.requests);
    else values.push(outcome.value);
  }
  if (requests.length > 0) return { kind: 'needs', requests };
  return { kind: 'value', value: term.kind === 'list' ? values : mappingOf(values) };
}

function partsOf(term: Extract<Term, { kind: 'list' | 'mapping' }>): readonly Term[] {
  return term.kind === 'list' ? term.items : term.entries.flatMap((entry) => [entry.key, entry.value]);
}

/** Builds a mapping from alternating keys and values. */
function mappingOf(values: readonly Value[]): Value {
  const mapping = new Map<Value, Value>();
  for (let index = 0; index + 1 < values.length; index += 2)
    mapping.set(values[index] ?? null, values[index + 1] ?? null);
  return mapping;
}
