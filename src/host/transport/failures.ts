import type { Failure, FailureReason } from '../../core/failure.ts';
import { err } from '../../core/result.ts';

interface Rest {
  readonly retry?: Failure['retry'];
  readonly help?: string;
  readonly stderr?: string;
  readonly exitCode?: number;
}

/**
 * `again` is set if another attempt may succeed: the host closed the connection before the login, as sshd does above
 * MaxStartups, or it may have a known key of another type.
 */
export type SshConnectFailure = Failure & { readonly again?: true };

/** Returns a failure. By default it is permanent. */
export function fail(
  reason: FailureReason,
  message: string,
  rest: Rest = {},
): { readonly ok: false; readonly error: Failure } {
  return err({ retry: 'permanent', ...rest, reason, message });
}

/** Returns the failure of a run that was stopped. */
export function aborted(host: string): { readonly ok: false; readonly error: Failure } {
  return fail('aborted', `Stopped on request on "${host}"`);
}

/** Returns the `code` of a system error, such as ECONNREFUSED. */
export function codeOf(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null || !('code' in error)) return undefined;
  return typeof error.code === 'string' ? error.code : undefined;
}

/**
 * Reports whether a signal is aborted. The function is needed because TypeScript assumes that `signal.aborted` does not
 * change after its first check.
 */
export function isAborted(signal: AbortSignal | undefined): boolean {
  return signal?.aborted === true;
}
