import type { Command } from 'commander';
import type { System } from '../../system/system.ts';
import type { AdoptOptions } from '../adopt/options.ts';
import { addOutputOptions, addVaultOptions, collect, positiveInteger } from '../option-values.ts';
import { addReachOptions } from '../reach-options.ts';
import type { End } from './end.ts';

export function addAdopt(program: Command, system: System, end: End): void {
  const command = program
    .command('adopt')
    .summary('report on a running kubeadm cluster, and create a project for it')
    .argument('<host>', 'one control plane of the cluster, as [user@]host[:port]')
    .argument('[folder]', 'the folder to write to', '.')
    .description('report on a running kubeadm cluster and write a project for it; changes nothing on any host')
    .optionsGroup('Nodes:')
    .option('--node <name=login>', 'where to log in to a Node, such as w1=admin@192.0.2.21; repeatable', collect)
    .option('--from <inventory>', 'take the SSH variables of the nodes from an inventory of Ansible or Kubespray')
    .option('-J, --jump <host>', 'reach the nodes through this jump host, as "ssh -J" does')
    .option('-e, --extra-vars <vars>', 'settings or SSH variables for the new inventory; repeatable', collect)
    .option('-f, --forks <count>', 'how many hosts are asked at once', positiveInteger, 20);
  addVaultOptions(command.optionsGroup('Secrets (without one of these, hlb makes a password file):'));
  addOutputOptions(addReachOptions(command).optionsGroup('Output:'))
    .addHelpText(
      'after',
      [
        '',
        'Exit codes:',
        '  0 the project is written   2 the host is no working control plane of kubeadm',
        '  3 only the report is written, since hlb does not change this cluster',
        '  4 a node was not reached   5 bad input',
        '',
        'Examples:',
        '  hlb adopt admin@192.0.2.11',
        '  hlb adopt admin@cp1 prod --jump bastion.example.org --node w1=192.0.2.21',
      ].join('\n'),
    )
    .action(async (controlPlane: string, folder: string, options: AdoptOptions) => {
      const { adopt } = await import('../adopt/adopt.ts');
      end(await adopt(controlPlane, folder, options, system));
    });
}
