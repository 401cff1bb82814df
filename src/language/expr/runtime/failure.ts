import type { Location } from '../../../core/source.ts';
import { PythonError } from '../../python/error.ts';
import type { ExprError, Request } from '../api.ts';

/** Ends an evaluation. It is caught where the evaluation started and never reaches other layers. */
export class EvaluationError extends Error {
  readonly reason: ExprError['reason'];
  at: Location | undefined;
  readonly help: string | undefined;

  constructor(reason: ExprError['reason'], message: string, at?: Location, help?: string) {
    super(message);
    this.reason = reason;
    this.at = at;
    this.help = help;
  }
}

/**
 * Returns the failure that ended an evaluation, including errors of the Python functions. Returns `undefined` for a
 * bug.
 */
export function evaluationErrorOf(error: unknown): EvaluationError | undefined {
  if (error instanceof PythonError) return new EvaluationError(error.reason, error.message, undefined, error.help);
  return error instanceof EvaluationError ? error : undefined;
}

/**
 * Ends a statement that needs an answer from the controller. The following statements still run and can add their own
 * requests.
 */
export class NeedsAnswer extends Error {
  /** Requests that are not recorded yet. Empty if all are. */
  readonly requests: readonly Request[];

  constructor(requests: readonly Request[] = []) {
    super('An answer is needed');
    this.requests = requests;
  }
}

/** Requests a restart of the evaluation with copies of the variables, which can be changed in place. */
export class NeedsCopies extends Error {}

export function fail(reason: ExprError['reason'], message: string, help?: string): never {
  throw new EvaluationError(reason, message, undefined, help);
}
