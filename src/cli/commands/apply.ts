import type { Command } from 'commander';
import type { ApplyOptions } from '../due/show.ts';
import { addDeadlineOption } from './deadline.ts';
import type { End } from './end.ts';
import { addAllowOption, addInputOptions, positiveInteger } from '../option-values.ts';
import { addReportOptions } from '../play/add-options.ts';
import { addReachOptions } from '../reach-options.ts';
import type { System } from '../../system/system.ts';

export function addApply(program: Command, system: System, end: End): void {
  const command = addAllowOption(
    addInputOptions(
      program
        .command('apply')
        .summary('create the cluster, add nodes, change settings, renew certificates')
        .description('list the playbooks that are pending on the cluster, ask, and run them'),
    ),
  )
    .optionsGroup('Run:')
    .option('-y, --yes', 'do not ask')
    .option('-l, --limit <pattern>', 'only the pending changes of these hosts')
    .option('-D, --diff', 'show what changes in files')
    .option('--plan <file>', 'run only if the plan still equals the one that "hlb plan --out" has saved')
    .option('-f, --forks <count>', 'how many hosts to work on at once', positiveInteger, 20);
  addDeadlineOption(command, system.clock);
  addReportOptions(addReachOptions(command))
    .addHelpText(
      'after',
      [
        '',
        'Exit codes:',
        '  0 up to date   3 refused or not confirmed   10 other changes are pending now',
        '',
        'Examples:',
        '  hlb apply',
        '  hlb apply --limit w3',
        '  hlb plan --out plan.json && hlb apply --plan plan.json --yes',
      ].join('\n'),
    )
    .action(async (options: ApplyOptions, own: Command) => {
      const { applyDue } = await import('../due/show.ts');
      const { givenOptions } = await import('../play/command-text.ts');
      end(await applyDue(options, givenOptions(own), system));
    });
}
