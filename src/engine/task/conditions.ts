import { err, ok, type Result } from '../../core/result.ts';
import type { Environment, ExprError, Expression } from '../../language/expr/api.ts';
import { notBoolean } from '../../modules/contract/condition.ts';
import { evaluateFormula } from '../../language/vars/evaluate.ts';
import { type Answers, settle } from '../controller/ask.ts';

export type Verdict =
  | { readonly kind: 'true' }
  | { readonly kind: 'false'; readonly text: string }
  | { readonly kind: 'failed'; readonly error: ExprError };

/**
 * Evaluates conditions, which must all be true. Returns the first false one, even after a condition that is unknown in
 * check mode.
 */
export async function holds(conditions: readonly Expression[], env: Environment, answers: Answers): Promise<Verdict> {
  let unknown: ExprError | undefined;
  for (const condition of conditions) {
    const verdict = await decide(condition, env, answers);
    if (!verdict.ok) {
      unknown ??= verdict.error;
      if (unknown.reason !== 'unknown') return { kind: 'failed', error: unknown };
      continue;
    }
    if (!verdict.value) return { kind: 'false', text: condition.text };
  }
  return unknown === undefined ? { kind: 'true' } : { kind: 'failed', error: unknown };
}

/** Evaluates a condition, which must be a boolean. */
export async function decide(
  condition: Expression,
  env: Environment,
  answers: Answers,
): Promise<Result<boolean, ExprError>> {
  const outcome = await settle(() => evaluateFormula(condition, env), answers);
  if (outcome.kind === 'failed') return err(outcome.error);
  const { value } = outcome;
  if (typeof value === 'boolean') return ok(value);
  const at = condition.place(0, condition.text.length);
  return err({ reason: 'type', ...notBoolean(condition.text, value), at });
}
