import { limits } from '../../core/limits.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import { entryIn, type HistoryEntry, newestOf } from '../../engine/runs/history-entry.ts';
import {
  keepNewest,
  linesOf,
  listEntries,
  readEntries,
  removeEntry,
  type StoredState,
  statesIn,
  storeEntry,
} from '../../host/history.ts';
import type { Step } from '../../host/session.ts';

/** The history on one control plane. It uses a session of its own, so that no task waits for it. */
export interface HostHistory {
  readonly name: string;
  readonly shell: Pick<Shell, 'connection' | 'become'>;
  readonly signal: AbortSignal;
}

type States = ReadonlyMap<string, StoredState>;

/** Returns the lines that each step has printed. */
async function send(
  { shell, signal }: HostHistory,
  steps: readonly Step[],
): Promise<Result<readonly (readonly string[])[], string>> {
  if (signal.aborted) return err('it did not answer in time');
  const connection = await shell.connection();
  const session = connection.ok ? await connection.value.session(await shell.become(), 'history') : connection;
  const results = session.ok ? await session.value.run(steps, { signal }) : session;
  if (!results.ok) return err(results.error.message);
  const printed = results.value.map(linesOf);
  return printed.every((lines) => lines !== undefined) ? ok(printed) : err('it cannot use /var/lib/hlb/history');
}

const store = (entry: HistoryEntry, ifOpen: StoredState): Step =>
  storeEntry({
    runId: entry.runId,
    state: entry.exitCode === undefined ? ifOpen : 'ended',
    json: JSON.stringify(entry),
  });

/** Stores the entry of this run. Returns what the host has now. */
export async function writeEntry(host: HostHistory, entry: HistoryEntry): Promise<Result<States, string>> {
  // Until its end, a run may turn out to change nothing, and must not push another one out.
  const last = entry.exitCode === undefined ? [] : [keepNewest(limits.keptRuns), listEntries];
  const sent = await send(host, [store(entry, 'connected'), keepNewest(limits.keptRuns + 1), ...last]);
  return sent.ok ? ok(statesIn(sent.value.at(-1) ?? [])) : sent;
}

export const withdrawEntry = (host: HostHistory, runId: string): Promise<unknown> => send(host, [removeEntry(runId)]);

export interface StoredHistory {
  readonly entries: readonly HistoryEntry[];
  readonly states: States;
}

export async function readHistory(host: HostHistory): Promise<Result<StoredHistory, string>> {
  const sent = await send(host, [listEntries, readEntries]);
  if (!sent.ok) return sent;
  const [listed = [], lines = []] = sent.value;
  return ok({ states: statesIn(listed), entries: lines.flatMap((line) => entryIn(line) ?? []) });
}

/**
 * Gives each control plane the entries that it lacks, so that the history outlasts the replacement of all of them.
 * `local` returns the entry on this controller, which knows the end of a run that could not report it.
 */
export async function fillGaps(
  hosts: ReadonlyMap<HostHistory, States>,
  local: (runId: string) => HistoryEntry | undefined,
): Promise<void> {
  const all = [...hosts.values()];
  const ids = [...new Set(all.flatMap((states) => [...states.keys()]))].sort().slice(-limits.keptRuns);
  const hasEnded = (id: string): boolean =>
    all.some((states) => states.get(id) === 'ended') || local(id)?.exitCode !== undefined;
  const gapsOf = (states: States): readonly string[] =>
    ids.filter((id) => !states.has(id) || (states.get(id) === 'open' && hasEnded(id)));
  const gaps = [...hosts].map(([host, states]) => ({ host, ids: gapsOf(states) })).filter((one) => one.ids.length > 0);
  if (gaps.length === 0) return;
  const read = await Promise.all([...hosts.keys()].map(readHistory));
  const known = newestOf([
    ...read.flatMap((one) => (one.ok ? one.value.entries : [])),
    ...ids.flatMap((id) => local(id) ?? []),
  ]);
  await Promise.all(
    gaps.map((gap) => {
      const copies = known.filter(({ runId }) => gap.ids.includes(runId)).map((entry) => store(entry, 'open'));
      return send(gap.host, [...copies, keepNewest(limits.keptRuns)]);
    }),
  );
}
