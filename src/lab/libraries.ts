import { chmodSync, copyFileSync, existsSync, mkdirSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { problem } from './problem.ts';
import { run } from './run.ts';

/** The folder of Debian's libraries for this machine's architecture. */
export const libraryFolder = `/usr/lib/${process.arch === 'arm64' ? 'aarch64' : 'x86_64'}-linux-gnu`;

/** Returns the path of the dynamic loader in a root file system. */
export function loaderOf(root: string): string {
  const names = ['/lib64/ld-linux-x86-64.so.2', '/lib/ld-linux-aarch64.so.1'];
  const found = names.find((name) => existsSync(join(root, name)));
  if (found !== undefined) return found;
  throw problem('lab/command-failed', `Expected a dynamic loader in "${root}", found none of ${names.join(', ')}`);
}

/** Returns the shared libraries that a program needs, including its loader, as paths in the root file system. */
export async function librariesOf(root: string, program: string): Promise<readonly string[]> {
  const loader = loaderOf(root);
  const listed =
    root === '/' ? await run(loader, ['--list', program]) : await run('chroot', [root, loader, '--list', program]);
  const paths = [...listed.stdout.matchAll(/=> (\/\S+)/g)].map((match) => match[1] ?? '');
  return [...new Set([...paths, loader])];
}

/** Copies a program and its libraries from one root file system to another. The libraries keep their paths. */
export async function copyProgram(from: string, program: string, to: string, as = program): Promise<void> {
  copyExecutable(join(from, program), join(to, as));
  for (const library of await librariesOf(from, program)) {
    if (!existsSync(join(to, library))) copyExecutable(join(from, library), join(to, library));
  }
}

/**
 * Copies the C library with its loader, for programs that need no other library. All its files must come from one system,
 * since they use each other's private symbols.
 */
export function copyLibc(from: string, to: string): void {
  const libraries = ['libc.so.6', 'libdl.so.2', 'libm.so.6', 'libpthread.so.0', 'libresolv.so.2'];
  for (const path of [loaderOf(from), ...libraries.map((name) => join(libraryFolder, name))])
    copyExecutable(join(from, path), join(to, path));
}

export function copyExecutable(from: string, to: string): void {
  mkdirSync(dirname(to), { recursive: true });
  copyFileSync(realpathSync(from), to);
  chmodSync(to, 0o755);
}
