import { type Command, InvalidArgumentError, Option } from 'commander';
import { expectedWait, pausePoints, waitOf } from '../../core/pause.ts';

function checkedWait(text: string): string {
  if (waitOf(text) === undefined) throw new InvalidArgumentError(`Expected ${expectedWait}.`);
  return text;
}

/** The options override the settings `rollout_pause` and `rollout_pause_after`. */
export const addPauseOptions = (command: Command): Command =>
  command
    .option(
      '--pause <time|confirm>',
      'between batches of nodes, wait for a time such as 10m, or ask (also with --yes); stop if the cluster degrades meanwhile',
      checkedWait,
    )
    .addOption(
      new Option(
        '--pause-after <batch>',
        'first: pause only after the first control plane and the first worker; without --pause, ask',
      )
        .choices(pausePoints)
        .implies({ pause: 'confirm' }),
    );
