import type { Clock } from '../../core/clock.ts';
import type { Failure } from '../../core/failure.ts';
import type { Result } from '../../core/result.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Change, ChangeOutcome } from '../../host/change.ts';
import type { Known } from '../../host/facts.ts';
import type { Keeping } from '../../host/keep.ts';
import type { Mark } from '../../host/handler-marks.ts';
import type { Become, Connection, Session } from '../../host/session.ts';
import type { HandlerMarks } from '../handler-marks.ts';
import type { HostLock } from './locks.ts';
import type { AssumedChange } from '../task/assumptions.ts';
import type { Call } from '../task/call.ts';

/** A change that is about to be made, and the call that requested it. */
export interface Intention {
  readonly call: Call;
  readonly summary: string;
  readonly quiet: boolean;
}

/** A change that was made, with the data to undo it; `keeping` is undefined if it cannot be undone. */
export interface Kept {
  readonly change: Change;
  readonly keeping: Keeping | undefined;
  readonly shell: Shell;
  /** The outcome of the change; undefined if it is unknown because the connection was lost. */
  readonly outcome?: ChangeOutcome['status'];
}

/**
 * Writes an intent. `keywords` give a later task the same connection and user. Resolves to the handlers that the changes
 * may notify.
 */
export type Intend = (changes: readonly Intention[], keywords: JsonObject) => Promise<readonly Mark[]>;

/** Takes back the intent of calls that the host has not begun, so that a resumed run does not count them as interrupted. */
export type Withdraw = (calls: readonly Call[]) => void;

/** The connection of one user to one host, shared by the calls of a group. Opened at the first use. */
export interface Shell {
  readonly clock: Clock;
  /** When aborted, the shell ends waits and observations, and starts no more changes. */
  readonly signal: AbortSignal;
  /** When aborted, the shell also stops running changes. */
  readonly halt: AbortSignal;
  /** The limit for the output of one observation, in MiB. Default: 256. */
  readonly answerLimit?: number;
  readonly timeoutFactor: number;
  readonly runId: string;
  /** Returns an id that is unique in the run; names a detached command. */
  readonly nextId: () => string;
  /** Waits for a round of the event loop of its own, so that answers and finished writes are handled in between. */
  readonly takeTurn: () => Promise<void>;
  readonly check: boolean;
  /** Check mode: the changes that earlier groups would have made. Later groups add to it. */
  readonly assumed: AssumedChange[];
  /**
   * The answers of the host, by `keyOf`, which later calls reuse. Set only if no changes are made between the calls.
   */
  readonly answers?: Map<string, Known>;
  /** The changes made so far, if the batch may have to be undone. Later groups add to it. */
  readonly kept?: Kept[];
  readonly session: () => Promise<Result<Session, Failure>>;
  readonly connection: () => Promise<Result<Connection, Failure>>;
  /** Returns the user that the session works as; undefined if it is the user of the connection. */
  readonly become: () => Promise<Become | undefined>;
  /** Returns the lock that changes need; undefined in check mode, and on the controller itself. */
  readonly lock: (session: Session, task: string) => Promise<HostLock | undefined>;
  /** Prints a line about the host while a task is still running. */
  readonly warn: (message: string) => void;
  /** Reports what a change has been waiting for, and for how many seconds it has run. */
  readonly waits: (message: string, seconds: number) => void;
  /** Closes the connection, so that the next use opens a new one. */
  readonly drop: () => Promise<void>;
  /**
   * Writes the intent to the journal and emits it. Resolves when it is on disk, to the handlers that the changes may
   * notify.
   */
  readonly intend: (changes: readonly Intention[]) => Promise<readonly Mark[]>;
  /** Absent if the shell makes no changes. */
  readonly withdraw?: Withdraw;
  /** The handlers that are marked on the host as notified. Absent on the controller itself and on a delegate. */
  readonly marks?: HandlerMarks;
}
