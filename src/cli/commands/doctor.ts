import type { Command } from 'commander';
import type { ShowDueOptions } from '../due/show.ts';
import type { End } from './end.ts';
import { addAllowOption, addInputOptions } from '../option-values.ts';
import type { System } from '../../system/system.ts';
import { addReadOnlyOptions } from './read-only-options.ts';

export function addDoctor(program: Command, system: System, end: End): void {
  const command = program
    .command('doctor')
    .description(
      "list what is missing on the hosts for hlb's playbooks, with the commands that fix it; changes nothing",
    );
  addReadOnlyOptions(addAllowOption(addInputOptions(command)), 'the findings as JSON')
    .addHelpText(
      'after',
      ['', 'Exit codes:', '  0 nothing is missing   3 something is missing   5 bad input'].join('\n'),
    )
    .action(async (options: ShowDueOptions, own: Command) => {
      const { doctor } = await import('../due/show.ts');
      const { givenOptions } = await import('../play/command-text.ts');
      end(await doctor(options, givenOptions(own), system));
    });
}
