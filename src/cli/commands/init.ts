import type { Command } from 'commander';
import type { End } from './end.ts';
import type { InitOptions } from '../init/init.ts';
import type { System } from '../../system/system.ts';

export function addInit(program: Command, system: System, end: End): void {
  program
    .command('init')
    .summary('create a project for new hosts')
    .argument('[folder]', 'the folder to write to', '.')
    .description('write the files of a new project: inventory, settings and a first playbook')
    .option('--control-plane <hosts>', 'its control planes, such as cp1=192.0.2.11,cp2=192.0.2.12')
    .option('--workers <hosts>', 'its workers, in the same form')
    .option('-u, --user <name>', 'log in as this user; root when left out')
    .option('--from <inventory>', 'take the hosts from an inventory of Ansible or Kubespray')
    .addHelpText(
      'after',
      [
        '',
        'Examples:',
        '  hlb init',
        '  hlb init prod --control-plane cp1=192.0.2.11,cp2=192.0.2.12 --workers w1=192.0.2.21 -u admin',
        '  hlb init prod --from kubespray/inventory/mycluster',
      ].join('\n'),
    )
    .action(async (folder: string, options: InitOptions) => {
      const { init } = await import('../init/init.ts');
      end(await init(folder, options, system));
    });
}
