import type { Json } from '../../core/value.ts';
import type { InterimState, JournalRecord, PendingHandler } from './record.ts';

/** The persistent record of a run. */
export interface Journal {
  /** Resolves when the records are on disk. Concurrent callers share one fsync. */
  readonly commit: (records: readonly JournalRecord[]) => Promise<void>;
  /**
   * Passes the records to the operating system before the next event is handled, such as a signal or the answer of a host.
   * They survive a crash of hlb, but may be lost in a power failure before the next commit.
   */
  readonly write: (records: readonly JournalRecord[]) => void;
  /** Returns the handlers that still have to run, according to the records so far. */
  readonly pending: () => readonly PendingHandler[];
  /** Returns the interim states that are not over, the latest first. */
  readonly interims: () => readonly InterimState[];
  readonly hasInterims: () => boolean;
  readonly close: () => Promise<void>;
  readonly key: JournalKey;
  /** Aborted with a `JournalError` when a commit has failed. The run then stops as after Ctrl-C, before that change. */
  readonly failed?: AbortSignal;
}

export class JournalError extends Error {}

/** Keeps secrets out of the journal, using a key in a file beside it. */
export interface JournalKey {
  /** Returns a digest that is the same in every run of this user. */
  readonly digest: (text: string) => string;
  readonly seal: (value: Json) => string;
  /** Decrypts a sealed value. Returns undefined if it was sealed with another key or is damaged. */
  readonly open: (sealed: string) => Json | undefined;
}

/** A journal that stores nothing, for runs that change nothing. */
export const noJournal: Journal = {
  commit: async () => undefined,
  write: () => undefined,
  pending: () => [],
  interims: () => [],
  hasInterims: () => false,
  close: async () => undefined,
  key: { digest: () => '', seal: () => '', open: () => undefined },
};

/** Returns the stand-in for a journal that cannot be opened. A run with it can read hosts, but change none. */
export function unwritableJournal(why: string): Journal {
  const failing = new AbortController();
  return { ...noJournal, failed: failing.signal, commit: async () => failing.abort(new JournalError(why)) };
}
