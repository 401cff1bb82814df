import { unreachable } from '../../core/result.ts';
import type { Value } from '../../core/value.ts';
import type { Environment, Expression, Outcome, Template } from './api.ts';
import { printedText, resultOf } from './build/concat.ts';
import { type Frame, isEval, isProgram } from './build/frame.ts';
import { spendSteps, stepsOf, withBudget } from './runtime/budget.ts';
import { EvaluationError, evaluationErrorOf, NeedsAnswer, NeedsCopies } from './runtime/failure.ts';
import { finishResult } from './runtime/finish.ts';
import type { Val } from './runtime/value.ts';
import { begin } from './session.ts';

/**
 * Evaluates a template. With `native`, the result follows ansible-core 2.19: a single `{{ }}` keeps its type, empty
 * output is none, and everything else is a string. Without it, the result is always a string, as for a file.
 */
export function evaluateTemplate(
  template: Template,
  env: Environment,
  { native }: { readonly native: boolean },
): Outcome {
  const { body } = template;
  if (!isProgram(body)) throw new Error('The template was not made by compileTemplate');
  return attempt(template, env, (frame) => {
    const out: Val[] = [];
    body.run(frame, out);
    const value = resultOf(out, body);
    return native ? value : printedText(value);
  });
}

export function evaluateExpression(expression: Expression, env: Environment): Outcome {
  const { body } = expression;
  if (isProgram(body))
    return evaluateTemplate({ ...expression, kind: 'template', native: false }, env, { native: true });
  if (!isEval(body)) throw new Error('The expression was not made by compileExpression');
  return attempt(expression, env, body);
}

/**
 * Returns the value of an outcome, for implementations of `resolve` and `Deferred`. They run inside another evaluation
 * and can return values that are templates themselves. A failed or pending outcome ends the part of that evaluation
 * that reads the value.
 */
export function valueOf(outcome: Outcome): Value {
  switch (outcome.kind) {
    case 'value':
      return outcome.value;
    case 'needs':
      throw new NeedsAnswer(outcome.requests);
    case 'failed': {
      const { reason, message, at, help } = outcome.error;
      throw new EvaluationError(reason, message, at, help);
    }
    default:
      return unreachable(outcome);
  }
}

function attempt(whole: Template | Expression, env: Environment, run: (frame: Frame) => Val): Outcome {
  return withBudget(() => {
    try {
      spendSteps(stepsOf.evaluation);
      const outcome = attemptOnBudget(whole, env, run);
      if (outcome.kind === 'needs') spendSteps(stepsOf.waiting);
      else if (outcome.kind === 'failed' && outcome.error.reason !== 'fuel') spendSteps(stepsOf.failure);
      return outcome;
    } catch (error) {
      return failed(error, whole);
    }
  });
}

function attemptOnBudget(whole: Template | Expression, env: Environment, run: (frame: Frame) => Val): Outcome {
  for (let copies = false; ; copies = true) {
    const session = begin(env, copies);
    const waiting = (): Outcome | undefined => {
      const requests = session.requests();
      return requests.length > 0 ? { kind: 'needs', requests } : undefined;
    };
    try {
      const value = finishResult(run(session.frame));
      return waiting() ?? { kind: 'value', value };
    } catch (error) {
      if (error instanceof NeedsCopies && !copies) continue;
      if (error instanceof NeedsAnswer) session.note(error.requests);
      return waiting() ?? failed(error, whole);
    }
  }
}

function failed(error: unknown, { place, text }: Template | Expression): Outcome {
  const failure = evaluationErrorOf(error);
  if (failure !== undefined) {
    const { reason, message, at = place(0, text.length), help } = failure;
    return { kind: 'failed', error: { reason, message, at, ...(help !== undefined && { help }) } };
  }
  if (error instanceof RangeError) {
    const message = 'The template goes too deep or makes something too big';
    return { kind: 'failed', error: { reason: 'fuel', message, at: place(0, text.length) } };
  }
  throw error;
}
