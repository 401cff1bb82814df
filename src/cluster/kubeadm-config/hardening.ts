import { isDeepStrictEqual } from 'node:util';
import type { Difference } from '../model/differences.ts';
import { commaSeparated, type Flag } from '../model/settings/types.ts';
import { pathOf } from './fields.ts';

// What the CIS benchmark requires beyond kubeadm's defaults, and costs nothing: https://www.cisecurity.org/benchmark/kubernetes

export const isProfiling = ({ name }: Flag): boolean => name === 'profiling';

/** Adds `--profiling=false`, unless the inventory sets the flag. */
export const withoutProfiling = (given: readonly Flag[]): readonly Flag[] =>
  given.some(isProfiling) ? given : [...given, { name: 'profiling', value: 'false' }];

/** Reports whether a manifest or the ClusterConfiguration gets that flag for the first time. */
export const turnsProfilingOff = ({ field, live, wanted }: Difference): boolean =>
  pathOf(field).at(-1) === 'profiling' && live === undefined && wanted === 'false';

const enablingFlag = 'enable-admission-plugins';
const pluginLists = (flags: readonly Flag[]): readonly string[] =>
  flags.flatMap(({ name, value }) => (name === enablingFlag ? value : [])).sort();

/** This admission plugin limits a kubelet to its own Node and pods. */
export const hasNodeRestriction = (list: string): boolean => commaSeparated(list).includes('NodeRestriction');

/** Reports whether a running API server lacks NodeRestriction, and the inventory asks for exactly the plugins that it has. */
export function staysUnrestricted(given: readonly Flag[], running: readonly Flag[]): boolean {
  const lists = pluginLists(running);
  return lists.length > 0 && !lists.some(hasNodeRestriction) && isDeepStrictEqual(lists, pluginLists(given));
}

/** The inventory's list of admission plugins replaces kubeadm's, which has NodeRestriction. Adding it restarts nothing unasked. */
export function withNodeRestriction(given: readonly Flag[], running: readonly Flag[]): readonly Flag[] {
  if (pluginLists(given).some(hasNodeRestriction) || staysUnrestricted(given, running)) return given;
  const first = given.find(({ name }) => name === enablingFlag);
  return given.map((flag) =>
    flag === first ? { ...flag, value: ['NodeRestriction', ...commaSeparated(flag.value)].join(',') } : flag,
  );
}

export interface Restricted {
  readonly path: string;
  readonly mode: number;
}

/** kubeadm and the packages write these files with mode 0644. kubeadm leaves the mode of a disk that is mounted for etcd. */
export const filesOfRoot = (runsEtcd: boolean): readonly Restricted[] => [
  { path: '/var/lib/kubelet/config.yaml', mode: 0o600 },
  ...['/usr/lib', '/etc'].flatMap((base) =>
    ['', '.d/10-kubeadm.conf'].map((end) => ({ path: `${base}/systemd/system/kubelet.service${end}`, mode: 0o600 })),
  ),
  // A different folder may also hold files of the operator.
  ...(runsEtcd ? [{ path: '/var/lib/etcd', mode: 0o700 }] : []),
];
