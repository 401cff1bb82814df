import { posix } from 'node:path';

/** Joins a folder of the controller and a name that a host may have chosen; undefined unless that lies below the folder. */
export function pathIn(folder: string, name: string): string | undefined {
  const below = posix.join('.', name);
  return /^\.\.?(\/|$)|\0/.test(below) ? undefined : posix.join(folder, below);
}
