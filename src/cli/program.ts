import { readFileSync } from 'node:fs';
import { Command, CommanderError } from 'commander';
import { exitCodes } from '../core/exit-codes.ts';
import { addAdHoc } from './commands/ad-hoc.ts';
import { addAdopt, addApply, addDoctor, addInit, addPlan } from './commands/cluster.ts';
import { addStatus } from './commands/status.ts';
import { addCheck, addInventory, addVars } from './commands/input.ts';
import { addCollect } from './commands/collect.ts';
import { addCompletion, addDoc, addExplain, addPlaybooks, addSchema } from './commands/reference.ts';
import { addKubeconfig } from './commands/kubeconfig.ts';
import { addLab } from './commands/lab.ts';
import { addLock, addRuns } from './commands/runs.ts';
import { addPlay } from './commands/play.ts';
import { addSupportBundle } from './commands/support-bundle.ts';
import { addVault } from './commands/vault.ts';
import type { End } from './option-values.ts';
import type { System } from '../system/system.ts';
import { addVerbs } from './commands/verbs.ts';

/**
 * Creates the command-line parser. Commands are imported only when they run, so that help and version are fast.
 * With `wanted`, the first argument, it may leave out other commands: defining all of them takes 7 ms.
 */
export function createProgram(system: System, end: End, wanted?: string): Command {
  const program = new Command('hlb')
    .description(
      'Agentless orchestration for kubeadm clusters: Ansible-style playbooks, checked before the first connection, and rollouts that keep a live API backend for every node unless you allow downtime.',
    )
    .version(version(), '-V, --version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .helpCommand('help [command]', 'print the help of a command')
    // Arguments after the host of `lab exec` belong to the command that it runs.
    .enablePositionalOptions()
    .configureOutput({
      writeOut: (text) => system.out.write(text),
      writeErr: (text) => system.err.write(text),
      outputError: (text, write) =>
        write(
          text
            .replace(/unknown option '--dry-run'\n/, '$&(Use "hlb plan", or --check with a playbook)\n')
            .replace(/unknown command '(.+\.ya?ml)'\n/, '$&(Did you mean play $1?)\n')
            .replace(
              /too many arguments for 'run'.*\n/,
              '$&(A command follows -a, in quotes: -a "systemctl status nginx")\n',
            ),
        ),
    })
    .showSuggestionAfterError()
    .showHelpAfterError('(--help lists all commands and options)')
    .exitOverride()
    .hook('preAction', async (_, command) => {
      const { applySettings } = await import('./settings/apply.ts');
      if (!applySettings(command, system))
        throw new CommanderError(exitCodes.badInput, 'hlb.settings', 'Wrong settings');
    });
  program
    .command('version')
    .description('print the version')
    .action(() => system.out.write(`${version()}\n`));
  const commands = [
    addPlay,
    addPlan,
    addApply,
    addStatus,
    addKubeconfig,
    addPlaybooks,
    addInit,
    addAdopt,
    addDoctor,
    addSupportBundle,
    addCollect,
    addCheck,
    addInventory,
    addAdHoc,
    addVars,
    addVault,
    addRuns,
    addLock,
    addLab,
    addSchema,
    addVerbs,
    addDoc,
    addExplain,
    // The last one, because it describes all others.
    addCompletion,
  ];
  for (const add of commands) {
    add(program, system, end);
    if (program.commands.some((command) => command.name() === wanted)) break;
  }
  program.helpInformation = () => overview(program);
  return program;
}

/** These get a line each. All others are only named, so that the help fits a screen. */
const described = [
  'init',
  'adopt',
  'plan',
  'apply',
  'status',
  'kubeconfig',
  'runs',
  'support-bundle',
  'upgrade',
  'drain',
  'remove',
  'reboot',
  'patch',
  'restart',
  'shutdown',
  'backup',
  'restore',
  'rotate',
  'reset',
];
/** The lines of "drain" and "shutdown" name these. */
const counterparts = ['uncordon', 'start'];
const forPlaybooks = ['play', 'check', 'playbooks', 'run', 'ping', 'facts', 'inventory', 'vars', 'vault'];

function overview({ commands }: Command): string {
  const summaries = new Map(commands.map((one) => [one.name(), one.summary() || one.description()]));
  const listed = [...described, ...counterparts, ...forPlaybooks];
  return [
    'Usage: hlb <command> [options]     "hlb help <command>" has options and examples',
    ...described.map((name) => `  ${name.padEnd(10)} ${summaries.get(name)}`),
    `Playbooks: ${forPlaybooks.join(' ')}`,
    `More:      ${[...summaries.keys()]
      .filter((name) => !listed.includes(name))
      .sort()
      .join(' ')}`,
    'Exit codes: 0 ok, 2 failed, 3 refused, 4 unreachable, 5 bad input, 10 pending',
    '',
  ].join('\n');
}

/** The commit that the bundle was made from; see bundle.mjs. */
declare const builtCommit: string;

function version(): string {
  const text = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  const number = /"version": "([^"]+)"/.exec(text)?.[1] ?? 'unknown';
  return typeof builtCommit === 'undefined' || builtCommit === '' ? number : `${number} (${builtCommit})`;
}
