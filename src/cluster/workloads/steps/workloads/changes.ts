import { isDeepStrictEqual } from 'node:util';
import type { Action } from '../../drain.ts';
import { type Pod, type Progress, pendingTaint, surgeLabel, titleOf } from '../../state.ts';
import type { Change, Run } from '../../../../host/change.ts';
import { adminKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import { kubectlRun, storeRecord } from '../../../objects/kubectl.ts';
import { progressName } from '../../host/workloads.ts';

/** It may fail: the next look at the cluster shows what is left to do. */
const request = (words: readonly string[], options: Partial<Run>): Change =>
  kubectlRun(adminKubeconfig, ['--request-timeout=15s', ...words], { allowed: 'any', ...options });

const patching = ({ namespace, name }: Pod, metadata: object): readonly string[] => [
  `--namespace=${namespace}`,
  'patch',
  'pod',
  name,
  `--patch=${JSON.stringify({ metadata })}`,
];

export function changeOf(action: Action): Change {
  const { pod } = action;
  const { namespace, name, uid } = pod;
  const path = `/api/v1/namespaces/${namespace}/pods/${name}`;
  if (action.kind === 'surge') {
    // Without the label, the ReplicaSet releases the pod and creates another, while Services still select both. The
    // reference lets the garbage collector delete the pod with its Deployment.
    // https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#isolating-pods-from-a-replicaset
    const labels = { 'pod-template-hash': null, [surgeLabel]: pod.labels['pod-template-hash'] };
    const ownerReferences = [{ apiVersion: 'apps/v1', ...pod.owner, uid: action.deploymentUid }];
    return request(patching(pod, { labels, ownerReferences }), { summary: `start the replacement of ${titleOf(pod)}` });
  }
  const summary = `${action.kind} ${titleOf(pod)}`;
  if (action.kind === 'delete') return request(['delete', `--raw=${path}`], { summary });
  // The next pod of a StatefulSet has the same name.
  const eviction = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { namespace, name },
    deleteOptions: { preconditions: { uid } },
  };
  return request(['create', `--raw=${path}/eviction`, '--filename=-'], { summary, stdin: JSON.stringify(eviction) });
}

/** The ReplicaSet then has one pod too many, and deletes the one that is not ready. */
export function surgeUndone(pod: Pod): Change {
  const labels = { 'pod-template-hash': pod.labels[surgeLabel], [surgeLabel]: null };
  return kubectlRun(adminKubeconfig, patching(pod, { labels, ownerReferences: null }), {
    summary: `give ${titleOf(pod)} back to its ReplicaSet`,
  });
}

export const tainted = (nodes: readonly string[]): readonly Change[] =>
  nodes.length === 0
    ? []
    : [request(['taint', 'node', ...nodes, '--overwrite', `${pendingTaint}:PreferNoSchedule`], { timeoutMs: 600_000 })];

export const untainted = (node: string): Change =>
  kubectlRun(adminKubeconfig, ['taint', 'node', node, `${pendingTaint}:PreferNoSchedule-`]);

export const stored = (before: Progress, after: Progress): readonly Change[] =>
  isDeepStrictEqual(before, after) ? [] : [storeRecord(progressName, { progress: JSON.stringify(after) })];

export const progressDeleted = kubectlRun(
  adminKubeconfig,
  ['--namespace=kube-system', 'delete', 'configmap', progressName, '--ignore-not-found'],
  { quiet: true },
);
