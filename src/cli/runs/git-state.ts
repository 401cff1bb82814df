import type { HistoryEntry } from '../../engine/runs/history-entry.ts';
import { runProgram } from '../../system/run-program.ts';

/** Returns the commit of the repository that a folder belongs to; undefined without git, a repository or a commit. */
export async function gitStateOf(
  folder: string,
  env: NodeJS.ProcessEnv,
  signal: AbortSignal,
): Promise<HistoryEntry['git']> {
  // Without these two options, git would lock the index, and start the program that the repository names.
  const args = ['--no-optional-locks', '-c', 'core.fsmonitor=false', 'status', '--porcelain=v2', '--branch'];
  const options = { cwd: folder, env, signal };
  const { stdout = '' } = (await runProgram('git', args, options).catch(() => undefined)) ?? {};
  const commit = /^# branch\.oid ([\da-f]+)$/m.exec(stdout)?.[1];
  const branch = /^# branch\.head (?!\(detached\))(.+)$/m.exec(stdout)?.[1];
  return commit === undefined ? undefined : { commit, branch, isDirty: /^[^#\n]/m.test(stdout) };
}
