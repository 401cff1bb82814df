import { type Command, Option } from 'commander';
import type { System } from '../../system/system.ts';
import { addAllowOption, addPlaybookOptions, type End, integer, positiveInteger } from '../option-values.ts';
import { addLimitOption, addLockOption, addReportOptions } from '../play/add-options.ts';
import { addReachOptions } from '../reach-options.ts';
import { flagsOf, type Verb, verbs } from '../verbs/table.ts';
import { addDeadlineOption } from './deadline.ts';
import { addPauseOptions } from './pause.ts';

const argumentTexts: Readonly<Record<NonNullable<Verb['argument']>, string>> = {
  '<hosts...>': 'names of hosts in the inventory',
  '[hosts...]': 'hosts or groups of the inventory',
  '[version]': 'such as v1.35.1; by default "kubernetes_version" of the inventory',
  '[file]': 'a backup or a plain snapshot; by default the newest backup',
  '<addon>': 'the name that it had in "addons"',
};

export function addVerbs(program: Command, system: System, end: End): void {
  program.command('rotate').description('replace the CA of the cluster, or the encryption key of its Secrets');
  program.command('addon').description('uninstall or forget an add-on that has left the inventory');
  for (const verb of verbs) {
    const [first = '', second] = verb.name.split(' ');
    const parent = program.commands.find((one) => one.name() === first) ?? program;
    const command = parent.command(second ?? first).description(verb.summary);
    if (verb.argument !== undefined) command.argument(verb.argument, argumentTexts[verb.argument]);
    const flags = flagsOf(verb).map(({ name, flag, type, description }) => {
      const option = new Option(
        type === 'bool' ? flag : `${flag} <value>`,
        description.replace(/^./, (one) => one.toLowerCase()),
      );
      command.addOption(type === 'int' ? option.argParser(integer) : option);
      return [name, option.attributeName()] as const;
    });
    if (verb.name === 'remove') command.option('--dead', 'the machines do not answer, and will never come back');
    if (verb.name === 'upgrade')
      addLimitOption(
        command.option('--reversible', 'upgrade only the control planes, in a way that --undo takes back'),
      );
    if (['upgrade', 'reboot', 'patch'].includes(verb.name)) addDeadlineOption(command, system.clock);
    if (['upgrade', 'reboot', 'patch', 'restart'].includes(verb.name)) addPauseOptions(command);
    addAllowOption(command)
      .option('--dry-run', 'run the checks and show the plan; change nothing')
      .option('-y, --yes', 'answer yes to every question')
      .option('-f, --forks <count>', 'how many hosts to work on at once', positiveInteger, 20);
    addReportOptions(addReachOptions(addPlaybookOptions(addLockOption(command))))
      .addHelpText('after', examplesOf(verb))
      // Otherwise "backup --dry-run verify" would silently drop the option.
      .hook('preSubcommand', (own, sub) => {
        if (own.options.some((one) => own.getOptionValueSource(one.attributeName()) === 'cli'))
          own.error(`error: options come after "${verb.name} ${sub.name()}"`);
      })
      .action(async () => {
        const { runVerb } = await import('../verbs/run.ts');
        end(await runVerb(verb, command, new Map(flags), system));
      });
  }
}

function examplesOf({ name, examples, playbooks }: Verb): string {
  const width = Math.max(...Object.keys(examples).map((words) => words.length));
  const lines = Object.entries(examples).map(([words, does]) => `  hlb ${name} ${words.padEnd(width)}   # ${does}`);
  return ['', 'Examples:', ...lines, '', `Its steps: ${playbooks.map((one) => `hlb doc ${one}`).join(', ')}`].join(
    '\n',
  );
}
