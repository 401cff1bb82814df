import type { Command } from 'commander';
import { addDeadlineOption } from './deadline.ts';
import { addAllowOption, addPlaybookOptions, collectList, type End } from '../option-values.ts';
import { addForksOptions, addLimitOption, addReportOptions } from '../play/add-options.ts';
import type { PlayOptions } from '../play/options.ts';
import { addReachOptions } from '../reach-options.ts';
import type { System } from '../../system/system.ts';

export function addPlay(program: Command, system: System, end: End): void {
  const command = program
    .command('play')
    .argument('<playbooks...>', 'playbooks to run, one after the other')
    .description('run playbooks; everything is checked before the first connection is opened');
  addLimitOption(addAllowOption(addPlaybookOptions(command)));
  command
    .optionsGroup('Tasks:')
    .option('-t, --tags <tags>', 'only tasks with one of these tags; repeatable', collectList)
    .option('--skip-tags <tags>', 'no tasks with one of these tags; repeatable', collectList)
    .option('--start-at-task <name>', 'begin with this task')
    .option('--force-handlers', 'run notified handlers also on hosts that failed')
    .option('--allow-no-hosts', 'exit code 0 instead of 5 if no play matches a host')
    .option('--resume', 'continue the last run of these playbooks, without repeating the commands that it finished')
    .option(
      '--resume-anyway',
      'the same, even if playbooks, inventory or options have changed, or a command was interrupted',
    )
    .option('--list-hosts', 'print the hosts of each play and end')
    .option('--list-tasks', 'print the tasks and end')
    .option('--list-tags', 'print the tags and end')
    .option('--syntax-check', 'check everything without connecting and end, as "hlb check" does');
  addForksOptions(command)
    .option('-y, --yes', 'do not ask before a disruptive or irreversible operation')
    .option('--no-fuse', 'send each task to the hosts separately; slower, with the same results');
  addDeadlineOption(command, system.clock);
  addReachOptions(command);
  addReportOptions(command)
    .addHelpText(
      'after',
      [
        '',
        'Examples:',
        '  hlb play site.yml -i inventory',
        '  hlb play site.yml -i inventory --check --diff --limit web',
        '  hlb play site.yml -i inventory --tags config -e version=1.2 -bK',
        '  hlb play site.yml -i inventory --resume',
        '  hlb play site.yml -i inventory --limit @failed',
        '  hlb play site.yml -i inventory --json | jq \'select(.type == "host-result")\'',
      ].join('\n'),
    )
    .action(async (playbooks: string[], options: PlayOptions, own: Command) => {
      const { play } = await import('../play/play.ts');
      const { commandTextOf, sharedOptions } = await import('../play/command-text.ts');
      const { offerSettings } = await import('../verbs/setting-edits.ts');
      end(
        await play(playbooks, options, system, {
          given: sharedOptions(own),
          command: (hides) => commandTextOf(own, hides),
          afterwards: (input) => offerSettings(input, options, system),
        }),
      );
    });
}
