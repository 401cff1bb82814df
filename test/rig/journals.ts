import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLines } from '../../src/engine/journal/lines.ts';
import type { JournalRecord } from '../../src/engine/journal/record.ts';

/** The records of one run, or of several runs in their order. */
export type Records = readonly JournalRecord[];

/** Reads the journal in the folder of a run. */
export function journalIn(folder: string): Records {
  const path = join(folder, 'journal.ndjson');
  const read = readLines(readFileSync(path, 'utf8'));
  if (!read.ok) throw new Error(`${path}:${read.error.line}: ${read.error.message}`);
  return read.value;
}

export const batchesOf = (records: Records): readonly (readonly string[])[] =>
  records.flatMap((one) => (one.kind === 'batch' ? [one.hosts] : []));

/** The changes that one task has sent for a host. */
export interface Sent {
  readonly host: string;
  readonly changes: readonly string[];
  /** Whether the host was in the current batch. The rest is preparation, or work for the whole cluster. */
  readonly isOfVisit: boolean;
  /** The index of the record that shows the changes to be over; infinite if there is none. */
  readonly endsAt: number;
}

export function sentIn(records: Records): readonly Sent[] {
  return records.flatMap((record, at) => {
    if (record.kind !== 'intent') return [];
    const { host, changes, tasks } = record;
    const last = tasks.at(-1);
    // A killed run has no result for its last change, which the next run waits for.
    const isEnd = (one: JournalRecord): boolean =>
      one.kind === 'result'
        ? one.host === host && one.task.id === last?.id && one.task.item === last.item
        : ['batch', 'end', 'run'].includes(one.kind);
    const end = records.findIndex((one, index) => index > at && isEnd(one));
    const batch = records.findLast((one, index) => index < at && ['batch', 'run'].includes(one.kind));
    const isOfVisit = batch?.kind === 'batch' && batch.hosts.includes(host);
    return { host, changes, isOfVisit, endsAt: end < 0 ? Number.POSITIVE_INFINITY : end };
  });
}

/** After a kill, the next run first ends the interim states of the batch, such as a cordon, on whichever host can do that. */
function interruptedVisits(records: Records): readonly { readonly host: string; readonly endsAt: number }[] {
  return records.flatMap((record, at) => {
    if (record.kind !== 'run' || at === 0 || records[at - 1]?.kind === 'end') return [];
    const next = records.findIndex((one, index) => index > at && ['interim', 'end'].includes(one.kind));
    const endsAt = records.findLastIndex((one, index) => index < next && one.kind === 'over');
    return (batchesOf(records.slice(0, at)).at(-1) ?? []).map((host) => ({ host, endsAt }));
  });
}

/** Returns the hosts whose visit was not over when the journal had this many records. */
export function hostsWithStepsLeft(records: Records, written: number): readonly string[] {
  const left = [...sentIn(records).filter(({ isOfVisit }) => isOfVisit), ...interruptedVisits(records)].filter(
    ({ endsAt }) => endsAt >= written,
  );
  return [...new Set(left.map(({ host }) => host))].sort();
}
