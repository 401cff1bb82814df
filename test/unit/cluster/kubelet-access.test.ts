import { expect, it } from 'vitest';
import { readObjects } from '../../../src/cluster/control-plane/host/kubeadm-objects.ts';
import type { Ask } from '../../../src/cluster/workloads/host/workloads.ts';

const binding = 'clusterrolebinding/kubeadm:apiserver-kubelet-client';

/** Returns the problems that name the binding, in a cluster whose API allows all but the client of kubelets. */
function problemsIn(stored: string, kubeadm: string, isBound = false) {
  const items = [
    { kind: 'Namespace', metadata: { name: 'kube-system' } },
    {
      kind: 'ConfigMap',
      metadata: { name: 'kubeadm-config' },
      data: { ClusterConfiguration: `kubernetesVersion: ${stored}` },
    },
  ];
  const ask: Ask = (_what, { argv }, decode) => {
    const users = [...argv.join(' ').matchAll(/"user":"(.*?)"/g)];
    const verdicts = users.map(([, user]) => `${isBound || user !== 'kube-apiserver-kubelet-client'}\n`).join('');
    const stdout = argv[0] === 'kubeadm' ? `${kubeadm}\n` : verdicts || JSON.stringify({ kind: 'List', items });
    return decode({ code: 0, stdout, stderr: '' }) ?? [];
  };
  return readObjects(ask, []).problems.filter(({ objects }) => objects.includes(binding));
}

it.each(['v1.33.12', 'v1.34.8', 'v1.35.5', 'v1.36.1', 'v1.37.0'])('%s needs the binding for kubelets', (version) => {
  expect(problemsIn(version, version)).toEqual([
    { purpose: 'cluster', text: expect.stringContaining('"kubectl logs"'), objects: [binding] },
  ]);
  expect(problemsIn(version, version, true)).toEqual([]);
});

it.each([
  ['v1.32.13', 'v1.32.13'],
  ['v1.33.11', 'v1.33.11'],
  ['v1.34.7', 'v1.34.7'],
  ['v1.35.4', 'v1.35.4'],
  ['v1.36.0', 'v1.36.0'],
  // An upgrade has installed kubeadm, and has not run it yet.
  ['v1.34.3', 'v1.35.8'],
  // An older kubeadm has created the cluster.
  ['v1.34.9', 'v1.34.3'],
])('%s with kubeadm %s has never had it', (stored, kubeadm) => {
  expect(problemsIn(stored, kubeadm)).toEqual([]);
});
