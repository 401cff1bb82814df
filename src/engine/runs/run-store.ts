import {
  closeSync,
  existsSync,
  fstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  renameSync,
  rmdirSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { readLines, readRecord } from '../journal/lines.ts';
import { type Progress, progressOf } from '../journal/progress.ts';
import type { EndRecord, RunRecord } from '../journal/record.ts';
import { err, messageOf, ok, type Result, tried } from '../../core/result.ts';
import type { System } from '../../system/system.ts';
import { entryIn, type HistoryEntry } from './history-entry.ts';

/** The first and the last record of a run. */
export interface RunSummary {
  readonly run: RunRecord;
  /** Absent if the run was interrupted or has not finished. */
  readonly end: EndRecord | undefined;
}

/** The journals of a user's runs, each in its own folder. */
export interface RunStore {
  /** Creates the folder of a run and returns the path of its journal. Throws errors of the file system. */
  readonly add: (runId: string) => string;
  /** Returns the path of the event log of a run. A run that could not write it has none. */
  readonly eventsOf: (runId: string) => string;
  /** Ignores errors of the file system: the journal in the same folder warns about the disk. */
  readonly saveEntry: (entry: HistoryEntry) => void;
  readonly entry: (runId: string) => HistoryEntry | undefined;
  /** Returns the run ids, latest first. */
  readonly list: () => readonly string[];
  /** Returns undefined if the journal cannot be read. */
  readonly summary: (runId: string) => RunSummary | undefined;
  /** Reads a journal. The error contains the damaged line or the error of the file system. */
  readonly read: (runId: string) => Result<Progress, string>;
  /** Throws an error of the file system if the journal remains. */
  readonly remove: (runId: string) => void;
}

/**
 * Returns the folder for the user's persistent state: `$XDG_STATE_HOME/hlb`, or `~/.local/state/hlb`. Returns undefined
 * if the user has no home directory. See https://specifications.freedesktop.org/basedir-spec/latest/
 */
export function stateDirectory({ env, home }: Pick<System, 'env' | 'home'>): string | undefined {
  const given = env['XDG_STATE_HOME'] ?? '';
  if (isAbsolute(given)) return join(given, 'hlb');
  // On Debian, system users have the home directory "/nonexistent", which must not be created.
  return existsSync(home) ? join(home, '.local', 'state', 'hlb') : undefined;
}

export function createRunStore(directory: string): RunStore {
  const runs = join(directory, 'runs');
  const journalOf = (runId: string): string => join(runs, runId, 'journal.ndjson');
  const eventsOf = (runId: string): string => join(runs, runId, 'events.ndjson.gz');
  const entryOf = (runId: string): string => join(runs, runId, 'entry.json');
  const draftOf = (runId: string): string => `${entryOf(runId)}.new`;
  return {
    add: (runId) => {
      mkdirSync(join(runs, runId), { recursive: true, mode: 0o700 });
      return journalOf(runId);
    },
    eventsOf,
    saveEntry: (entry) =>
      tried(() => {
        writeFileSync(draftOf(entry.runId), JSON.stringify(entry), { mode: 0o600 });
        renameSync(draftOf(entry.runId), entryOf(entry.runId));
      }),
    entry: (runId) => entryIn(tried(() => readFileSync(entryOf(runId), 'utf8')) ?? ''),
    list: () => {
      const entries = tried(() => readdirSync(runs, { withFileTypes: true })) ?? [];
      const ids = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
      return ids.sort().reverse();
    },
    summary: (runId) => {
      const [run, end] = tried(() => endsOf(journalOf(runId)).map((line) => readRecord(line))) ?? [];
      return run?.kind === 'run' ? { run, end: end?.kind === 'end' ? end : undefined } : undefined;
    },
    read: (runId) => {
      const path = journalOf(runId);
      let text: string;
      try {
        text = readFileSync(path, 'utf8');
      } catch (error) {
        return err(messageOf(error));
      }
      const read = readLines(text);
      if (!read.ok) return err(`${path}:${read.error.line}: ${read.error.message}`);
      const progress = progressOf(read.value);
      return progress === undefined ? err(`${path}: Expected a journal that begins with its run`) : ok(progress);
    },
    remove: (runId) => {
      try {
        // The journal goes last: without it, a folder that was half removed would not count as a run any more.
        for (const path of [eventsOf(runId), entryOf(runId), draftOf(runId), journalOf(runId)])
          if (existsSync(path)) unlinkSync(path);
        // Nearly every run removes an old one, and `rmSync` would first have to load its code.
        rmdirSync(join(runs, runId));
      } catch (error) {
        // Another run may be removing it too, or the user has put a file into the folder.
        if (existsSync(journalOf(runId))) throw error;
      }
    },
  };
}

const chunkBytes = 65_536;

/** Returns the first and last line of a file without reading the complete file. */
function endsOf(path: string): readonly [string, string] {
  const file = openSync(path, 'r');
  try {
    const readAt = (from: number, bytes: number): Buffer => {
      const buffer = Buffer.alloc(bytes);
      return buffer.subarray(0, readSync(file, buffer, 0, bytes, from));
    };
    const { size } = fstatSync(file);
    const lineFrom = (bytes: number): string => {
      const [line = '', ...rest] = readAt(0, bytes).toString('utf8').split('\n');
      return rest.length > 0 || bytes >= size ? line : lineFrom(bytes * 8);
    };
    const lineBefore = (bytes: number): string => {
      const lines = readAt(Math.max(0, size - bytes), bytes)
        .toString('utf8')
        .split('\n');
      return lines.length > 2 || bytes >= size ? (lines.at(-2) ?? '') : lineBefore(bytes * 8);
    };
    return [lineFrom(chunkBytes), lineBefore(chunkBytes)];
  } finally {
    closeSync(file);
  }
}
