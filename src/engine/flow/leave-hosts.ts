import type { Entry, Play, Task } from '../../project/playbook/tree.ts';
import type { PlayContext, RunContext } from '../context.ts';
import { awaitsHandlers, type HostState } from '../host-state.ts';
import { isInlined } from '../task/fuse.ts';
import { clearMarks } from './clear-marks.ts';

export function isLastPlay(play: Play, { options }: RunContext): boolean {
  return options.playbooks.at(-1)?.plays.at(-1) === play;
}

/**
 * Returns whether only handlers can follow a group of tasks on a host, and no other host works there meanwhile. With
 * other strategies than `linear`, other hosts may be at earlier tasks, which they may delegate.
 */
export function isLastGroup(tasks: readonly Task[], { play, run, settings }: PlayContext): boolean {
  if (!isLastPlay(play, run) || play.rolling !== undefined || settings.strategy !== 'linear') return false;
  const last = play.sections.findLast(({ entries }) => entries.length > 0);
  return (
    tasks.at(-1) === lastTaskOf(last?.entries ?? []) && tasks.every(({ keywords }) => keywords.delegateTo === undefined)
  );
}

/** Returns the last task; undefined if it may be followed by others, or is not known before the run. */
function lastTaskOf(entries: readonly Entry[]): Task | undefined {
  const last = entries.at(-1);
  if (last?.kind === 'block') return isInlined(last) ? lastTaskOf(last.entries) : undefined;
  return last?.kind === 'task' ? last : undefined;
}

/**
 * Closes the connections of hosts whose last task is done, and gives up their locks, so that a run on thousands of hosts
 * does not hold them all. If something needs such a host after all, the pool connects again and the lock is taken again.
 */
export async function leaveHosts(hosts: readonly HostState[], run: RunContext): Promise<void> {
  const { options, pool, locks } = run;
  // Up to `forks` connections stay open, so a run on few hosts keeps all of them, and the one to their jump host.
  const tooMany = pool.size() - options.forks;
  // After an interrupt, the run needs the locks until it has ended its interim states.
  if (tooMany <= 0 || options.signal.aborted) return;
  const unfinished = new Set([...options.journal.interims().map(({ host }) => host), ...(locks?.kept ?? [])]);
  const some = hosts.filter((host) => !awaitsHandlers(host) && !unfinished.has(host.name)).slice(0, tooMany);
  await clearMarks(run, some);
  await Promise.all(
    some.map(({ name }) => {
      locks?.leave(name);
      return pool.leave(name);
    }),
  );
}
