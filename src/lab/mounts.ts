import { mkdirSync, readFileSync } from 'node:fs';
import { unescapedPath } from '../host/path.ts';
import type { HostFiles } from './places.ts';
import { must, run } from './run.ts';

/** Returns the mount points below a directory, innermost first. */
export function mountsBelow(dir: string): readonly string[] {
  return readFileSync('/proc/self/mountinfo', 'utf8')
    .split('\n')
    .map((line) => unescapedPath(line.split(' ')[4] ?? ''))
    .filter((mount) => mount === dir || mount.startsWith(`${dir}/`))
    .sort((a, b) => b.length - a.length);
}

/** Mounts the root of a host: an overlay of its own files over the shared image. */
export async function mountRoot(image: string, files: HostFiles): Promise<void> {
  if (mountsBelow(files.root).length > 0) return;
  for (const dir of [files.root, files.upper, files.work]) mkdirSync(dir, { recursive: true });
  const options = `lowerdir=${image},upperdir=${files.upper},workdir=${files.work}`;
  await must('mount', ['-t', 'overlay', 'overlay', '-o', options, files.root]);
}

/** Unmounts everything below a directory. Mounts that are still in use are detached lazily. */
export async function unmountBelow(dir: string): Promise<void> {
  for (const mount of mountsBelow(dir)) {
    const done = await run('umount', [mount]);
    if (done.code !== 0) await run('umount', ['--lazy', mount]);
  }
}
