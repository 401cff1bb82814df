import { z } from 'zod';
import type { Assumption } from '../../core/assumption.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { forTerminal } from '../../core/printable.ts';
import { didYouMean } from '../../core/suggest.ts';
import { wrapped } from '../../core/wrapped.ts';
import { runPlay } from '../../engine/flow/play.ts';
import { type Gate, run } from '../../engine/flow/run.ts';
import type { RunOptions } from '../../engine/options.ts';
import { previewRollouts } from '../../engine/rollout/preview-rollouts.ts';
import { assumeDown } from '../../cluster/guards/availability/simulate.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { limitHosts } from '../../project/inventory/patterns.ts';
import { tasksIn } from '../../project/playbook/tasks-in.ts';
import type { Play } from '../../project/playbook/tree.ts';
import type { System } from '../../system/system.ts';
import { onlyChecks } from '../gate/gate.ts';
import { loadInput } from '../input/load.ts';
import { limitProblems } from '../input/operation-hosts.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import { problem } from '../problem.ts';
import type { ReachOptions } from '../reach-options.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { planJson } from './json.ts';
import { planText } from './text.ts';

export interface PlanOptions extends InputOptions, OutputOptions, ReachOptions {
  readonly limit?: string;
  /** `NAME=down` or `NAME=up`. */
  readonly whatIf?: readonly string[];
  /** Applies without playbooks. */
  readonly exitCode?: true;
  readonly json?: true;
}

/** Parses the values of `--what-if` into assumptions, in the given order. Returns diagnostics for invalid ones. */
export function readWhatIfs(
  texts: readonly string[],
  inventory: Inventory,
): { readonly supposed: readonly Assumption[]; readonly diagnostics: readonly Diagnostic[] } {
  const supposed: Assumption[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const text of texts) {
    const [, name = '', state] = /^([^=]+)=(up|down)$/.exec(text) ?? [];
    if (state === undefined) {
      const message = `Expected "NAME=down" or "NAME=up" after --what-if, found "${text}"`;
      diagnostics.push(problem('cli/what-if', message, 'Such as --what-if cp2=down'));
    } else if (!inventory.hosts.has(name)) {
      const help = didYouMean(name, inventory.hosts.keys()) ?? '"hlb inventory --graph" shows all hosts';
      diagnostics.push(problem('cli/unknown-host', `--what-if: the inventory has no host "${name}"`, help));
    } else if (state === 'down') supposed.push(...assumeDown(name));
    else supposed.push({ kind: 'up', host: name });
  }
  return { supposed, diagnostics };
}

const checks = ({ sections }: Play): boolean =>
  sections.some(({ entries }) =>
    tasksIn(entries).some(({ module }) => ['machine_findings', 'rollout_check'].includes(module.name)),
  );

/** Returns the plays up to the first one that checks, and those that check directly after it. */
function upToChecks(plays: readonly Play[]): readonly Play[] {
  const [first] = plays;
  if (first?.declared?.planner !== undefined) {
    const leading = plays.slice(
      0,
      plays.findIndex((play) => !onlyChecks(play)),
    );
    // The gate calls the planner before the first play, and after a repair before the second. Neither need do anything.
    const { rolling: _, ...empty } = { ...first, sections: [] };
    return leading.length > 0 ? leading : [empty, empty];
  }
  return plays.slice(0, plays.findIndex((play, at) => checks(play) && !plays.slice(at + 1, at + 2).some(checks)) + 1);
}

const Reported = z.object({ report: z.array(z.string()) });

/**
 * Runs each playbook in check mode up to the play that checks the machines or the rollout, so that the preview reports the
 * warnings and the refusal that the run would. Returns the lines of the plans; undefined if a playbook cannot begin.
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
    if (event.type === 'operation-plan') for (const line of event.report) lines.add(line);
    if (event.type === 'host-result' && tasks.has(event.taskId))
      for (const line of Reported.safeParse(event.result).data?.report ?? []) lines.add(line);
    options.emit(event);
  };
  const { exitCode } = await run({ ...options, playbooks, emit, allowNoHosts: true }, gate);
  return exitCode === exitCodes.ok ? [...lines] : undefined;
}

/**
 * Runs `hlb plan`, which previews all rollouts of the playbooks from the current state of the hosts, without changing
 * anything.
 */
export async function plan(paths: readonly string[], options: PlanOptions, system: System): Promise<number> {
  const input = await loadInput(paths, options, system);
  const limit = options.limit === undefined ? undefined : limitHosts(options.limit, input.inventory);
  const { supposed, diagnostics } = readWhatIfs(options.whatIf ?? [], input.inventory);
  const setting = {
    input,
    diagnostics: [...(limit?.diagnostics ?? []), ...limitProblems(input, options.limit), ...diagnostics],
    options,
    limit: limit === undefined ? undefined : new Set(limit.hosts),
    system,
  };
  return readOnlyRun(setting, async ({ run, gate, preparer, signal, refuse }) => {
    // With --what-if, the preview is about other hosts than those that would answer.
    const report = supposed.length === 0 ? await preflightReport(run.options, gate) : [];
    if (report === undefined) return exitCodes.refused;
    const rollouts = await previewRollouts(run, supposed, runPlay, preparer(run));
    if (signal.aborted) return exitCodes.interrupted;
    if (!rollouts.ok) {
      const { message, at } = rollouts.error;
      return refuse([{ ...problem('cli/no-plan', message), ...(at === undefined ? {} : { at }) }]);
    }
    if (rollouts.value.length === 0) {
      const help = '"hlb play --check" shows what any playbook would change; "hlb doc rolling" describes rollouts';
      return refuse([
        problem('cli/no-rollout', 'No play, role or block with "rolling" has a host of the inventory', help),
      ]);
    }
    const paint = painter(options.color && system.out.color, { ...system.out, redact: input.redactor.text });
    const text =
      options.json === true
        ? JSON.stringify({ ...planJson(rollouts.value), report }, null, 2)
        : [
            report.flatMap((line) => wrapped(line, '  ', paint)),
            ...rollouts.value.map((rollout) => planText(rollout, paint)),
          ]
            .filter((lines) => lines.length > 0)
            .map((lines) => lines.join('\n'))
            .join('\n\n');
    system.out.write(`${forTerminal(input.redactor.text(text), options.color)}\n`);
    return rollouts.value.some((rollout) => rollout.refused) ? exitCodes.refused : exitCodes.ok;
  });
}
