import type { Command } from 'commander';
import type { End } from './end.ts';
import type { System } from '../../system/system.ts';

export function addPlaybooks(program: Command, system: System, end: End): void {
  const command = program
    .command('playbooks')
    .description('list the playbooks that come with hlb; "hlb play NAME" runs them in any folder')
    .action(async () => {
      const { listPlaybooks } = await import('../help/playbooks.ts');
      end(listPlaybooks(system));
    });
  command
    .command('copy')
    .argument('<name>', 'such as bootstrap.yml')
    .description('copy a playbook with its roles into this folder, so that you can adapt it')
    .action(async (name: string) => {
      const { copyPlaybook } = await import('../help/playbooks.ts');
      end(copyPlaybook(name, system));
    });
}
