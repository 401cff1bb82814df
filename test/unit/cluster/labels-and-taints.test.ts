import { describe, expect, it } from 'vitest';
import {
  compareNode,
  describeChange,
  describeEdit,
  type LiveNode,
  linesThatKeep,
  recordLabel,
  recordMark,
  wantedTaints,
} from '../../../src/cluster/model/labels-and-taints.ts';

type Node = Parameters<typeof compareNode>[1];

const cluster = { pods_on_control_planes: false };
const worker: Node = { is_control_plane: false, node_labels: {}, node_taints: [] };
const controlPlane: Node = { ...worker, is_control_plane: true };
const kubeadms = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };
const db = { key: 'dedicated', value: 'db', effect: 'NoSchedule' } as const;

type Labels = LiveNode['labels'];
const record = (label: Labels, taint: Labels = {}): Labels =>
  Object.fromEntries([
    [recordMark, 'true'],
    ...Object.entries(label).map(([name, value]) => [recordLabel('label', name), value]),
    ...Object.entries(taint).map(([name, value]) => [recordLabel('taint', name), value]),
  ]);
const live = ({ labels, taints = [] }: Partial<LiveNode>, recorded?: Labels): LiveNode => ({
  labels: { ...labels, ...recorded },
  taints,
});

function compared(node: Node, found: LiveNode, options: { overwriteEdits?: boolean; pods?: boolean } = {}) {
  const {
    changes,
    edits,
    record: written,
  } = compareNode({ pods_on_control_planes: options.pods ?? false }, node, found, options);
  const labels = new Map(Object.entries(found.labels).filter(([key]) => key.startsWith(recordMark)));
  for (const { field, wanted } of written) {
    if (wanted === undefined) labels.delete(field);
    else labels.set(field, wanted);
  }
  return {
    changes: changes.map(describeChange),
    edits: edits.map(describeEdit),
    keep: linesThatKeep(node, edits),
    next: written.length === 0 ? undefined : Object.fromEntries(labels),
  };
}
const nothing = { changes: [], edits: [], keep: [], next: undefined };

describe('a changed inventory', () => {
  it('adds, changes and removes the labels that hlb manages', () => {
    const node = { ...worker, node_labels: { zone: 'b', role: '' } };
    expect(compared(node, live({ labels: { zone: 'a', old: 'x' } }, record({ old: 'x', zone: 'a' })))).toEqual({
      ...nothing,
      changes: ['label zone: a -> b', 'label role: (absent) -> ""', 'label old: x -> (absent)'],
      next: record({ role: '', zone: 'b' }),
    });
  });

  it('replaces a taint whose effect has changed', () => {
    const node: Node = { ...worker, node_taints: [{ ...db, effect: 'NoExecute' }] };
    expect(compared(node, live({ taints: [db] }, record({}, { 'dedicated:NoSchedule': 'db' }))).changes).toEqual([
      'taint dedicated:NoExecute: (absent) -> db',
      'taint dedicated:NoSchedule: db -> (absent)',
    ]);
  });

  it('never touches labels and taints of others', () => {
    const found = live({
      labels: { team: 'x' },
      taints: [db, { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }],
    });
    expect(compared(worker, found, { overwriteEdits: true })).toEqual(nothing);
  });

  it('only records a taint that kubeadm has set at the join', () => {
    expect(compared({ ...worker, node_taints: [db] }, live({ taints: [db] }))).toEqual({
      ...nothing,
      next: record({}, { 'dedicated:NoSchedule': 'db' }),
    });
  });

  it('has nothing to do if the inventory names the same labels in another order', () => {
    const found = live({ labels: { a: '1', b: '2' } }, record({ a: '1', b: '2' }));
    expect(compared({ ...worker, node_labels: { b: '2', a: '1' } }, found)).toEqual(nothing);
  });
});

describe('a hand edit', () => {
  const node = { ...worker, node_labels: { zone: 'a', disk: 'ssd' } };
  const edited = live({ labels: { zone: 'c' } }, record({ disk: 'ssd', zone: 'a' }));

  it('stays, and comes with the lines that keep it', () => {
    expect(compared(node, edited)).toEqual({
      ...nothing,
      edits: ['label zone was set to c by hand, and the inventory has a', 'label disk was removed by hand'],
      keep: ['node_labels: {zone: c, disk: null}'],
    });
  });

  it('is erased on request', () => {
    expect(compared(node, edited, { overwriteEdits: true })).toEqual({
      ...nothing,
      changes: ['label zone: c -> a', 'label disk: (absent) -> ssd'],
    });
  });

  it('stays in the record when its label leaves the inventory', () => {
    const found = live({ labels: { zone: 'c' } }, record({ zone: 'a' }));
    expect(compared({ ...worker, node_labels: { disk: 'ssd' } }, found)).toMatchObject({
      changes: ['label disk: (absent) -> ssd'],
      next: record({ disk: 'ssd', zone: 'a' }),
    });
  });

  it('includes a label of somebody else that the inventory would replace', () => {
    expect(compared({ ...worker, node_labels: { zone: 'a' } }, live({ labels: { zone: 'c' } })).edits).toHaveLength(1);
  });

  it('of a taint is kept by a line with all taints of the node', () => {
    const tainted: Node = { ...worker, node_taints: [db, { key: 'gpu', value: '', effect: 'NoExecute' }] };
    const taints = [
      { ...db, value: 'web' },
      { key: 'gpu', effect: 'NoExecute' },
    ];
    const found = live({ taints }, record({}, { 'dedicated:NoSchedule': 'db', 'gpu:NoExecute': '' }));
    expect(compared(tainted, found).keep).toEqual([
      'node_taints: [{key: gpu, effect: NoExecute}, {key: dedicated, value: web, effect: NoSchedule}]',
    ]);
  });
});

describe('the taint of control planes', () => {
  const name = 'node-role.kubernetes.io/control-plane:NoSchedule';

  it('comes beside their own taints, and never on workers', () => {
    expect(wantedTaints(cluster, { ...controlPlane, node_taints: [db] })).toMatchObject([kubeadms, db]);
    expect(wantedTaints({ pods_on_control_planes: true }, controlPlane)).toEqual([]);
    expect(wantedTaints(cluster, worker)).toEqual([]);
  });

  it('needs no record as kubeadm has set it', () => {
    expect(compared(controlPlane, live({ taints: [kubeadms] }))).toEqual(nothing);
  });

  it('goes and returns with "pods_on_control_planes"', () => {
    const removed = compared(controlPlane, live({ taints: [kubeadms] }), { pods: true });
    expect(removed.changes).toEqual([`taint ${name}: "" -> (absent)`]);
    expect(compared(controlPlane, live({}, removed.next)).changes).toEqual([`taint ${name}: (absent) -> ""`]);
  });

  it('is a hand edit if somebody has removed it', () => {
    expect(compared(controlPlane, live({}))).toEqual({
      ...nothing,
      edits: [`taint ${name} was removed by hand`],
      keep: ['pods_on_control_planes: true  # for the group "all"'],
    });
  });
});
