import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Playbook } from '../../project/playbook/tree.ts';
import type { InventoryInput } from '../option-values.ts';
import type { PlayOptions } from '../play/options.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { lastRun, workOf } from './earlier.ts';
import { createRunStore, stateDirectory } from '../../engine/runs/run-store.ts';

const word = '@failed';

/**
 * Replaces `@failed` in `--limit` by the hosts that failed in the last run of these playbooks. With `--resume`, the
 * interrupted run has done so, and its hosts remain.
 */
export function withFailedHosts(
  limit: string,
  playbooks: readonly Playbook[],
  options: InventoryInput & Pick<PlayOptions, 'resume' | 'resumeAnyway'>,
  system: System,
): Result<string, Diagnostic> {
  const parts = limit.split(/[,:]/);
  if (!parts.includes(word)) return ok(limit);
  const directory = stateDirectory(system);
  const store = directory === undefined ? undefined : createRunStore(directory);
  const last = store === undefined ? undefined : lastRun(store, workOf(playbooks, options, system));
  const isResumed = options.resume === true || options.resumeAnyway === true;
  const isInterrupted = last?.end === undefined || last.end.exitCode === exitCodes.interrupted;
  if (isResumed && isInterrupted && last?.run.limit !== undefined) return ok(last.run.limit);
  const hosts = last?.end === undefined ? [] : [...last.end.failed, ...last.end.unreachable];
  if (hosts.length > 0) return ok(parts.flatMap((part) => (part === word ? hosts : [part])).join(','));
  const help = last !== undefined && last.end === undefined ? 'It was interrupted: --resume continues it' : undefined;
  return err(
    problem('cli/no-failed-hosts', 'No host is known to have failed in the last run of these playbooks', help),
  );
}
