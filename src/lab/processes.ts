import { readFileSync } from 'node:fs';
import { tried } from '../core/result.ts';

/** A process, identified by number and start time, because numbers are reused. */
export interface ProcessId {
  readonly pid: number;
  /** The start time in clock ticks after boot (field 22 of /proc/PID/stat). */
  readonly started: number;
}

/** Returns the start time of a live process. Returns `undefined` if it does not exist or is a zombie. */
export function startedAt(pid: number): number | undefined {
  const stat = tried(() => readFileSync(`/proc/${pid}/stat`, 'utf8'));
  if (stat === undefined) return undefined;
  // The second field is the command's name in parentheses and can contain spaces, so count from its end.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return fields[0] === 'Z' ? undefined : Number(fields[19]);
}

export function isAlive(id: ProcessId): boolean {
  return startedAt(id.pid) === id.started;
}

export function identify(pid: number): ProcessId | undefined {
  const started = startedAt(pid);
  return started === undefined ? undefined : { pid, started };
}

/** Returns the processes that a file of the kernel lists; none if the file has disappeared. */
export function pidsIn(path: string): readonly number[] {
  const words = tried(() => readFileSync(path, 'utf8').split(/\s+/)) ?? [];
  return words.map(Number).filter((pid) => pid > 0);
}

export const childrenOf = (pid: number): readonly number[] => pidsIn(`/proc/${pid}/task/${pid}/children`);

/** Returns the command line of a process, or an empty list if it does not exist. */
export function commandLine(pid: number): readonly string[] {
  return tried(() => readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0')) ?? [];
}
