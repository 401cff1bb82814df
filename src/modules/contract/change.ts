import type { Change, Content, Run, WriteFile } from '../../host/change.ts';

/** Shorthands for changes, with common defaults. */

type RunOptions = Partial<Omit<Run, 'kind' | 'command'>>;

/** Runs a program directly, without a shell. */
export function run(argv: readonly string[], options: RunOptions = {}): Run {
  return { kind: 'run', command: { argv }, env: {}, detach: false, ...options };
}

/** Runs a script in the host's POSIX shell. */
export function runShell(shell: string, options: RunOptions = {}): Run {
  return { kind: 'run', command: { shell }, env: {}, detach: false, ...options };
}

export function writeFile(path: string, content: Content, options: Partial<Omit<WriteFile, 'kind'>> = {}): WriteFile {
  return { kind: 'write-file', path, content, backup: false, follow: false, ...options };
}

/** Removes a path; a directory with everything below it. */
export function removePath(path: string): Change {
  return { kind: 'remove', path, recursive: true };
}
