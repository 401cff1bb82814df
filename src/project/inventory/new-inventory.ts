import { stringify } from 'yaml';
import { defaultRelease } from '../../cluster/containerd/release.ts';
import { settings } from '../../cluster/model/settings/all.ts';
import { versionOfNewClusters } from '../../cluster/model/versions.ts';
import { wrappedLine } from '../../core/wrapped.ts';

/** A host of the new project. */
export interface NewHost {
  readonly name: string;
  /** Absent if ssh knows the host by its name. */
  readonly address?: string;
  /** The address for the other nodes, if it is another one. */
  readonly nodeAddress?: string;
  /** Connection variables of this host alone, such as `ansible_port`. */
  readonly connection?: Readonly<Record<string, string | number>>;
}

export interface NewProject {
  readonly controlPlanes: readonly NewHost[];
  readonly workers: readonly NewHost[];
  /** Hosts that run only a balancer. */
  readonly balancers?: readonly NewHost[];
  /** Connection variables for all hosts, such as `ansible_user`. */
  readonly connection: Readonly<Record<string, string | number | boolean>>;
}

/** Returns the text of `inventory.yml`. `recipient` is the public key for its backups. */
export function inventoryText(
  clusterName: string,
  { controlPlanes, workers, balancers = [], connection }: NewProject,
  recipient?: string,
): string {
  const group = (name: string, hosts: readonly NewHost[]): string =>
    stringify({ [name]: { hosts: Object.fromEntries(hosts.map((host) => [host.name, hostVars(host)])) } });
  return [
    '# The hosts of the cluster. "hlb inventory --graph" shows what hlb reads here.\n',
    group('control_plane', controlPlanes),
    '\n',
    group('workers', workers),
    '\n',
    ...(balancers.length === 0 ? [] : [group('balancers', balancers), '\n']),
    stringify({
      all: {
        vars: {
          ...connection,
          cluster_name: clusterName,
          kubernetes_version: versionOfNewClusters,
          containerd_version: defaultRelease,
          ...(recipient !== undefined && { backup_recipients: [recipient] }),
        },
      },
    }),
    '\n    # Examples of common settings. "hlb doc settings" lists all of them, with their defaults.\n',
    ...[...settings.values()].flatMap(({ name, example, description }) =>
      example === undefined ? [] : ['\n', ...wrapped(description), `    # ${name}: ${example}\n`],
    ),
  ].join('');
}

/** Returns a text as lines of a comment. Two signs tell them from the lines that the operator may uncomment. */
function wrapped(text: string): readonly string[] {
  const start = '    ## ';
  return wrappedLine(`${start}${text}`, start, 117).map((line) => `${line}\n`);
}

function hostVars({ address, nodeAddress, connection }: NewHost): Record<string, string | number> | null {
  const vars = {
    ...(address === undefined ? {} : { ansible_host: address }),
    ...(nodeAddress === undefined ? {} : { node_address: nodeAddress }),
    ...connection,
  };
  return Object.keys(vars).length === 0 ? null : vars;
}

/** Returns the connection variables for logging in as a user. Any other user than root needs sudo. */
export const loginAs = (user: string): NewProject['connection'] => ({
  ansible_user: user,
  ...(user === 'root' ? {} : { ansible_become: true }),
});
