import { z } from 'zod';
import { changesWhatGuardsCount } from '../../cluster/judge/order.ts';
import type { Judged } from '../../cluster/judge/plan.ts';
import { hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import type { Failure } from '../../core/failure.ts';
import type { Redactor } from '../../core/redact.ts';
import { runPlay } from '../../engine/flow/play.ts';
import { run } from '../../engine/flow/run.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import type { Controller, RunOptions } from '../../engine/options.ts';
import { previewRollouts } from '../../engine/rollout/preview-rollouts.ts';
import { hashOf } from '../../host/content.ts';
import { limitHosts } from '../../inventory/patterns.ts';
import { type Input, loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { Passwords } from '../play/passwords.ts';
import type { ReachOptions } from '../reach-options.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { type ReadOnlyRun, readOnlyRun } from '../read-only/run.ts';
import { localOrShipped } from '../shipped-playbooks.ts';
import type { System } from '../../system/system.ts';
import { blockingIn, createDueCollector, duePath, duePlayText, type DueWork } from './collect.ts';
import { type Margin, marginIn } from './margins.ts';
import type { PreviewedWork } from './text.ts';

export type DueOptions = InputOptions & OutputOptions & ReachOptions & { readonly limit?: string };

export interface FoundDue {
  readonly work: readonly PreviewedWork[];
  /** Findings that need no action now. They change no exit code. */
  readonly warnings: readonly DueWork[];
  /** Changes with the work, the files of the inventory's variables, `-e` and `--allow`. */
  readonly id: string;
  readonly survey: Judged | undefined;
  readonly passwords: Passwords;
  readonly redactor: Redactor;
}

/**
 * Runs `due.yml` or `doctor.yml`, which ask the hosts and change nothing, and previews the rollouts of the playbooks that
 * they report. Returns an exit code if a host failed or the input is wrong.
 */
export async function findDue(
  playbook: 'due.yml' | 'doctor.yml',
  options: DueOptions,
  system: System,
  known?: Passwords,
  limits: Pick<Controller, 'forbids'> = {},
): Promise<FoundDue | number> {
  const input = await loadInput([localOrShipped(playbook)], options, system);
  const { redactor } = input;
  let found: FoundDue | undefined;
  const limit = options.limit === undefined ? undefined : limitHosts(options.limit, input.inventory);
  const only = limit && new Set(limit.hosts);
  const setting = { input, diagnostics: limit?.diagnostics ?? [], options, passwords: known, system };
  const code = await readOnlyRun(
    setting,
    async ({ run: { options: usual }, gate, addSurvey, lastSurvey, passwords, refuse }) => {
      const runOptions = { ...usual, controller: { ...usual.controller, ...limits } };
      const collector = createDueCollector(only);
      const emit: RunOptions['emit'] = (event) => {
        collector.emit(event);
        runOptions.emit(event);
      };
      const { exitCode } = await run({ ...runOptions, emit }, gate);
      const isBlocked = blockingIn(collector.work()).length > 0;
      // In a broken cluster later questions may fail, which must not hide the cause.
      if (exitCode !== exitCodes.ok && !(isBlocked && playbook === 'due.yml')) return exitCode;
      const work: PreviewedWork[] = [];
      const warnings = collector.work().filter(({ kind }) => kind === 'warning');
      for (const one of collector.work().filter(({ kind }) => kind !== 'warning')) {
        // The operator types the command of a repair, so its variables may be settings, which an import cannot have.
        if (one.playbook === undefined || one.kind === 'drift' || isBlocked) {
          work.push(one);
          continue;
        }
        const { playbooks, diagnostics } = withOwnPlay(input, duePath, duePlayText([one], localOrShipped));
        if (hasErrors(diagnostics)) return refuse(diagnostics);
        const isEarly = work.some(({ playbook: earlier }) => changesWhatGuardsCount(earlier));
        // The checks of a later playbook may fail only because an earlier one has not run yet.
        const isNext = one.kind === 'due' && !work.some(({ kind }) => kind === 'due');
        const own = { ...runOptions, playbooks, ...(only && { limit: only }) };
        work.push(isEarly ? one : { ...one, margin: await preview(own, addSurvey, isNext) });
      }
      found = { survey: lastSurvey(), work, warnings, id: idOf(work, input, options), passwords, redactor };
      return exitCodes.ok;
    },
  );
  return found ?? code;
}

function idOf(work: readonly PreviewedWork[], { inventory, extraVars }: Input, { limit }: DueOptions): string {
  const owners = [...inventory.groups.values(), ...inventory.hosts.values()];
  const variables = [extraVars, ...owners.flatMap(({ vars }) => vars)].flatMap((layer) => [...layer.values()]);
  const texts = new Set(variables.map(({ term }) => term.at.source.text));
  // Hosts report in any order.
  const due = work.flatMap(({ kind, playbook, hosts, margin }) =>
    kind === 'due'
      ? [
          playbook,
          margin?.impact?.filter((line) => line.startsWith('Will be interrupted')),
          ...hosts.map(({ host, reason }) => `${host} ${reason}`).sort(),
        ]
      : [],
  );
  return hashOf('sha256', JSON.stringify([due, [...texts], limit])).slice(0, 16);
}

const Drains = z.object({ impact: z.array(z.string()) });

/** Without warnings: nothing was done yet, so groups that the playbook makes are still missing. */
async function preview(options: RunOptions, addSurvey: ReadOnlyRun['addSurvey'], isNext: boolean): Promise<Margin> {
  let impact: readonly string[] | undefined;
  const emit: RunOptions['emit'] = (event) => {
    if (event.type === 'host-result') impact ??= Drains.safeParse(event.result).data?.impact;
  };
  const context = createRunContext({ ...options, emit });
  try {
    await addSurvey(context);
    const failures: Failure[] = [];
    const rollouts = await previewRollouts(context, [], async (checking, play) => {
      await runPlay(checking, play);
      for (const { stopped } of checking.states.values())
        if (stopped?.kind === 'failed' && stopped.failure.reason === 'module-refused') failures.push(stopped.failure);
    });
    if (isNext && failures[0] !== undefined) return { refused: failures[0].message };
    return rollouts.ok
      ? { ...marginIn(rollouts.value), ...(impact && { impact }) }
      : { refused: rollouts.error.message };
  } finally {
    await context.pool.close();
  }
}
