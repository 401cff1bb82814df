import type { Failure } from '../../core/failure.ts';
import type { Assumption } from '../../core/assumption.ts';
import { ok, type Result } from '../../core/result.ts';
import { tasksIn } from '../../project/playbook/tasks-in.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { constantOf } from '../../language/vars/constant.ts';
import type { RunContext } from '../context.ts';
import type { RunOptions } from '../options.ts';
import { openPlay } from '../play/open-play.ts';
import { onlyReads } from '../task/assumptions.ts';
import { type RolloutPreview, dryRunRollout, emptyRollout } from './dry-run.ts';
import { findRollouts } from './find-rollouts.ts';
import { dueHosts } from './settings.ts';

/** Runs a play. It comes from the caller, because the flow of a run uses rollouts, and not the other way round. */
type RunPlay = (run: RunContext, play: Play) => Promise<unknown>;

/**
 * Previews all rollouts of the playbooks. Each preview supposes the server lists that the earlier rollouts will have
 * loaded, but no other changes of earlier plays. Stops after a refusal, as the run would. Plays with `check_mode: true`
 * do run, since `when` and `zone` of a rollout may read what they find. If these cannot be evaluated, all hosts take part.
 * `prepare` is called before each play, as a run calls its gate. Only `hear` gets the events of the plays that run.
 */
export async function previewRollouts(
  run: RunContext,
  supposed: readonly Assumption[],
  runPlay: RunPlay,
  prepare?: (play: Play) => Promise<unknown>,
  hear: RunOptions['emit'] = () => undefined,
): Promise<Result<readonly RolloutPreview[], Failure>> {
  const rollouts: RolloutPreview[] = [];
  const earlierPlays: string[] = [];
  let now = supposed;
  for (const play of run.options.playbooks.flatMap((playbook) => playbook.plays)) {
    await prepare?.(play);
    const { checkMode } = play.keywords;
    const isChecked = checkMode !== undefined && constantOf(checkMode) === true;
    if (isChecked && play.rolling === undefined) {
      const quiet = { ...run, options: { ...run.options, emit: hear } };
      await runPlay(quiet, play);
      // A later play may select the groups that this one has made.
      run.inventory = quiet.inventory;
      for (const host of run.states.values()) host.stopped = undefined;
    }
    const opened = await openPlay(run, play);
    if (!opened.ok) return opened;
    if (opened.value === undefined) continue;
    const { context } = opened.value;
    const batch = { play: context, hosts: context.hosts, size: context.hosts.length };
    for (const found of findRollouts(context)) {
      const due = await dueHosts(found, context.hosts, batch);
      const [first, ...others] = due.ok ? due.value : context.hosts;
      if (first === undefined) {
        rollouts.push(emptyRollout(found, now));
        continue;
      }
      const { zone: _, ...withoutZone } = found.rolling;
      const known = due.ok ? found : { ...found, rolling: withoutZone };
      const preview = await dryRunRollout(known, [first, ...others], batch, now);
      if (!preview.ok) return preview;
      if (preview.value.refused) return ok([...rollouts, { ...preview.value, earlierPlays }]);
      rollouts.push(preview.value);
      now = preview.value.leaves;
    }
    if (!isChecked && play.sections.some(({ entries }) => tasksIn(entries).some(({ module }) => !onlyReads(module))))
      earlierPlays.push(context.name);
  }
  return ok(rollouts);
}
