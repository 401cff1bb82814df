import type { Command } from 'commander';
import type { End } from './end.ts';
import type { System } from '../../system/system.ts';

export function addDoc(program: Command, system: System, end: End): void {
  program
    .command('doc')
    .argument(
      '[name]',
      '"settings", or a setting, module, guard, keyword, filter, test, lookup or function; without it, all names are listed',
    )
    .description('print the reference of a setting, module, keyword, filter and others')
    .action(async (name: string | undefined) => {
      const { doc } = await import('../help/doc.ts');
      end(doc(name, system));
    });
}
