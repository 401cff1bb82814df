import { type Command, InvalidArgumentError } from 'commander';
import type { System } from '../../system/system.ts';
import { addInputOptions, addOutputOptions, type End, positiveInteger } from '../option-values.ts';
import { addReachOptions } from '../reach-options.ts';
import type { SupportBundleOptions } from '../support-bundle/support-bundle.ts';

export function addSupportBundle(program: Command, system: System, end: End): void {
  const command = program
    .command('support-bundle')
    .summary('collect findings and logs for a bug report')
    .description(
      'collect the status, the plan and the logs of kubelet, containerd, haproxy, etcd and the control plane into one archive without secrets, for a bug report; changes nothing',
    );
  addInputOptions(command)
    .optionsGroup('Contents:')
    .option('-o, --output <file>', 'the new archive; default: hlb-support-TIME.tar.gz', fileName)
    .option('-l, --limit <pattern>', 'only the logs of these hosts')
    .option('--lines <count>', 'the newest lines of each log', lineCount, 2000)
    .option('-f, --forks <count>', 'how many hosts are asked at once', positiveInteger, 20);
  addOutputOptions(addReachOptions(command).optionsGroup('Output:'))
    .addHelpText(
      'after',
      [
        '',
        'It removes the secrets of the project, the values of Secrets, and whatever looks like a key, a token or a password.',
        'The names and addresses of hosts, pods and users stay.',
        '',
        'Exit codes:',
        '  0 the archive is written, also for a broken cluster; its README.txt lists what is missing   5 bad input',
        '',
        'Examples:',
        '  hlb support-bundle -i inventory',
        '  hlb support-bundle -i inventory --limit control_plane,w3 --lines 10000 -o report.tar.gz',
      ].join('\n'),
    )
    .action(async (options: SupportBundleOptions) => {
      const { supportBundle } = await import('../support-bundle/support-bundle.ts');
      end(await supportBundle(options, program.version() ?? '', system));
    });
}

function lineCount(text: string): number {
  const count = positiveInteger(text);
  if (count <= 20_000) return count;
  throw new InvalidArgumentError('Expected at most 20000.');
}

function fileName(text: string): string {
  if (text !== '-' && text !== '') return text;
  throw new InvalidArgumentError('Expected the name of a file, such as report.tar.gz.');
}
