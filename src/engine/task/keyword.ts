import { err, ok, type Result } from '../../core/result.ts';
import { toJson, type Value } from '../../core/value.ts';
import { type Environment, type ExprError, OMIT } from '../../language/expr/api.ts';
import { isTruthy } from '../../language/expr/runtime/compare.ts';
import { evaluateTerm } from '../../language/vars/evaluate.ts';
import type { Term } from '../../language/vars/term.ts';
import { type Answers, settle } from '../controller/ask.ts';

export type Evaluated<T> = Result<T, ExprError>;

/** Most keywords of most tasks are absent, and each task has a dozen on each host. They share these results. */
const absent = {
  true: Promise.resolve(ok(true)),
  false: Promise.resolve(ok(false)),
  value: Promise.resolve(ok(undefined)),
};

/** Evaluates a boolean keyword. Returns `otherwise` if the keyword is absent. */
export function flag(
  term: Term | undefined,
  env: Environment,
  answers: Answers,
  otherwise: boolean,
): Promise<Evaluated<boolean>> {
  if (term === undefined) return otherwise ? absent.true : absent.false;
  return optional(term, env, answers).then((value) =>
    value.ok ? ok(value.value === undefined ? otherwise : isTruthy(lenient(value.value))) : value,
  );
}

/** Evaluates a keyword. Returns undefined if the keyword is absent or its value is `omit`. */
export function optional(
  term: Term | undefined,
  env: Environment,
  answers: Answers,
): Promise<Evaluated<Value | undefined>> {
  if (term === undefined) return absent.value;
  return settle(() => evaluateTerm(term, env), answers).then((outcome) =>
    outcome.kind === 'failed' ? err(outcome.error) : ok(outcome.value === OMIT ? undefined : outcome.value),
  );
}

/** Evaluates a keyword that is a number. A percentage counts as its number, as in `max_fail_percentage: 30%`. */
export function numeric(
  keyword: string,
  term: Term | undefined,
  env: Environment,
  answers: Answers,
): Promise<Evaluated<number | undefined>> {
  if (term === undefined) return absent.value;
  return optional(term, env, answers).then((value) => (value.ok ? numberOf(keyword, term, value.value) : value));
}

function numberOf(keyword: string, term: Term, value: Value | undefined): Evaluated<number | undefined> {
  // As in Ansible, a template that returns none sets nothing.
  if (value === undefined || value === null) return ok(undefined);
  const json = toJson(value);
  const number = typeof json === 'string' ? numberIn(json) : typeof json === 'object' ? Number.NaN : Number(json);
  if (!Number.isNaN(number)) return ok(number);
  const message = `Expected "${keyword}" to be a number, found ${JSON.stringify(json)}`;
  return err({ reason: 'type', message, at: term.at });
}

function numberIn(text: string): number {
  return Number(/^\s*([+-]?(?:\d+\.?\d*|\.\d+))\s*%?\s*$/.exec(text)?.[1] ?? Number.NaN);
}

/** Converts text such as "no" to false, since a template like `"{{ flag }}"` in a keyword may produce text. */
function lenient(value: Value): Value {
  return typeof value === 'string' && ['no', 'false', 'off', '0', ''].includes(value.toLowerCase()) ? false : value;
}
