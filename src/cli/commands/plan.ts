import type { Command } from 'commander';
import type { End } from './end.ts';
import { addAllowOption, addPlaybookOptions, collect } from '../option-values.ts';
import type { PlanOptions } from '../plan/options.ts';
import type { System } from '../../system/system.ts';
import { addReadOnlyOptions } from './read-only-options.ts';

export function addPlan(program: Command, system: System, end: End): void {
  const command = program
    .command('plan')
    .summary('show what differs between the inventory and the cluster')
    .argument('[playbooks...]', 'playbooks whose rollouts to preview')
    .description(
      'list the playbooks that are pending on the cluster; with playbooks, preview their rollouts: the batches, the verdicts of the guards, and each single failure that would stop them; changes nothing',
    );
  addAllowOption(addPlaybookOptions(command))
    .option('-l, --limit <pattern>', 'change only the hosts of this pattern; guards still ask all hosts')
    .optionsGroup('Look:')
    .option('--exit-code', 'without playbooks: exit code 10 if something is pending')
    .option('--out <file>', 'without playbooks: save the plan for "hlb apply --plan"')
    .option('--what-if <host=state>', 'suppose that a host is down, or up, such as cp2=down; repeatable', collect);
  addReadOnlyOptions(command, 'the plan as JSON')
    .addHelpText(
      'after',
      [
        '',
        'Exit codes:',
        '  0 the guards allow every batch   3 a guard would refuse, or something is broken   5 bad input',
        '',
        'Examples:',
        '  hlb plan -i inventory',
        '  hlb plan playbooks/update-backends.yml -i inventory',
        '  hlb plan playbooks/update-backends.yml -i inventory --what-if cp2=down',
      ].join('\n'),
    )
    .action(async (playbooks: string[], options: PlanOptions, own: Command) => {
      if (playbooks.length === 0) {
        const { showDue } = await import('../due/show.ts');
        const { givenOptions } = await import('../play/command-text.ts');
        return end(await showDue(options, givenOptions(own), system));
      }
      const { plan } = await import('../plan/plan.ts');
      end(await plan(playbooks, options, system));
    });
}
