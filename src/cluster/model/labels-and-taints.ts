import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { type Difference, differences, type Fields } from './differences.ts';
import { dataLines } from './settings/inventory-data.ts';
import type { ClusterModel, NodeModel } from './settings/model.ts';

export interface Taint {
  readonly key: string;
  readonly value?: string | undefined;
  readonly effect: string;
}

export type ClusterSettings = Pick<ClusterModel, 'pods_on_control_planes'>;
export type NodeSettings = Pick<NodeModel, 'is_control_plane' | 'node_labels' | 'node_taints'>;

/** The parts of a Node object that the comparison reads. */
export interface LiveNode {
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
}

/**
 * hlb's records on a Node are labels with this prefix. A kubelet may write every annotation of its Node, but no such label:
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction
 */
export const recordPrefix = 'hlb.node-restriction.kubernetes.io/';

/** Holds the value that hlb has given a label or a taint. Their names do not fit into that of a label. */
export const recordLabel = (kind: Kind, field: string): string =>
  `${recordPrefix}set-${kind}-${createHash('sha256').update(field).digest('hex').slice(0, 32)}`;

/** Distinguishes an empty record from none. */
export const recordMark = `${recordPrefix}set`;

/** Taints are named `key:Effect`, since a Node may have one key with several effects. */
type Kind = 'label' | 'taint';
const kinds: readonly Kind[] = ['label', 'taint'];

export interface NodeDifference extends Difference<string> {
  readonly kind: Kind;
}

export interface NodeComparison {
  /** What hlb changes. */
  readonly changes: readonly NodeDifference[];
  /** Hand edits that hlb leaves as they are. */
  readonly edits: readonly NodeDifference[];
  /** The changes of the labels that hold the record. */
  readonly record: readonly NodeDifference[];
}

const controlPlaneTaint: Taint = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };
const nameOf = ({ key, effect }: Taint): string => `${key}:${effect}`;

/** Returns all taints of a node. Any list in kubeadm's `nodeRegistration` replaces its taint of control planes. */
export function wantedTaints(cluster: ClusterSettings, node: Omit<NodeSettings, 'node_labels'>): readonly Taint[] {
  const isListed = node.node_taints.some((taint) => nameOf(taint) === nameOf(controlPlaneTaint));
  const isAdded = node.is_control_plane && !cluster.pods_on_control_planes && !isListed;
  return isAdded ? [controlPlaneTaint, ...node.node_taints] : node.node_taints;
}

function fieldsOf(labels: LiveNode['labels'], taints: readonly Taint[]): Record<Kind, Fields<string>> {
  return {
    label: new Map(Object.entries(labels)),
    taint: new Map(taints.map((taint) => [nameOf(taint), taint.value ?? ''])),
  };
}

function recordOf(fields: (kind: Kind) => Fields<string>): Fields<string> {
  const entries = kinds.flatMap((kind) =>
    [...fields(kind)].map(([field, value]) => [recordLabel(kind, field), value] as const),
  );
  return new Map([[recordMark, 'true'], ...entries]);
}

/** Compares the labels and taints that the inventory or the record names. All others belong to somebody else. */
export function compareNode(
  cluster: ClusterSettings,
  node: NodeSettings,
  live: LiveNode,
  { overwriteEdits = false } = {},
): NodeComparison {
  const wanted = fieldsOf(node.node_labels, wantedTaints(cluster, node));
  const present = fieldsOf(live.labels, live.taints);
  const stored = new Map([...present.label].filter(([key]) => key.startsWith(recordMark)));
  // A Node without a record has what kubeadm gave it.
  const before =
    stored.size > 0 ? stored : recordOf((kind) => fieldsOf({}, node.is_control_plane ? [controlPlaneTaint] : [])[kind]);
  const recorded = (kind: Kind): Fields<string> =>
    new Map(
      [...wanted[kind].keys(), ...present[kind].keys()].flatMap((field) => {
        const value = before.get(recordLabel(kind, field));
        return value === undefined ? [] : [[field, value] as const];
      }),
    );
  const applied = { label: recorded('label'), taint: recorded('taint') };
  const all = kinds.flatMap((kind) => {
    const managed = [...present[kind]].filter(([field]) => wanted[kind].has(field) || applied[kind].has(field));
    const found = differences({ live: new Map(managed), wanted: wanted[kind], applied: applied[kind] });
    return found.map((difference) => ({ ...difference, kind }));
  });
  const edits = overwriteEdits ? [] : all.filter((one) => one.edited);
  // A hand edit keeps its old entry, so that the next comparison finds it again.
  const record = recordOf((kind) => {
    const isEdited = (field: string): boolean => edits.some((one) => one.kind === kind && one.field === field);
    return new Map([
      ...[...wanted[kind]].filter(([field]) => !isEdited(field)),
      ...[...applied[kind]].filter(([field]) => isEdited(field)),
    ]);
  });
  return {
    changes: all.filter((one) => !edits.includes(one)),
    edits,
    record: isDeepStrictEqual(record, before)
      ? []
      : differences({ live: stored, wanted: record, applied: stored }).map((one) => ({ ...one, kind: 'label' })),
  };
}

/** Reports whether a change makes Kubernetes delete pods at once, regardless of their disruption budgets. */
export const evictsPods = ({ kind, field, wanted }: NodeDifference): boolean =>
  kind === 'taint' && field.endsWith(':NoExecute') && wanted !== undefined;

const shown = (value: string | undefined): string => (value === undefined ? '(absent)' : value || '""');

/** Returns a line such as `label topology.kubernetes.io/zone: a -> b`. */
export function describeChange({ kind, field, live, wanted }: NodeDifference): string {
  return `${kind} ${field}: ${shown(live)} -> ${shown(wanted)}`;
}

export function describeEdit({ kind, field, live, wanted }: NodeDifference): string {
  if (live === undefined) return `${kind} ${field} was removed by hand`;
  return `${kind} ${field} was set to ${shown(live)} by hand, and the inventory has ${shown(wanted)}`;
}

/** Returns the lines of the host's variables with which the inventory agrees with the hand edits. */
export function linesThatKeep(node: NodeSettings, edits: readonly NodeDifference[]): readonly string[] {
  const labels = edits.filter(({ kind }) => kind === 'label');
  const isKubeadms = ({ field }: NodeDifference): boolean =>
    node.is_control_plane && field === nameOf(controlPlaneTaint);
  const removesKubeadms = edits.some((one) => one.kind === 'taint' && isKubeadms(one) && one.live === undefined);
  const isListed = (field: string): boolean => node.node_taints.some((taint) => nameOf(taint) === field);
  const taints = edits.filter((one) => one.kind === 'taint' && (one.live !== undefined || isListed(one.field)));
  // Lists do not merge, so the line repeats the other taints of the node.
  const list = [
    ...[...fieldsOf({}, node.node_taints).taint].filter(([name]) => !taints.some(({ field }) => field === name)),
    ...taints.flatMap(({ field, live }) => (live === undefined ? [] : [[field, live] as const])),
  ].map(([name, value]) => {
    const [key = '', effect = ''] = name.split(':');
    return { key, ...(value === '' ? {} : { value }), effect };
  });
  const pairs = Object.fromEntries(labels.map(({ field, live }) => [field, live ?? null]));
  return [
    ...(labels.length > 0 ? dataLines({ node_labels: pairs }, { flowFrom: 1 }) : []),
    ...(taints.length > 0 ? dataLines({ node_taints: list }, { flowFrom: 1 }) : []),
    ...(removesKubeadms ? ['pods_on_control_planes: true  # for the group "all"'] : []),
  ];
}
