import type { Command } from 'commander';
import type { End } from './end.ts';
import { addInputOptions, positiveInteger } from '../option-values.ts';
import type { StatusOptions } from '../status/options.ts';
import type { System } from '../../system/system.ts';
import { addReadOnlyOptions } from './read-only-options.ts';

export function addStatus(program: Command, system: System, end: End): void {
  const command = program
    .command('status')
    .description(
      'show the balancers of a cluster with the API servers behind them, and which of these are live; changes nothing',
    );
  addInputOptions(command)
    .optionsGroup('Look:')
    .option('-w, --watch', 'update the table until Ctrl-C')
    .option('--interval <seconds>', 'with --watch: seconds between two updates', positiveInteger, 2)
    .option('--min <count>', 'live API servers that every node needs', positiveInteger, 1);
  addReadOnlyOptions(command, 'one line of JSON for each update')
    .addHelpText(
      'after',
      [
        '',
        'Exit codes:',
        '  0 every node has enough     3 a node has too few, or etcd has no quorum',
        '  4 a host does not answer    5 bad input, nothing was asked',
        '',
        'Examples:',
        '  hlb status -i inventory',
        '  hlb status -i inventory --watch',
        "  hlb status -i inventory --json | jq '.margin'",
      ].join('\n'),
    )
    .action(async (options: StatusOptions) => {
      const { status } = await import('../status/status.ts');
      end(await status(options, system));
    });
}
