import type { Command } from 'commander';
import type { System } from '../../system/system.ts';
import {
  addAllowOption,
  addInventoryOptions,
  addOutputOptions,
  addPlaybookOptions,
  collect,
  type End,
  type InputOptions,
  type OutputOptions,
} from '../option-values.ts';
import type { InventoryOptions } from '../vars/show-inventory.ts';
import type { VarsOptions } from '../vars/show-vars.ts';

export function addCheck(program: Command, system: System, end: End): void {
  const command = program
    .command('check')
    .argument('[playbooks...]', 'playbooks to check; without one, only the inventory is checked')
    .description('find every mistake in playbooks and inventory without connecting to any host (exit code 0 or 5)');
  addAllowOption(addPlaybookOptions(command))
    .optionsGroup('Another tree:')
    .option('--untrusted', 'execute nothing of the project and open no vault, as for a pull request')
    .option(
      '--explain-unsupported <dir>',
      'list the parts of an Ansible project that hlb can run unchanged, and the reasons for the others',
    );
  addOutputOptions(command.optionsGroup('Output:')).action(
    async (playbooks: string[], options: InputOptions & OutputOptions & { readonly explainUnsupported?: string }) => {
      if (options.explainUnsupported !== undefined) {
        const { explainUnsupported } = await import('../check/explain-unsupported.ts');
        return end(await explainUnsupported(options.explainUnsupported, options, system));
      }
      const { check } = await import('../check/check.ts');
      end(await check(playbooks, options, system));
    },
  );
}

export function addInventory(program: Command, system: System, end: End): void {
  const command = addInventoryOptions(
    program
      .command('inventory')
      .description('show the hosts, groups and variables of an inventory, in the format of ansible-inventory'),
  )
    .optionsGroup('What to show (one of them):')
    .option('--list', 'all groups, hosts and variables as JSON')
    .option('--graph [group]', 'the tree of groups and hosts, from a group down')
    .option('--host <name>', 'the variables of one host as JSON')
    .option('--vars', 'with --graph: the variables as well');
  addOutputOptions(command.optionsGroup('Output:')).action(async (options: InventoryOptions) => {
    const given = [options.list, options.graph, options.host].filter((one) => one !== undefined);
    if (given.length !== 1) command.error('error: expected one of --list, --graph and --host');
    const { showInventory } = await import('../vars/show-inventory.ts');
    end(await showInventory(options, system));
  });
}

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
