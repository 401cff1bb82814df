import type { Failure } from '../core/failure.ts';
import { unreachable } from '../core/result.ts';
import type { Location } from '../core/source.ts';
import type { DataObject } from '../core/value.ts';
import { lastLines } from '../core/last-lines.ts';
import type { ExprError } from '../language/expr/api.ts';
import type { Change, ChangeOutcome } from '../host/change.ts';
import { describeChange } from '../host/describe.ts';
import { exitMeaning } from '../host/exit-meaning.ts';

/** Returns the reason for skipping a task. The condition alone would read as if it were true. */
export const falseCondition = (condition: string): string => `condition was false: ${condition}`;

/** Ansible's reason for skipping a task with an empty loop. */
export const noItems = 'No items in the list';

/**
 * Meanings of the errno values (ENOENT, EACCES) that the system returns when it cannot start a program. These are not
 * exit codes of the program.
 */
const startMeanings = new Map([
  [2, 'no such program'],
  [13, 'no permission to run it'],
]);

/** Describes a failed change as a failure of the run. */
export function changeFailure(
  change: Change,
  outcome: Extract<ChangeOutcome, { status: 'failed' }>,
  at: Location,
): Failure {
  const what = describeChange(change);
  const meaning = outcome.reason === 'not-started' ? startMeanings.get(outcome.code) : exitMeaning(outcome.code);
  const common = {
    retry: 'permanent' as const,
    at,
    command: what,
    exitCode: outcome.code,
    ...(meaning === undefined ? {} : { exitMeaning: meaning }),
    stderr: lastLines(outcome.stderr === '' ? outcome.stdout : outcome.stderr) ?? '',
  };
  switch (outcome.reason) {
    case 'timeout':
      return { ...common, reason: 'timeout', message: `Timed out: ${what}` };
    case 'verify':
      return {
        ...common,
        reason: 'verify-failed',
        message: `Applied, but verification failed: ${what}`,
      };
    case 'validate':
      return { ...common, reason: 'command-failed', message: `failed to validate the new content: ${what}` };
    case 'not-started':
      return {
        ...common,
        reason: 'command-failed',
        message: `${outcome.code === 13 ? 'No permission to run the program' : 'There is no such program'}: ${what}`,
      };
    case 'no-directory':
      return { ...common, reason: 'command-failed', message: `The directory to run it in does not exist: ${what}` };
    case 'exit-code': {
      // The host's part of hlb could not run the command, or lost its result.
      const [, own] = /(?:^|\n)hlb: (.+)\s*$/.exec(outcome.stderr) ?? [];
      if (own !== undefined)
        return {
          ...common,
          reason: 'command-failed',
          message: `${own.charAt(0).toUpperCase()}${own.slice(1)} (${what})`,
        };
      return {
        ...common,
        reason: 'command-failed',
        message: `Exit code ${outcome.code}${meaning === undefined ? '' : ` (${meaning})`}: ${what}`,
      };
    }
    default:
      return unreachable(outcome.reason);
  }
}

export function templateFailure(error: ExprError): Failure {
  if (error.reason === 'unknown') {
    const help = 'That task ran in check mode, where it has no result; have it run with "check_mode: false"';
    return { reason: 'not-known', message: error.message, retry: 'permanent', at: error.at, help };
  }
  return {
    reason: 'template-failed',
    message: error.message,
    retry: 'permanent',
    at: error.at,
    ...(error.help === undefined ? {} : { help: error.help }),
  };
}

export function refused(message: string, at: Location, help?: string): Failure {
  return { reason: 'module-refused', message, retry: 'permanent', at, ...(help === undefined ? {} : { help }) };
}

/** Returns the value that `register` stores for a task that failed before its module returned a result. */
export function failedResult(failure: Failure): DataObject {
  return {
    changed: false,
    failed: true,
    msg: failure.message,
    ...(failure.exitCode === undefined ? {} : { rc: failure.exitCode }),
    ...(failure.stderr === undefined ? {} : { stderr: failure.stderr, stderr_lines: failure.stderr.split('\n') }),
  };
}
