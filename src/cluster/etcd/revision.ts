// Clients of the API resume their watches from the last revision that they have seen. If a restore lowers etcd's revision, they
// wait for it to return, and miss every change until then.

/** More writes than a cluster makes between two snapshots. It is added to a snapshot's revision if the clock is of no use. */
export const revisionBump = 1_000_000_000;

/**
 * More writes than a cluster makes during a restore. The clock gains that much in ten seconds, so no restore takes the revision
 * ahead of the clock, where the next one would lose it if no member is readable.
 */
export const revisionMargin = 10_000_000;

/** Leaves room for later writes below 2^53, above which JSON parsers round numbers. The clock reaches it in the year 2223. */
const highestRevision = 8e15;

/**
 * Returns the revision at which a restored etcd begins. `known` are the revisions that could be read, and `now` is in seconds.
 * The time in microseconds grows faster than any etcd writes, so it is above a revision that cannot be read, and above what a
 * million restores that add `revisionBump` each can have left.
 *
 * `replacedAt` has, for each host, the times at which earlier restores have replaced its data. If the clock is behind the last of
 * them, each counts as one `revisionBump` after that time, since the restores of a wrong clock do not advance it.
 */
export function restoredRevision(
  known: readonly number[],
  now: number,
  replacedAt: readonly (readonly number[])[] = [],
): number {
  const raised = known.map((revision) => revision + revisionMargin);
  const last = Math.max(0, ...replacedAt.flat());
  const bumps = now > last ? 0 : Math.max(0, ...replacedAt.map(({ length }) => length));
  const byTime = Math.floor(Math.max(now, last)) * 1_000_000 + bumps * revisionBump;
  return Math.min(Math.max(byTime, ...raised), highestRevision);
}
