import { compare, type Target } from '../../../../src/cluster/kubeadm-config/comparison.ts';
import { fieldsOf } from '../../../../src/cluster/kubeadm-config/fields.ts';
import type { Compared } from '../../../../src/cluster/kubeadm-config/rules.ts';
import type { Json } from '../../../../src/core/value.ts';

export type Value = Json | undefined;

/** Compares one field. Without a fourth value, hlb has applied the live one. */
export function field(target: Target, path: string, live: Value, wanted: Value, ...applied: readonly Value[]) {
  const only = (value: Value) => fieldsOf(value === undefined ? [] : [[path.split(' '), value]]);
  return compare(target, {
    live: only(live),
    wanted: only(wanted),
    applied: only(applied.length === 0 ? live : applied[0]),
  });
}

export const node = (comparisons: Compared['comparisons'], more: Partial<Compared> = {}): Compared => ({
  of: 'control plane',
  comparisons,
  places: {},
  versions: { kubeadm: 'v1.33.4', running: 'v1.33.4', wanted: 'v1.33.4' },
  isBetweenVersions: false,
  ...more,
});

export const edit = field('etcd', 'flag snapshot-count', '5', '10000', '10000');
