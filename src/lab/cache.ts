import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { withLock } from './lock.ts';
import type { LabPlaces } from './places.ts';

const weekMs = 7 * 86_400_000;

/**
 * Returns a folder of the cache, and calls `build` to fill it if it does not exist. The folder gets its name only when it is
 * complete, so an interrupted build is never used.
 *
 * @param kind the beginning of the folder's name
 * @param inputs all that the content depends on, as JSON; other inputs give another folder
 */
export async function cached(
  { cache }: LabPlaces,
  kind: string,
  inputs: unknown,
  build: (folder: string) => Promise<void>,
): Promise<string> {
  const hash = createHash('sha256').update(JSON.stringify(inputs)).digest('hex').slice(0, 16);
  const folder = join(cache, `${kind}-${hash}`);
  await withLock(`${folder}.lock`, async () => {
    if (existsSync(folder)) return;
    const building = `${folder}.building`;
    rmSync(building, { recursive: true, force: true });
    mkdirSync(building, { recursive: true, mode: 0o755 });
    await build(building).catch((error: unknown) => {
      rmSync(building, { recursive: true, force: true });
      throw error;
    });
    renameSync(building, folder);
    removeUnused(cache, kind, folder);
  });
  utimesSync(folder, new Date(), new Date());
  return folder;
}

/** Removes the folders of a kind that nobody has asked for in a week, unless a host is mounted on one. */
function removeUnused(cache: string, kind: string, built: string): void {
  const mounts = readFileSync('/proc/self/mountinfo', 'utf8');
  for (const name of readdirSync(cache).filter((one) => one.startsWith(`${kind}-`) && !one.endsWith('.lock'))) {
    const path = join(cache, name);
    const used = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (path !== built && !mounts.includes(path) && Date.now() - used > weekMs)
      rmSync(path, { recursive: true, force: true });
  }
}
