import { exitCodes } from '../../core/exit-codes.ts';
import { holderText } from '../../engine/connection/locks.ts';
import { hostShell } from '../../engine/connection/open-shell.ts';
import { openPlay } from '../../engine/play/open-play.ts';
import { breakLock, type LockAnswer, lockAnswer, readLock } from '../../host/lock.ts';
import type { Step } from '../../host/session.ts';
import { limitHosts } from '../../project/inventory/patterns.ts';
import { loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { ReachOptions } from '../reach-options.ts';
import { describingPlay } from '../read-only/described-hosts.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { ownName } from '../../engine/runs/process.ts';
import type { System } from '../../system/system.ts';

export interface LockOptions extends InputOptions, OutputOptions, ReachOptions {
  readonly limit?: string;
  readonly json?: true;
}

export interface LockBreakOptions extends LockOptions {
  readonly reason: string;
}

export function listLocks(options: LockOptions, system: System): Promise<number> {
  return askHosts(readLock, 'has no lock', options, system);
}

export function breakLocks(hosts: string, options: LockBreakOptions, system: System): Promise<number> {
  const task = `hlb lock break: ${options.reason}`;
  const step = breakLock({ who: ownName(), since: system.clock.now(), task });
  return askHosts(step, 'had no lock', { ...options, limit: hosts }, system);
}

async function askHosts(step: Step, none: string, options: LockOptions, system: System): Promise<number> {
  const input = withOwnPlay(await loadInput([], options, system), 'hlb lock', describingPlay('all'));
  const matched = options.limit === undefined ? undefined : limitHosts(options.limit, input.inventory);
  const limit = matched === undefined ? undefined : new Set(matched.hosts);
  const diagnostics = matched?.diagnostics ?? [];
  return readOnlyRun({ input, diagnostics, options, limit, system }, async ({ run, signal }) => {
    const [first] = input.playbooks.flatMap((playbook) => playbook.plays);
    const opened = first === undefined ? undefined : await openPlay(run, first);
    const context = opened?.ok === true ? opened.value?.context : undefined;
    if (context === undefined) return exitCodes.badInput;
    const batch = { play: context, hosts: context.hosts, size: context.hosts.length };
    const answers = await Promise.all(
      context.hosts.map(async (host) => {
        const session = await hostShell(host, batch).session();
        const results = session.ok ? await session.value.run([step], { signal }) : session;
        return { host: host.name, answer: results.ok ? lockAnswer(results.value[0]) : results.error.message };
      }),
    );
    for (const { host, answer } of answers)
      system.out.write(`${options.json === true ? jsonOf(host, answer) : textOf(host, answer, none)}\n`);
    return answers.every(({ answer }) => typeof answer === 'object') ? exitCodes.ok : exitCodes.unreachable;
  });
}

type Answer = LockAnswer | string | undefined;

function textOf(host: string, answer: Answer, none: string): string {
  if (typeof answer !== 'object') return `${host}: ${answer ?? 'gave no answer'}`;
  return answer.kind === 'busy' ? holderText(host, answer.holder) : `${host} ${none}`;
}

function jsonOf(host: string, answer: Answer): string {
  if (typeof answer !== 'object') return JSON.stringify({ host, error: answer ?? 'no answer' });
  return JSON.stringify({ host, holder: answer.kind === 'busy' ? answer.holder : null });
}
