import { z } from 'zod';
import { jsonOf } from '../../core/json-of.ts';

const lines = z.array(z.string()).readonly();
/** Milliseconds since the epoch, within the range of a `Date`. */
const time = z.number().min(0).max(8.64e15);

/** What people want to know about a run later. It has no secrets, and a bounded size. */
const HistoryEntry = z.object({
  version: z.literal(1),
  /** It becomes the name of a file. */
  runId: z.string().regex(/^\d{8}T\d{6}-[\da-f]{6}$/),
  at: time,
  /** When the entry was written. */
  lastAt: time,
  by: z.object({ user: z.string(), host: z.string() }),
  /** The person behind `by.user`, according to sudo or a CI service. */
  actor: z.string().optional(),
  command: z.string(),
  cluster: z.string().optional(),
  git: z.object({ commit: z.string(), branch: z.string().optional(), isDirty: z.boolean() }).optional(),
  allowances: lines,
  plan: lines,
  changed: z.object({ count: z.number(), hosts: z.number() }),
  /** A line for each task that has changed hosts, and indented lines for its changes. */
  changes: lines,
  errors: lines,
  /** Without an exit code: the last changes that were sent to a host. */
  began: lines,
  /** Set when the run is about to power the control planes off, which therefore never learn its exit code. */
  powersOff: z.literal(true).optional(),
  /** Absent until the run has ended. */
  exitCode: z.number().optional(),
});
export type HistoryEntry = Readonly<z.infer<typeof HistoryEntry>>;

/** Returns undefined if the text is damaged. */
export const entryIn = (json: string): HistoryEntry | undefined => HistoryEntry.safeParse(jsonOf(json)).data;

/** Returns the newest version of each entry, the latest run first. */
export function newestOf(entries: readonly HistoryEntry[]): readonly HistoryEntry[] {
  const hasEnded = ({ exitCode }: HistoryEntry): number => Number(exitCode !== undefined);
  const sorted = entries.toSorted((one, other) => hasEnded(one) - hasEnded(other) || one.lastAt - other.lastAt);
  const newest = new Map(sorted.map((one) => [one.runId, one]));
  return [...newest.values()].sort((one, other) => (one.runId < other.runId ? 1 : -1));
}
