import type { Failure } from '../../core/failure.ts';
import { ok, type Result } from '../../core/result.ts';
import type { HostLocks, Taken } from './locks.ts';
import type { Shell } from './shell.ts';

/**
 * Takes the locks of the control planes for the rest of the run, so that a cluster has one disruptive operation at a time.
 * A host that does not answer is skipped, since a recovery must work without it.
 *
 * No lock is taken before all are free: a run that only waits must not take the lock of a host that the other run is just
 * rebooting. The order is that of the names, so the first lock decides between two runs that begin together.
 */
export async function lockCluster(
  locks: HostLocks,
  controlPlanes: readonly { readonly name: string; readonly shell: Shell }[],
  operation: string,
): Promise<Result<Taken, Failure>> {
  const opened = await Promise.all(
    controlPlanes
      .toSorted((one, other) => (one.name < other.name ? -1 : 1))
      .map(async ({ name, shell }) => {
        const session = await shell.session();
        const lock = session.ok ? await shell.lock(session.value, operation) : undefined;
        return session.ok && lock !== undefined ? [{ name, session: session.value, lock }] : [];
      }),
  );
  const hosts = opened.flat();
  const free = await locks.awaitFree(new Map(hosts.map(({ name, session }) => [name, session])));
  if (!free.ok) return free;
  let hasWaited = free.value === 'waited';
  for (const { name, lock } of hosts) {
    const taken = await lock.take();
    if (!taken.ok && taken.error.reason === 'locked') return taken;
    hasWaited ||= taken.ok && taken.value === 'waited';
    locks.kept.add(name);
  }
  return ok(hasWaited ? 'waited' : 'at-once');
}
