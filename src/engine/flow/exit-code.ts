import type { Event } from '../../core/events.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import type { RunContext } from '../context.ts';
import { JournalError } from '../journal/journal.ts';

/** Determines the exit code of a run from its events and the final states of its hosts. */
export interface ExitCode {
  readonly note: (event: Event) => void;
  /** `no-hosts`: no play matched a host. `cannot-begin`: the settings or guards of a play are invalid. */
  readonly of: (run: Pick<RunContext, 'halted' | 'states'>, problem: 'no-hosts' | 'cannot-begin' | undefined) => number;
}

/**
 * With `pending`, due or unknown changes have a separate exit code. An aborted `signal` means that the run was
 * interrupted. An operation whose own checks fail before its first change is refused, as by the gate.
 */
export function createExitCode(options: {
  readonly signal: AbortSignal;
  readonly pending: boolean;
  readonly isOperation: boolean;
}): ExitCode {
  let refused = false;
  let pending = false;
  const sent = new Set<string>();
  let isUntouched = options.isOperation;
  return {
    note: (event) => {
      if (event.type === 'intent' && event.quiet !== true && isUntouched) sent.add(event.taskId);
      // A change that has failed may have been made in part.
      if (event.type === 'host-result' || event.type === 'item-result')
        isUntouched &&= event.outcome !== 'changed' && (event.failure === undefined || !sent.has(event.taskId));
      if (event.type === 'host-result' && event.partial === true) isUntouched = false;
      if (event.type === 'guard-verdict') refused ||= event.verdict === 'refuse';
      else if (event.type === 'host-result') pending ||= event.outcome === 'changed' || event.outcome === 'unknown';
    },
    of: ({ halted, states }, problem) => {
      if (options.signal.reason instanceof JournalError) {
        const hasChanged = [...states.values()].some(
          ({ counts, partialChanges }) => counts.changed + partialChanges > 0,
        );
        return hasChanged ? exitCodes.failed : exitCodes.refused;
      }
      if (options.signal.aborted) return exitCodes.interrupted;
      if (problem === 'no-hosts') return exitCodes.badInput;
      const ends = new Set(
        [...states.values()].map(({ stopped }) => {
          const reason = stopped?.kind === 'failed' ? stopped.failure.reason : undefined;
          return reason === 'locked' || reason === 'aborted' ? reason : stopped?.kind;
        }),
      );
      if (isUntouched && problem === undefined && ends.has('failed')) return exitCodes.refused;
      // A failed host takes priority over an unreachable one, since it may have been changed.
      if (problem === 'cannot-begin' || ends.has('failed')) return exitCodes.failed;
      if (ends.has('unreachable')) return exitCodes.unreachable;
      // These hosts stopped because of others, whose failure may have been rescued.
      if (ends.has('aborted')) return exitCodes.failed;
      if (halted === 'refused' || ends.has('locked')) return exitCodes.refused;
      // A stopped rollout is not a success, even if its failure was rescued or it could not begin.
      if (halted === 'failed') return exitCodes.failed;
      if (refused) return exitCodes.refused;
      return halted === 'paused' || (options.pending && pending) ? exitCodes.pending : exitCodes.ok;
    },
  };
}
