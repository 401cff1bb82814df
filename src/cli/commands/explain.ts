import type { Command } from 'commander';
import type { End } from './end.ts';
import type { System } from '../../system/system.ts';

export function addExplain(program: Command, system: System, end: End): void {
  program
    .command('explain')
    .argument('[code]', 'such as yaml/duplicate-key; without it, all codes are listed')
    .description('explain a diagnostic and how to fix it')
    .action(async (code: string | undefined) => {
      const { explain } = await import('../help/explain.ts');
      end(explain(code, system));
    });
}
