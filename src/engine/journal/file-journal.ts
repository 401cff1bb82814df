import { closeSync, fdatasync, openSync, writeFileSync } from 'node:fs';
import { nextTick } from 'node:process';
import { promisify } from 'node:util';
import { messageOf } from '../../core/result.ts';
import { type Journal, JournalError, type JournalKey } from './journal.ts';
import { createInterims } from './interims.ts';
import { toLine } from './lines.ts';
import { createPendingHandlers } from './pending.ts';
import type { JournalRecord } from './record.ts';

const sync = promisify(fdatasync);

export interface FileJournalOptions {
  readonly key: JournalKey;
  /** Removes secrets from a text. */
  readonly redact: (text: string) => string;
  readonly onProblem: (message: string) => void;
}

/**
 * Opens a journal file with one record per line, readable only by its owner. If writing fails, for example on a full
 * disk, calls `onProblem` once, and the next commit aborts `failed`. It still tracks the interim states, to end them.
 */
export function openFileJournal(path: string, { key, redact, onProblem }: FileJournalOptions): Journal {
  const file = openSync(path, 'a', 0o600);
  const pending = createPendingHandlers();
  const interims = createInterims();
  /** Lines that are not written yet: a task has several records, and a system call for each would cost more. */
  let waiting = '';
  const failing = new AbortController();
  let problem: JournalError | undefined;
  let running: Promise<void> = Promise.resolve();
  let next: Promise<void> | undefined;
  const attempt = <T>(work: () => T): T | undefined => {
    if (problem !== undefined) return undefined;
    try {
      return work();
    } catch (error) {
      fail(error);
      return undefined;
    }
  };
  const fail = (error: unknown): void => {
    if (problem === undefined) onProblem(messageOf(error));
    problem ??= new JournalError(messageOf(error));
  };
  const flush = (): void => {
    const lines = Buffer.from(waiting);
    waiting = '';
    // Unlike writeSync, this continues an incomplete write, for example on a nearly full disk.
    attempt(() => writeFileSync(file, lines));
  };
  const write: Journal['write'] = (records) => {
    if (waiting === '') nextTick(flush);
    for (const record of records) {
      pending.follow(record);
      interims.follow(record);
      waiting += toLine(withoutSecrets(record, redact));
    }
  };
  return {
    key,
    failed: failing.signal,
    pending: pending.list,
    interims: interims.list,
    hasInterims: interims.exist,
    write,
    commit: (records) => {
      write(records);
      flush();
      // A sync that is already running may have begun before these records were written. They share the next one.
      next ??= running.then(async () => {
        next = undefined;
        if (problem === undefined) running = sync(file).catch(fail);
        await running;
        if (problem !== undefined) failing.abort(problem);
      });
      return next;
    },
    close: async () => {
      flush();
      await next;
      await running;
      closeSync(file);
    },
  };
}

/** Redacts the changes of an intent. No other field contains values of variables. */
function withoutSecrets(record: JournalRecord, redact: (text: string) => string): JournalRecord {
  return record.kind === 'intent' ? { ...record, changes: record.changes.map(redact) } : record;
}
