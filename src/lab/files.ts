import { chmodSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { must } from './run.ts';

/** Returns the folder of hlb's package. It is two levels up from this file in src, in dist and in the bundle. */
export const packageRoot = (): string => join(dirname(fileURLToPath(import.meta.url)), '../..');

/** Returns the sorted names in a folder; none if it does not exist. */
export const namesIn = (dir: string): readonly string[] => (existsSync(dir) ? readdirSync(dir).sort() : []);

/** Writes a file below `root`, with the directories above it. The mode does not depend on the umask. */
export function put(root: string, file: string, text: string, mode = 0o644): void {
  const path = join(root, file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  chmodSync(path, mode);
}

/**
 * Gives `to` the file or folder `from` as hard links. Other files of the same names are replaced, never modified in place, so
 * running programs are not disturbed.
 */
export async function link(from: string, to: string): Promise<void> {
  mkdirSync(dirname(to), { recursive: true });
  await must('cp', ['--archive', '--link', '--force', '--no-target-directory', from, to]);
}
