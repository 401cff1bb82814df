import { z } from 'zod';
import { parseGoJson } from '../host/go-json.ts';
import { type Difference, differences, type Fields } from './differences.ts';
import type { ClusterModel, NodeModel } from './model.ts';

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
  readonly annotations: Readonly<Record<string, string>>;
  readonly taints: readonly Taint[];
}

/** The annotation in which hlb records the labels and taints that it manages, with the values that it set. */
export const recordAnnotation = 'hlb/labels-and-taints';

const values = z.record(z.string(), z.string());
/** Taints are named `key:Effect`, since a Node may have one key with several effects. */
const Managed = z.object({ label: values, taint: values });
type Kind = keyof z.output<typeof Managed>;
const kinds: readonly Kind[] = ['label', 'taint'];

export interface NodeDifference extends Difference<string> {
  readonly kind: Kind;
}

export interface NodeComparison {
  /** What hlb changes. */
  readonly changes: readonly NodeDifference[];
  /** Hand edits that hlb leaves as they are. */
  readonly edits: readonly NodeDifference[];
  /** The next value of the annotation; undefined if the present one stays true. */
  readonly record: string | undefined;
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

/** A Node without a record has what kubeadm gave it. */
function appliedTo(node: NodeSettings, live: LiveNode): Record<Kind, Fields<string>> {
  const { data } = Managed.safeParse(parseGoJson(live.annotations[recordAnnotation] ?? ''));
  if (data === undefined) return fieldsOf({}, node.is_control_plane ? [controlPlaneTaint] : []);
  return { label: new Map(Object.entries(data.label)), taint: new Map(Object.entries(data.taint)) };
}

function recordOf(fields: (kind: Kind) => Fields<string>): string {
  const sorted = (kind: Kind) => [...fields(kind)].toSorted(([one], [other]) => (one < other ? -1 : 1));
  return JSON.stringify(Object.fromEntries(kinds.map((kind) => [kind, Object.fromEntries(sorted(kind))])));
}

/** Compares the labels and taints that the inventory or the record names. All others belong to somebody else. */
export function compareNode(
  cluster: ClusterSettings,
  node: NodeSettings,
  live: LiveNode,
  { overwriteEdits = false } = {},
): NodeComparison {
  const wanted = fieldsOf(node.node_labels, wantedTaints(cluster, node));
  const applied = appliedTo(node, live);
  const present = fieldsOf(live.labels, live.taints);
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
    record: record === recordOf((kind) => applied[kind]) ? undefined : record,
  };
}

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
    const [key, effect] = name.split(':');
    return `{key: ${key}, ${value === '' ? '' : `value: ${JSON.stringify(value)}, `}effect: ${effect}}`;
  });
  const pairs = labels.map(({ field, live }) => `${field}: ${JSON.stringify(live ?? null)}`);
  return [
    ...(pairs.length > 0 ? [`node_labels: {${pairs.join(', ')}}`] : []),
    ...(taints.length > 0 ? [`node_taints: [${list.join(', ')}]`] : []),
    ...(removesKubeadms ? ['pods_on_control_planes: true  # for the group "all"'] : []),
  ];
}
