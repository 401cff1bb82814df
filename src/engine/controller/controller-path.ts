import { lstat, readlink, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { ControllerPath } from '../../language/expr/api.ts';

/** Examines a path on the controller. Inaccessible and empty paths are treated as missing. */
export async function lookAt(written: string, workingDirectory: string): Promise<ControllerPath> {
  // Do not normalize the path: `no-such-folder/../file` does not exist.
  const path = written.startsWith('/') ? written : `${workingDirectory}/${written}`;
  const real = await realPath(path.split('/'));
  if (written === '') return { real, isLink: false };
  const [own, followed, above] = await Promise.all([
    lstat(path).catch(() => undefined),
    stat(path).catch(() => undefined),
    stat(`${path}/..`).catch(() => undefined),
  ]);
  const isLink = own?.isSymbolicLink() ?? false;
  return {
    real,
    isLink,
    ...(followed === undefined
      ? {}
      : {
          target: {
            type: followed.isFile() ? 'file' : followed.isDirectory() ? 'directory' : 'other',
            identity: `${followed.dev}:${followed.ino}`,
            isMount: !isLink && above !== undefined && (followed.dev !== above.dev || followed.ino === above.ino),
          },
        }),
  };
}

/** The maximum number of symbolic links that Linux follows in a path (ELOOP). */
const mostLinks = 40;

/** Resolves a path like Python's `os.path.realpath`: follows all links, and keeps missing parts as written. */
async function realPath(parts: readonly string[]): Promise<string> {
  let links = 0;
  let path = '/';
  const left = [...parts].reverse();
  for (let part = left.pop(); part !== undefined; part = left.pop()) {
    if (part === '' || part === '.') continue;
    const next = part === '..' ? dirname(path) : join(path, part);
    const link = part === '..' || links === mostLinks ? undefined : await readlink(next).catch(() => undefined);
    if (link === undefined) {
      path = next;
      continue;
    }
    links += 1;
    if (link.startsWith('/')) path = '/';
    left.push(...link.split('/').reverse());
  }
  return path;
}
