import { expect, it } from 'vitest';
import { recordLabel, recordMark } from '../../../../src/cluster/model/labels-and-taints.ts';
import { changedLabels } from '../../../../src/cluster/kubelet/rules.ts';

function work(wanted: string, live: string, recorded: string) {
  return changedLabels({
    cluster: { pods_on_control_planes: false },
    node: { is_control_plane: false, node_labels: { zone: wanted }, node_taints: [] },
    kubeNode: { labels: { zone: live, [recordMark]: 'true', [recordLabel('label', 'zone')]: recorded }, taints: [] },
  });
}

it('a label as the inventory has it needs nothing', () => {
  expect(work('a', 'a', 'a')).toEqual([]);
});

it('a label that has changed in the inventory is due', () => {
  expect(work('b', 'a', 'a')).toMatchObject([{ playbook: 'configure.yml', reason: 'label zone: a -> b' }]);
});

it('a hand edit is only listed, with the line that keeps it and the option that erases it', () => {
  expect(work('a', 'c', 'a')).toMatchObject([
    { kind: 'drift', allow: 'drift/labels', keep: ['node_labels: {zone: c}'] },
  ]);
});

it('a hand edit that the inventory has adopted is recorded', () => {
  expect(work('c', 'c', 'a')).toEqual([{ playbook: 'configure.yml', reason: expect.stringContaining('record') }]);
});

it.each([
  ['NoExecute', 'drains the pods that do not tolerate it'],
  ['NoSchedule', 'restarts nothing'],
] as const)('a new taint with %s %s', (effect, says) => {
  const node = { is_control_plane: false, node_labels: {}, node_taints: [{ key: 'gpu', value: '', effect }] };
  const view = { cluster: { pods_on_control_planes: false }, node, kubeNode: { labels: {}, taints: [] } };
  expect(changedLabels(view)).toMatchObject([{ change: { effect: says } }]);
});
