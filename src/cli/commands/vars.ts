import type { Command } from 'commander';
import type { End } from './end.ts';
import { addPlaybookOptions, addOutputOptions, collect } from '../option-values.ts';
import type { System } from '../../system/system.ts';
import type { VarsOptions } from '../vars/show-vars.ts';

export function addVars(program: Command, system: System, end: End): void {
  const command = program
    .command('vars')
    .argument('<host>', 'a host of the inventory')
    .argument('[name]', 'one variable; without it, all are shown')
    .description(
      'show the value of each variable of a host, where it is defined, and which other definitions it overrides',
    );
  addPlaybookOptions(command)
    .option(
      '--playbook <file>',
      'include the variables of the first play in this playbook that has the host, with its roles and files, and group_vars and host_vars beside the playbook; repeatable',
      collect,
    )
    .option('--task <name>', 'include the variables of this task of the playbook, of its blocks and of its role');
  addOutputOptions(
    command
      .optionsGroup('Output:')
      .option('--json', 'as JSON')
      .option('--show-secrets', 'show passwords and values from vaults'),
  ).action(async (host: string, name: string | undefined, options: VarsOptions) => {
    const { showVars } = await import('../vars/show-vars.ts');
    end(await showVars(host, name, options, system));
  });
}
