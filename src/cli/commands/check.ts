import type { Command } from 'commander';
import type { End } from './end.ts';
import {
  addAllowOption,
  addPlaybookOptions,
  addOutputOptions,
  type InputOptions,
  type OutputOptions,
} from '../option-values.ts';
import type { System } from '../../system/system.ts';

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
