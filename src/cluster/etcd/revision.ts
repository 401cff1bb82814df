// Clients of the API resume their watches from the last revision that they have seen. If a restore lowers etcd's revision, they
// wait for it to return, and miss every change until then.

/** More writes than a cluster makes between two snapshots, or during a restore. */
export const revisionBump = 1_000_000_000;

/** Leaves room for later writes below 2^53, above which JSON parsers round numbers. The clock reaches it in the year 2223. */
const highestRevision = 8e15;

/**
 * Returns the revision at which a restored etcd begins. `known` are the revisions that could be read, and `now` is in seconds.
 * The time in microseconds grows faster than any etcd writes, so it is above a revision that cannot be read, and above what a
 * million restores that add `revisionBump` each can have left.
 */
export function restoredRevision(known: readonly number[], now: number): number {
  const raised = known.map((revision) => revision + revisionBump);
  return Math.min(Math.max(Math.floor(now) * 1_000_000, ...raised), highestRevision);
}
