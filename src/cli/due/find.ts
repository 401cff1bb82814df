import { z } from 'zod';
import { allowancesFor, refusalText } from '../../cluster/model/finding-text.ts';
import { changesWhatGuardsCount } from '../../cluster/rules/order.ts';
import type { Judged } from '../../cluster/rules/judge.ts';
import { blockingIn, type DueWork } from '../../cluster/rules/work.ts';
import { hasErrors } from '../../core/diagnostic.ts';
import { Diff } from '../../core/events.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import type { Redactor } from '../../core/redact.ts';
import type { RunContext } from '../../engine/context.ts';
import { runPlay } from '../../engine/flow/play.ts';
import { run } from '../../engine/flow/run.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import type { Controller, RunOptions } from '../../engine/options.ts';
import { previewRollouts } from '../../engine/rollout/preview-rollouts.ts';
import { hashOf } from '../../host/content.ts';
import { limitHosts } from '../../project/inventory/patterns.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { type Input, loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import type { Passwords } from '../play/passwords.ts';
import { problem } from '../problem.ts';
import type { ReachOptions } from '../reach-options.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { type ReadOnlyRun, readOnlyRun } from '../read-only/run.ts';
import { localOrShipped } from '../shipped-playbooks.ts';
import type { System } from '../../system/system.ts';
import { createDueCollector, duePath, duePlayText } from './collect.ts';
import { pathOfFinder } from './copied-playbook.ts';
import { type Margin, marginIn } from './margins.ts';
import { collectPlanInputs } from './plan-inputs.ts';
import { type BoundInputs, bindInputs } from './saved-plan.ts';
import type { PreviewedWork } from './text.ts';

export interface DueOptions extends InputOptions, OutputOptions, ReachOptions {
  readonly limit?: string;
  readonly diff?: true;
  /** Set for a plan that is saved, or compared with a saved one. */
  readonly binds?: { readonly file: string; readonly saved?: BoundInputs };
  /** The project, if it must not be read again. */
  readonly input?: Input;
  /** A survey of that project that has just been made. */
  readonly survey?: Judged | undefined;
}

export interface FoundDue {
  readonly work: readonly PreviewedWork[];
  /** Findings that need no action now. They change no exit code. */
  readonly warnings: readonly DueWork[];
  /** Changes with the pending work. */
  readonly id: string;
  /** Set with `binds`, unless the cluster is broken. */
  readonly inputs: BoundInputs | undefined;
  readonly survey: Judged | undefined;
  readonly input: Input;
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
  const input = options.input ?? (await loadInput([pathOfFinder(playbook)], options, system));
  const { redactor } = input;
  let found: FoundDue | undefined;
  const limit = options.limit === undefined ? undefined : limitHosts(options.limit, input.inventory);
  const only = limit && new Set(limit.hosts);
  const { survey } = options;
  const setting = { input, diagnostics: limit?.diagnostics ?? [], options, passwords: known, survey, system };
  const code = await readOnlyRun(setting, async ({ run: context, gate, preparer, lastSurvey, passwords, refuse }) => {
    const usual = { ...context.options, controller: { ...context.options.controller, ...limits } };
    const reads = options.binds && collectPlanInputs(usual, input, options, options.binds.file);
    const runOptions = reads?.options ?? usual;
    const pending: Play[] = [];
    const diff = options.diff === true;
    const collector = createDueCollector(only, diff);
    const emit: RunOptions['emit'] = (event) => {
      collector.emit(event);
      runOptions.emit(event);
    };
    const { exitCode } = await run({ ...runOptions, emit, diff }, gate);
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
      if (one.kind === 'due') pending.push(...playbooks.flatMap(({ plays }) => plays));
      const isEarly = work.some(({ playbook: earlier }) => changesWhatGuardsCount(earlier));
      // The checks of a later playbook may fail only because an earlier one has not run yet.
      const isNext = one.kind === 'due' && !work.some(({ kind }) => kind === 'due');
      // "hlb apply" runs only what is due, so a saved plan does not bind the inputs of the rest.
      const own = {
        ...(one.kind === 'due' ? runOptions : usual),
        playbooks,
        diff,
        ...(only && { limit: only }),
      };
      work.push(isEarly ? one : { ...one, margin: await preview(own, preparer, isNext) });
    }
    const inputs =
      reads && !isBlocked ? await bindInputs(await reads.complete(pending), context, options.binds?.saved) : undefined;
    if (inputs?.ok === false) {
      refuse([problem('cli/no-plan', inputs.error, 'Repair the host, and save a new plan')]);
      return exitCodes.refused;
    }
    const id = idOf(work, redactor);
    found = { survey: lastSurvey(), work, warnings, id, inputs: inputs?.value, input, passwords, redactor };
    return exitCodes.ok;
  });
  return found ?? code;
}

