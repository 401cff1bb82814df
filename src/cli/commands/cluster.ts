import type { Command } from 'commander';
import type { System } from '../../system/system.ts';
import type { AdoptOptions } from '../adopt/options.ts';
import type { ApplyOptions, ShowDueOptions } from '../due/show.ts';
import type { InitOptions } from '../init/init.ts';
import {
  addAllowOption,
  addInputOptions,
  addOutputOptions,
  addPlaybookOptions,
  addVaultOptions,
  collect,
  type End,
  positiveInteger,
} from '../option-values.ts';
import type { PlanOptions } from '../plan/plan.ts';
import { addLockOption, addReportOptions } from '../play/add-options.ts';
import { addReachOptions, addReadOnlyOptions } from '../reach-options.ts';
import { addDeadlineOption } from './deadline.ts';
import { addPauseOptions } from './pause.ts';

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
    .option('--exit-code', 'without playbooks: exit code 10 for pending changes or drift')
    .option('-D, --diff', 'without playbooks: show the changes to files, settings and add-ons, without secrets')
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

export function addApply(program: Command, system: System, end: End): void {
  const command = addAllowOption(
    addPlaybookOptions(
      program
        .command('apply')
        .summary('create the cluster, add nodes, change settings, renew certificates')
        .description('list the playbooks that are pending on the cluster, ask, and run them'),
    ),
  )
    .optionsGroup('Run:')
    .option('-y, --yes', 'do not ask')
    .option('-l, --limit <pattern>', 'only the pending changes of these hosts')
    .option('-D, --diff', 'show what changes in files and objects')
    .option('--plan <file>', 'run only if the plan still equals the one that "hlb plan --out" has saved')
    .option('-f, --forks <count>', 'how many hosts to work on at once', positiveInteger, 20);
  addPauseOptions(addDeadlineOption(addLockOption(command), system.clock));
  addReportOptions(addReachOptions(command))
    .addHelpText(
      'after',
      [
        '',
        'Exit codes:',
        '  0 up to date   3 refused or not confirmed   10 other changes are pending now',
        '',
        'Examples:',
        '  hlb apply',
        '  hlb apply --limit w3',
        '  hlb plan --out plan.json && hlb apply --plan plan.json --yes',
      ].join('\n'),
    )
    .action(async (options: ApplyOptions, own: Command) => {
      const { applyDue } = await import('../due/show.ts');
      const { givenOptions } = await import('../play/command-text.ts');
      end(await applyDue(options, givenOptions(own), system));
    });
}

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
