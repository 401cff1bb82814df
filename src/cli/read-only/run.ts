import type { Plan } from '../../cluster/operations/plan.ts';
import type { Judged } from '../../cluster/rules/judge.ts';
import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import type { Event } from '../../core/events.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { printable } from '../../core/printable.ts';
import { fromData } from '../../core/value.ts';
import { wrapped } from '../../core/wrapped.ts';
import type { RunContext } from '../../engine/context.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import type { Gate } from '../../engine/flow/run.ts';
import { noJournal } from '../../engine/journal/journal.ts';
import type { RunOptions } from '../../engine/options.ts';
import { shellQuote } from '../../language/python/shell-quote.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { failureText } from '../../report/failure-text.ts';
import { warningWord } from '../../report/warning-text.ts';
import { createAsk } from '../../system/prompt.ts';
import type { System } from '../../system/system.ts';
import { printProblems, refuse as refuseWith } from '../diagnostics.ts';
import { createFailedRepairs } from '../gate/failed-repairs.ts';
import { createGate } from '../gate/gate.ts';
import { planOf, setPlan } from '../gate/planning.ts';
import { survey, surveyedHosts } from '../gate/survey.ts';
import type { Input } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import { commonRunOptions, type RunBasis } from '../play/common-run-options.ts';
import { type Passwords, readPasswords } from '../play/passwords.ts';
import { noInventory } from '../problem.ts';
import type { ReachOptions } from '../reach-options.ts';
import { unexpected } from '../unexpected.ts';

/** Creates the options for a run that only observes: check mode, no journal, and only warnings as output, on stderr. */
function readOnlyRunOptions(basis: Omit<RunBasis, 'runId' | 'warn'>, signal: AbortSignal): RunOptions {
  const { system } = basis;
  const { redactor } = basis.input;
  const paint = painter(system.err.color, { ...system.err, redact: redactor.text });
  const say = (word: string, message: string): void =>
    system.err.write(
      redactor.text(`${wrapped(`${word}: ${printable(redactor.text(message))}`, '  ', paint).join('\n')}\n`),
    );
  return {
    ...commonRunOptions({ ...basis, runId: system.newRunId(), warn: (message) => say('warning', message) }),
    emit: (event: Event) => {
      if (event.type === 'warning') say(warningWord(event).word, event.message);
      if (event.type === 'host-result' && event.failure !== undefined && !event.ignored)
        system.err.write(redactor.text(`${event.host}\n${failureText(event.failure, paint).join('\n')}\n`));
    },
    journal: noJournal,
    pending: [],
    signal,
    check: true,
    diff: false,
    fuse: true,
    tags: { only: [], skip: [] },
    verbosity: 0,
  };
}

export interface ReadOnlyRun {
  readonly run: RunContext;
  /** For runs of operations. */
  readonly gate: Gate;
  /**
   * Returns the function that gives a preview the survey and the plan for a play: those of the gate if it has made them, and
   * otherwise new ones. It returns the plan before the first play of each playbook that has a planner.
   */
  readonly preparer: (preview: RunContext) => (play: Play) => Promise<Plan | undefined>;
  readonly lastSurvey: () => Judged | undefined;
  readonly passwords: Passwords;
  /** Aborted by SIGINT (Ctrl-C), SIGTERM or SIGHUP. */
  readonly signal: AbortSignal;
  /** Writes diagnostics and returns the exit code for bad input. */
  readonly refuse: (diagnostics: readonly Diagnostic[]) => number;
}

export interface ReadOnlyRunSetting {
  readonly input: Input;
  /** Diagnostics in addition to those of the input. */
  readonly diagnostics?: readonly Diagnostic[];
  readonly options: InputOptions & OutputOptions & ReachOptions;
  readonly limit?: ReadonlySet<string> | undefined;
  /** Passwords that the operator has given already. */
  readonly passwords?: Passwords | undefined;
  /** A survey that has just been made. */
  readonly survey?: Judged | undefined;
  readonly system: System;
}

/**
 * Runs a command that observes hosts without changing them. Invalid input ends it before it asks for passwords or
 * connects.
 */
export async function readOnlyRun(
  setting: ReadOnlyRunSetting,
  work: (readOnlyRun: ReadOnlyRun) => Promise<number>,
): Promise<number> {
  const { input, diagnostics = [], options, limit, system } = setting;
  const { redactor } = input;
  const refuse = (some: readonly Diagnostic[]): number => refuseWith(some, system, { ...options, redactor });
  const all = input.hasInventory ? [...input.diagnostics, ...diagnostics] : [noInventory()];
  if (hasErrors(all)) return refuse(all);
  printProblems(all, system, { ...options, redactor });
  const ask = createAsk(system);
  const passwords = await readPasswords(options, ask, redactor, setting.passwords);
  if (!passwords.ok) return refuse([passwords.error]);
  const ending = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    system.onSignal(signal, () => ending.abort(new Error('Interrupted')));
  const { signal } = ending;
  const runOptions = {
    ...readOnlyRunOptions({ input, options, passwords: passwords.value, system, ask }, signal),
    ...(limit === undefined ? {} : { limit, limitText: [...limit].join(',') }),
  };
  let latest: Judged | undefined;
  const plans = new Map<Play['declared'], Plan>();
  const preparer: ReadOnlyRun['preparer'] = (preview) => {
    const prepared = new Set<Play['declared']>();
    return async (play) => {
      if (play.operation === undefined || prepared.has(play.declared)) return undefined;
      prepared.add(play.declared);
      const hosts =
        latest === undefined || play.declared?.planner !== undefined ? await surveyedHosts(preview, play) : undefined;
      if (hosts?.ok === true) latest ??= await survey(hosts.value, runOptions.forks);
      if (latest === undefined) return undefined;
      preview.survey ??= fromData(latest);
      if (hosts?.ok !== true) return undefined;
      // A preview repairs nothing, so it plans as if a repair had changed nothing.
      const plan =
        plans.get(play.declared) ?? (await planOf(preview, play, { hosts: hosts.value, judged: latest }, 'repair'));
      if (plan !== undefined) setPlan(preview, plan);
      return plan;
    };
  };
  const gate = createGate({
    known: setting.survey,
    onSurvey: (judged) => {
      latest = judged;
    },
    onPlan: (plan, declared) => {
      if (plan.awaitsRepair === undefined) plans.set(declared, plan);
    },
    given: (options.inventory ?? []).map((path) => `-i ${shellQuote(path)}`).join(' '),
    paint: painter(false, { ...system.err, redact: redactor.text }),
    failedRepairs: createFailedRepairs(system),
    explain: (lines) => system.err.write(redactor.text(lines.map((line) => `${line}\n`).join(''))),
  });
  const run = createRunContext(runOptions);
  try {
    const code = await work({
      run,
      gate,
      preparer,
      lastSurvey: () => latest,
      passwords: passwords.value,
      signal,
      refuse,
    });
    return signal.aborted ? exitCodes.interrupted : code;
  } catch (error) {
    const { text, code } = unexpected(error, exitCodes.failed);
    system.err.write(redactor.text(text));
    return code;
  } finally {
    await run.pool.close();
  }
}
