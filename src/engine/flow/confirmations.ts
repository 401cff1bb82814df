import type { Location } from '../../core/source.ts';
import type { Entry, Play, Rolling } from '../../project/playbook/tree.ts';
import type { RunContext } from '../context.ts';
import { openPlay } from '../play/open-play.ts';
import { selects } from '../play/selection.ts';
import { leaves } from '../../project/playbook/select.ts';
import { findRollouts } from '../rollout/find-rollouts.ts';
import { missingTerminal } from '../rollout/pause.ts';
import { pauseOf } from '../rollout/settings.ts';
import { createRunContext } from './run-context.ts';

const pauses = (rolling: Rolling | undefined): boolean => (rolling?.pause ?? rolling?.operationPause) !== undefined;

const hasPause = (entries: readonly Entry[]): boolean =>
  entries.some(
    (one) => one.kind === 'block' && (pauses(one.rolling) || hasPause([...one.entries, ...one.rescue, ...one.always])),
  );

const mayPause = ({ rolling, sections }: Play): boolean =>
  pauses(rolling) || sections.some(({ entries }) => hasPause(entries));

/**
 * Finds, before the first play, a rollout that would wait for a confirmation without a terminal. What cannot be known yet,
 * such as the content of an include, is left to the start of that rollout.
 */
export async function findConfirmationWithoutTerminal({
  options,
  modelVariables,
}: RunContext): Promise<{ readonly message: string; readonly place: Location } | undefined> {
  if (options.controller.canAsk || options.check) return undefined;
  // A context of its own keeps the hosts out of the recap.
  const quiet = { ...createRunContext({ ...options, emit: () => undefined }), modelVariables };
  for (const play of options.playbooks.flatMap(({ plays }) => plays).filter(mayPause)) {
    const opened = await openPlay(quiet, { ...play, varsPrompt: [] });
    const context = opened.ok ? opened.value?.context : undefined;
    const host = context?.hosts[0];
    if (context === undefined || host === undefined) continue;
    for (const { rolling, entries, batchOf } of findRollouts(context)) {
      if (!leaves(entries).some((one) => selects(context, one))) continue;
      const pause = await pauseOf(rolling, host, batchOf([host]));
      const message = pause.ok ? missingTerminal(rolling, pause.value, options) : undefined;
      if (message !== undefined) return { message: `Nothing was changed. ${message}`, place: rolling.at };
    }
  }
  return undefined;
}
