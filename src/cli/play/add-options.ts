import { type Command, Option } from 'commander';
import { addOutputOptions, count, integer, positiveInteger } from '../option-values.ts';

/** Adds `--limit`, which playbooks and ad-hoc commands share. */
export function addLimitOption(command: Command): Command {
  return command.option('-l, --limit <pattern>', 'only the hosts of this pattern, such as web:!w3 or @failed.txt');
}

/** Adds `--lock-timeout`. The refusal by a lock advises it, so every command that changes hosts needs it. */
export function addLockOption(command: Command): Command {
  return command.option(
    '--lock-timeout <seconds>',
    'how long to wait for a host that another run is changing',
    integer,
    60,
  );
}

export function addForksOptions(command: Command): Command {
  return addLockOption(command.optionsGroup('Run:'))
    .option('-C, --check', 'change nothing: show what would change, and what is unknown')
    .option('--exit-code', 'with --check: exit code 10 if changes are pending or unknown')
    .option('-D, --diff', 'show what changes in files')
    .option('-f, --forks <count>', 'how many hosts to work on at once', positiveInteger, 20);
}

export function addRunOptions(command: Command): Command {
  return addForksOptions(addLimitOption(command));
}

/** Adds the options for the output of a run. */
export function addReportOptions(command: Command): Command {
  return addOutputOptions(
    command
      .optionsGroup('Output:')
      .addOption(
        new Option(
          '--view <view>',
          "auto: the phases of hlb's playbooks, and the tasks of yours; the others always list tasks",
        )
          .choices(['auto', 'lines', 'terminal'])
          .default('auto'),
      )
      .option('--json', 'each event as one line of JSON on stdout')
      .option('--junit <file>', 'write a JUnit report to this file as well')
      .option('--report <file>', 'write a page for browsers to this file as well')
      .option('-v, --verbose', 'a line for each host with its result; -vv prints complete results', count)
      .option('-q, --quiet', 'print only the recap'),
  );
}
