import type { Json } from '../../core/value.ts';
import type { Difference } from '../differences.ts';
import type { Flag } from '../setting-types.ts';
import { pathOf } from './fields.ts';

// What the CIS benchmark requires beyond kubeadm's defaults, and costs nothing: https://www.cisecurity.org/benchmark/kubernetes

export const isProfiling = ({ name }: Flag): boolean => name === 'profiling';

/** Adds `--profiling=false`, unless the inventory sets the flag. */
export const withoutProfiling = (given: readonly Flag[]): readonly Flag[] =>
  given.some(isProfiling) ? given : [...given, { name: 'profiling', value: 'false' }];

/** Reports whether a manifest or the ClusterConfiguration gets that flag for the first time. */
export const turnsProfilingOff = ({ field, live, wanted }: Difference<Json>): boolean =>
  pathOf(field).at(-1) === 'profiling' && live === undefined && wanted === 'false';

/** kubeadm and the packages write these with mode 0644, and only root needs them. */
export const filesOfRoot: readonly string[] = [
  '/var/lib/kubelet/config.yaml',
  ...['/usr/lib', '/etc'].flatMap((base) =>
    ['kubelet.service', 'kubelet.service.d/10-kubeadm.conf'].map((name) => `${base}/systemd/system/${name}`),
  ),
];
