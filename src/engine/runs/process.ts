import { readFileSync } from 'node:fs';
import { hostname, userInfo } from 'node:os';
import { tried } from '../../core/result.ts';
import type { RunRecord } from '../journal/record.ts';

/** Identifies this process and its user for the journal. */
export function thisProcess(): RunRecord['by'] {
  return { user: userName(), host: hostname(), pid: process.pid, started: startOf(process.pid) ?? '' };
}

/** Returns the name that other operators see, such as `ann@laptop`. */
export function ownName(): string {
  return `${userName()}@${hostname()}`;
}

/** Returns whether the process of a run is alive; undefined if it ran on another machine. */
export function isAlive({ host, pid, started }: RunRecord['by']): boolean | undefined {
  if (host !== hostname()) return undefined;
  try {
    process.kill(pid, 0);
  } catch (error) {
    // EPERM: the process is alive and belongs to another user.
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
  return (startOf(pid) ?? '') === started;
}

/**
 * Returns the start time of a process in ticks since boot, and the id of the boot. Distinguishes the process from a
 * later one with the same id.
 */
function startOf(pid: number): string | undefined {
  return tried(() => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /s, '')
      .split(' ');
    return `${fields[19]} ${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()}`;
  });
}

/** Returns the user name, or the numeric id if it has no name, as is possible in a container. */
export function userName(): string {
  return tried(() => userInfo().username) ?? String(process.getuid?.() ?? 'unknown');
}
