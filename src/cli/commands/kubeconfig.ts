import { type Command, InvalidArgumentError, Option } from 'commander';
import { addInputOptions, addOutputOptions, type End, positiveInteger } from '../option-values.ts';
import type { KubeconfigOptions } from '../kubeconfig/options.ts';
import { addReachOptions } from '../reach-options.ts';
import type { System } from '../../system/system.ts';

export function addKubeconfig(program: Command, system: System, end: End): void {
  const command = program
    .command('kubeconfig')
    .summary('get a short-lived kubeconfig; list and revoke access')
    .description(
      'print or save a kubeconfig that works from this machine, with a short-lived certificate; list and revoke access',
    );
  const forIssuing = ['name', 'role', 'group', 'validFor', 'server', 'tunnel', 'output', 'merge', 'context'];
  addInputOptions(command)
    .optionsGroup('Certificate:')
    .option('--name <name>', 'the name of the user in the cluster; by default your name on this machine')
    .addOption(
      new Option('--role <role>', 'admin may do everything; view reads nodes and workloads, but no Secrets')
        .choices(['admin', 'view'])
        .default('admin'),
    )
    .addOption(
      new Option('--group <name>', 'instead of a role: a group with your own RBAC rules; cannot be revoked; repeatable')
        .argParser(addGroup)
        .conflicts('role'),
    )
    .addOption(
      new Option('--valid-for <time>', 'when it expires, from 10m to 365d').argParser(seconds).default(8 * 3600, '8h'),
    )
    .optionsGroup('Access:')
    .addOption(new Option('--list', 'show who has which access until when').conflicts(forIssuing))
    .addOption(new Option('--json', 'print that list as JSON').implies({ list: true }).conflicts(forIssuing))
    .addOption(
      new Option('--revoke <name>', 'end the rights of all kubeconfigs that this name has got so far').conflicts([
        ...forIssuing,
        'list',
        'json',
      ]),
    )
    .optionsGroup('Server:')
    .addOption(
      new Option('--server <url>', 'the API as this machine reaches it')
        .argParser(serverUrl)
        .default(undefined, 'the shared endpoint, or a control plane that answers'),
    )
    .addOption(
      new Option('--tunnel [port]', 'forward a port of 127.0.0.1 to the API over ssh, until Ctrl-C; for jump hosts')
        .argParser(positiveInteger)
        .conflicts('server'),
    )
    .optionsGroup('Output:')
    .option('-o, --output <file>', 'write this file, with mode 0600', fileName)
    .addOption(
      new Option('--merge', 'add a context to $KUBECONFIG or ~/.kube/config, and switch to it').conflicts('output'),
    )
    .addOption(
      new Option('--context <name>', 'the name of the context')
        .argParser(contextName)
        .default(undefined, 'NAME@CLUSTER'),
    );
  addReachOptions(addOutputOptions(command))
    .addHelpText(
      'after',
      [
        '',
        'Exit codes:',
        '  0 done                          2 no certificate that works, or access remains',
        '  4 the cluster does not answer   5 bad input, or a file that hlb must not replace',
        '',
        'Examples:',
        '  hlb kubeconfig -i inventory --merge',
        '  hlb kubeconfig -i inventory --merge --tunnel',
        '  hlb kubeconfig -i inventory --name ci --group deployers --valid-for 30m -o ci.kubeconfig',
        '  hlb kubeconfig -i inventory --name bob --role view --valid-for 30d -o bob.kubeconfig',
        '  hlb kubeconfig -i inventory --list',
        '  hlb kubeconfig -i inventory --revoke bob',
      ].join('\n'),
    )
    .action(async (options: KubeconfigOptions) => {
      const { kubeconfig } = await import('../kubeconfig/kubeconfig.ts');
      end(await kubeconfig(options, system));
    });
}

/** Kubernetes, kubeadm and hlb grant rights to these groups, and restore them or need them. system:monitoring only reads. */
const reservedGroup = /^(system:(?!monitoring$)|kubeadm:|hlb:)/;

function addGroup(group: string, before: readonly string[] | undefined): readonly string[] {
  if (group === '' || reservedGroup.test(group))
    throw new InvalidArgumentError(
      'Expected a group of your own. The rights of system:, kubeadm: and hlb: groups cannot be revoked for one certificate. Use --role instead.',
    );
  return [...(before ?? []), group];
}

/** Kubernetes signs for ten minutes at least, and by default for a year at most. */
function seconds(text: string): number {
  const [, count, unit] = /^(\d+)([mhd])$/.exec(text) ?? [];
  const total = Number(count) * (unit === 'm' ? 60 : unit === 'h' ? 3600 : 86_400);
  if (total >= 600 && total <= 365 * 86_400) return total;
  throw new InvalidArgumentError('Expected a time from 10m to 365d, such as 30m, 8h or 7d.');
}

function serverUrl(text: string): string {
  if (text.startsWith('https://') && URL.canParse(text)) return text.replace(/\/$/, '');
  throw new InvalidArgumentError('Expected a URL such as https://api.example.org:6443.');
}

/** Whoever writes "-" means stdout, and would not look for a private key in a file of that name. */
function fileName(text: string): string {
  if (text !== '-') return text;
  throw new InvalidArgumentError('Expected a file. Without --output, the kubeconfig is printed.');
}

/** For kubectl, an empty current context means that there is none. */
function contextName(text: string): string {
  if (text !== '') return text;
  throw new InvalidArgumentError('Expected a name that is not empty.');
}
