import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { forTerminal } from '../../core/printable.ts';
import { createRedactor } from '../../core/redact.ts';
import { wrapped } from '../../core/wrapped.ts';
import { runPlay } from '../../engine/flow/play.ts';
import { previewRollouts } from '../../engine/rollout/preview-rollouts.ts';
import { limitHosts } from '../../inventory/patterns.ts';
import { loadInput } from '../input/load.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';
import { limitProblems } from '../input/operation-hosts.ts';
import { planJson } from './json.ts';
import type { PlanOptions } from './options.ts';
import { preflightReport } from './preflight.ts';
import { planText } from './text.ts';
import { readWhatIfs } from './what-if.ts';

/**
 * Runs `hlb plan`, which previews all rollouts of the playbooks from the current state of the hosts, without changing
 * anything.
 */
export async function plan(paths: readonly string[], options: PlanOptions, system: System): Promise<number> {
  const redactor = createRedactor();
  const input = await loadInput(paths, options, system, redactor);
  const limit = options.limit === undefined ? undefined : limitHosts(options.limit, input.inventory);
  const { supposed, diagnostics } = readWhatIfs(options.whatIf ?? [], input.inventory);
  const setting = {
    input,
    diagnostics: [...(limit?.diagnostics ?? []), ...limitProblems(input, options.limit), ...diagnostics],
    options,
    limit: limit === undefined ? undefined : new Set(limit.hosts),
    system,
    redactor,
  };
  return readOnlyRun(setting, async ({ run, runOptions, gate, addSurvey, signal, refuse }) => {
    // With --what-if, the preview is about other hosts than those that would answer.
    const report = supposed.length === 0 ? await preflightReport(runOptions, gate) : [];
    if (report === undefined) return exitCodes.refused;
    await addSurvey(run);
    const rollouts = await previewRollouts(run, supposed, runPlay);
    if (signal.aborted) return exitCodes.interrupted;
    if (!rollouts.ok) {
      const { message, at } = rollouts.error;
      return refuse([{ ...problem('cli/no-plan', message), ...(at === undefined ? {} : { at }) }]);
    }
    if (rollouts.value.length === 0) {
      const help = '"hlb play --check" shows what any playbook would change; docs/guide/plan.md says what is previewed';
      return refuse([
        problem('cli/no-rollout', 'No play, role or block with "rolling" has a host of the inventory', help),
      ]);
    }
    const paint = painter(options.color && system.out.color, { ...system.out, redact: redactor.text });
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
    system.out.write(`${forTerminal(redactor.text(text), options.color)}\n`);
    return rollouts.value.some((rollout) => rollout.refused) ? exitCodes.refused : exitCodes.ok;
  });
}