/** Hashes only what the plan shows, since a hash of a secret would let its reader test guesses. */
function idOf(work: readonly PreviewedWork[], redactor: Redactor): string {
  // Hosts report in any order.
  const due = work.flatMap(({ kind, playbook, vars, hosts, margin }) =>
    kind === 'due'
      ? [
          playbook,
          vars,
          margin?.impact?.filter((line) => /^Will (be interrupted|delete)/.test(line)),
          ...hosts.map(({ host, reason }) => `${host} ${reason}`).sort(),
        ]
      : [],
  );
  return hashOf('sha256', redactor.text(JSON.stringify(due))).slice(0, 16);
}

/** What the checks of a playbook announce. */
const Announced = z.union([
  z.object({ impact: z.array(z.string()), diffs: z.array(Diff).default([]) }),
  z.object({ allowances: z.array(z.string()), diffs: z.array(Diff) }),
]);

/** Without warnings: nothing was done yet, so groups that the playbook makes are still missing. */
async function preview(options: RunOptions, preparer: ReadOnlyRun['preparer'], isNext: boolean): Promise<Margin> {
  let impact: readonly string[] | undefined;
  let ofAddons: readonly string[] = [];
  const diffs: Diff[] = [];
  const hear: RunOptions['emit'] = (event) => {
    const announced = event.type === 'host-result' ? Announced.safeParse(event.result).data : undefined;
    if (announced === undefined) return;
    if ('impact' in announced) impact ??= announced.impact;
    else ofAddons = announced.allowances;
    diffs.push(...announced.diffs);
  };
  const context = createRunContext({ ...options, emit: () => undefined });
  try {
    const refusals: Required<Pick<Margin, 'refused' | 'allowances'>>[] = [];
    const check = async (checking: RunContext, play: Play): Promise<void> => {
      await runPlay(checking, play);
      for (const { stopped } of checking.states.values())
        if (stopped?.kind === 'failed' && stopped.failure.reason === 'module-refused')
          refusals.push({ refused: stopped.failure.message, allowances: ofAddons });
    };
    const prepare = preparer(context);
    const prepareAndNote = async (play: Play): Promise<void> => {
      const plan = await prepare(play);
      const refusal = refusalText(plan?.findings ?? []);
      if (refusal !== undefined) refusals.push({ refused: refusal, allowances: allowancesFor(plan?.findings ?? []) });
      else if (plan?.impact.length) impact ??= plan.impact;
    };
    const rollouts = await previewRollouts(context, [], check, prepareAndNote, hear);
    const shown = diffs.length > 0 ? { diffs } : {};
    // No earlier playbook lifts the obstacles of add-ons that only an allowance lifts.
    if ((isNext || ofAddons.length > 0) && refusals[0] !== undefined) return { ...refusals[0], ...shown };
    return rollouts.ok
      ? { ...marginIn(rollouts.value), ...(impact && { impact }), ...shown }
      : { refused: rollouts.error.message, ...shown };
  } finally {
    await context.pool.close();
  }
}
