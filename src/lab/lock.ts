import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { tried } from '../core/result.ts';
import { identify, isAlive } from './processes.ts';

/**
 * Returns true if the process that wrote the lock is still running. An empty lock is still being written, so it counts
 * as held.
 */
function isHeld(path: string): boolean {
  const text = tried(() => readFileSync(path, 'utf8'));
  if (text === undefined) return false;
  const [pid, started] = text.split(' ').map(Number);
  return pid === undefined || started === undefined || isAlive({ pid, started });
}

/**
 * Waits for a lock between processes of this machine and takes it. Returns a function that releases it. If the holder
 * died, the lock is taken over, so an unreleased lock ends with its process.
 */
export async function takeLock(path: string): Promise<() => void> {
  mkdirSync(dirname(path), { recursive: true });
  const mine = `${process.pid} ${identify(process.pid)?.started ?? 0}`;
  for (;;) {
    try {
      writeFileSync(path, mine, { flag: 'wx' });
      return () => rmSync(path, { force: true });
    } catch {
      if (!isHeld(path)) rmSync(path, { force: true });
      else await sleep(100);
    }
  }
}

/** Runs `work` while holding a lock that excludes other processes of this machine. */
export async function withLock<T>(path: string, work: () => Promise<T>): Promise<T> {
  const release = await takeLock(path);
  try {
    return await work();
  } finally {
    release();
  }
}
