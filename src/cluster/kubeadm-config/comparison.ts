import { type Difference, differences, type Fields } from '../model/differences.ts';
import type { Component } from '../model/components.ts';

/** The configurations of one node. "files" are its patches, and the shipped files that no component reads. */
export type NodeTarget = Component | 'kubelet' | 'files';
/** The configurations that the cluster stores. The first two are the ConfigMaps that kubeadm reads at joins and upgrades. */
export type ClusterTarget = 'kubeadm-config' | 'kubelet-config' | 'kube-proxy' | 'coredns';
export type Target = NodeTarget | ClusterTarget;

export interface Comparison<Of extends Target = Target> {
  readonly target: Of;
  readonly live: Fields;
  readonly wanted: Fields;
  readonly applied: Fields | undefined;
  readonly differences: readonly Difference[];
}

/** The fields of several configurations. `applied` is undefined for one without a record. */
export interface FieldsByTarget<Of extends Target> {
  readonly live: ReadonlyMap<Of, Fields>;
  readonly wanted: ReadonlyMap<Of, Fields>;
  readonly applied: ReadonlyMap<Of, Fields | undefined>;
}

/**
 * Compares one configuration. `isReadAtStart` names the fields that a program reads only when it starts, from a place that
 * others can write. If such a field is as wanted but was not applied, the program still runs with the applied value.
 */
export function compare<Of extends Target>(
  target: Of,
  fields: Pick<Comparison, 'live' | 'wanted' | 'applied'>,
  isReadAtStart: (field: string) => boolean = () => false,
): Comparison<Of> {
  const found = differences(fields);
  const { applied, wanted } = fields;
  const unread = (applied === undefined ? [] : differences({ live: applied, wanted, applied })).filter(
    ({ field }) => isReadAtStart(field) && !found.some((one) => one.field === field),
  );
  return { target, ...fields, differences: [...found, ...unread] };
}

export const editsOf = (one: Comparison): readonly Difference[] => one.differences.filter(({ edited }) => edited);

/** Returns what configure.yml changes: what the inventory changed, and hand edits only if the operator gives them up. */
export const changesOf = (one: Comparison, overwriteEdits: boolean): readonly Difference[] =>
  one.differences.filter(({ edited }) => overwriteEdits || !edited);
