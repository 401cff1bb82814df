import { type Command, Option } from 'commander';
import type { System } from '../../system/system.ts';
import { addAllowOption, addInputOptions, type End, positiveInteger } from '../option-values.ts';
import { addReadOnlyOptions } from '../reach-options.ts';
import type { StatusOptions } from '../status/options.ts';

export function addStatus(program: Command, system: System, end: End): void {
  const command = program
    .command('status')
    .summary('show nodes, API, etcd, certificates and backups, also as metrics')
    .description(
      'show the nodes, the API, etcd, the next expiry of a certificate, the last backup, and what is broken; changes nothing',
    );
  addAllowOption(addInputOptions(command))
    .optionsGroup('Look:')
    .option('-w, --watch', 'update the table until Ctrl-C')
    .option('--interval <seconds>', 'with --watch: seconds between two updates', positiveInteger, 2)
    .option('--min <count>', 'live API servers that every node needs', positiveInteger, 1)
    .option('--backends', "show haproxy's columns for each backend of each node")
    .option('--balancers-only', 'ask only what the guards ask, and do not look for what else is broken');
  addReadOnlyOptions(command, 'one line of JSON for each update')
    .addOption(
      new Option(
        '--prometheus [file]',
        "print metrics for Prometheus, or replace this file in one step, for node_exporter's textfile collector",
      ).conflicts(['json', 'watch', 'backends', 'balancersOnly']),
    )
    .addHelpText(
      'after',
      [
        '',
        'Exit codes:',
        '  0 the cluster works         3 something is broken, or a node has too few API servers',
        '  4 a host does not answer    5 bad input, nothing was asked',
        '  With --prometheus, 0 means that the metrics are written, also for a broken cluster.',
        '',
        'Examples:',
        '  hlb status -i inventory',
        '  hlb status -i inventory --watch',
        "  hlb status -i inventory --json | jq '.margin'",
        '  hlb status -i inventory --prometheus /var/lib/prometheus/node-exporter/hlb.prom',
      ].join('\n'),
    )
    .action(async (options: StatusOptions, own: Command) => {
      const { status } = await import('../status/status.ts');
      const { givenOptions } = await import('../play/command-text.ts');
      end(await status(options, givenOptions(own), system));
    });
}
