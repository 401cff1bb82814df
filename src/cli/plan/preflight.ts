import { z } from 'zod';
import { exitCodes } from '../../core/exit-codes.ts';
import { type Gate, run } from '../../engine/flow/run.ts';
import type { RunOptions } from '../../engine/options.ts';
import { tasksIn } from '../../playbook/tasks-in.ts';
import type { Play } from '../../playbook/tree.ts';

const checks = ({ sections }: Play): boolean =>
  sections.some(({ entries }) =>
    tasksIn(entries).some(({ module }) => ['machine_findings', 'rollout_check'].includes(module.name)),
  );

/** Returns the plays up to the first one that checks, and those that check directly after it. */
function upToChecks(plays: readonly Play[]): readonly Play[] {
  return plays.slice(0, plays.findIndex((play, at) => checks(play) && !plays.slice(at + 1, at + 2).some(checks)) + 1);
}

const Reported = z.object({ report: z.array(z.string()) });

/**
 * Runs each playbook in check mode up to the play that checks the machines or the rollout, so that the preview reports the
 * warnings and the refusal that the run would. Returns the lines of `rollout_check`; undefined if a playbook cannot begin.
 */
export async function preflightReport(options: RunOptions, gate: Gate): Promise<readonly string[] | undefined> {
  const playbooks = options.playbooks
    .map((one) => ({ ...one, plays: upToChecks(one.plays) }))
    .filter(({ plays }) => plays.length > 0);
  if (playbooks.length === 0) return [];
  const tasks = new Set<string>();
  const lines = new Set<string>();
  const emit: RunOptions['emit'] = (event) => {
    if (event.type === 'task-start' && event.module === 'rollout_check') tasks.add(event.taskId);
    if (event.type === 'host-result' && tasks.has(event.taskId))
      for (const line of Reported.safeParse(event.result).data?.report ?? []) lines.add(line);
    options.emit(event);
  };
  const { exitCode } = await run({ ...options, playbooks, emit }, gate);
  return exitCode === exitCodes.ok ? [...lines] : undefined;
}
