import { err, ok, type Result } from '../../core/result.ts';

/**
 * An error that Python would raise (`value`: ValueError, `type`: TypeError), or a computation that exceeds its limit
 * (`fuel`).
 */
export class PythonError extends Error {
  readonly reason: 'value' | 'type' | 'fuel';
  /** Advice on how to fix the error. */
  readonly help: string | undefined;

  constructor(reason: PythonError['reason'], message: string, help?: string) {
    super(message);
    this.reason = reason;
    this.help = help;
  }
}

export function fail(reason: PythonError['reason'], message: string, help?: string): never {
  throw new PythonError(reason, message, help);
}

/**
 * Runs a computation and returns its result or the `PythonError` that ended it. Other errors are bugs and are thrown
 * again.
 */
export function attempt<T>(compute: () => T): Result<T, PythonError> {
  try {
    return ok(compute());
  } catch (error) {
    if (error instanceof PythonError) return err(error);
    throw error;
  }
}
