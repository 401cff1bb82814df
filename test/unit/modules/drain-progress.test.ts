import { describe, expect, it } from 'vitest';
import kubeNode from '../../../src/modules/kubernetes/kube_node.ts';

describe('A drain that takes long', () => {
  const waitsFor = (line: string) =>
    kubeNode.waitsFor?.(kubeNode.params.parse({ name: 'cp2', state: 'drained' }), line);

  it('names the pod that a disruption budget holds', () => {
    const line = `error when evicting pods/"web" -n "default" (will retry after 5s): Cannot evict pod as it would violate the pod's disruption budget.`;
    expect(waitsFor(line)).toBe('drain of cp2: default/web is held by its budget');
  });

  it('repeats no other line of kubectl', () => {
    expect(waitsFor('Warning: ignoring DaemonSet-managed Pods: kube-system/kube-proxy-x')).toBeUndefined();
  });
});
