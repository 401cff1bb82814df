import type { JsonObject } from '../../core/value.ts';
import { recordPrefix } from '../labels-and-taints.ts';
import { type FoundNode, isControlPlane } from './found.ts';

/** Kubernetes, kubeadm and cloud providers set these: https://kubernetes.io/docs/reference/labels-annotations-taints/ */
const ofKubernetes =
  /^((beta\.)?kubernetes\.io\/|node\.kubernetes\.io\/(exclude-from-external-load-balancers|windows-build)$|node-role\.kubernetes\.io\/control-plane$)/;
/** Controllers add and remove these as the state of a node changes. */
const passing =
  /^(node\.(cloudprovider\.)?kubernetes\.io\/|node\.cilium\.io\/|karpenter\.sh\/|(ToBeDeletedBy|DeletionCandidateOf)ClusterAutoscaler$)/;

const isKubeadms = (node: FoundNode, taint: { readonly key: string; readonly effect: string }): boolean =>
  isControlPlane(node) && taint.key === 'node-role.kubernetes.io/control-plane' && taint.effect === 'NoSchedule';

export const hasPodsOnControlPlanes = (nodes: readonly FoundNode[]): boolean =>
  nodes.some((node) => isControlPlane(node) && !node.api.spec.taints.some((taint) => isKubeadms(node, taint)));

/**
 * Returns the labels and taints that an operator has given a Node. A label that a controller manages, such as that of a
 * GPU operator, stays with that controller. kubelet manages those of its flag and those of storage drivers alike.
 */
export function labelsAndTaints(node: FoundNode, podsOnControlPlanes: boolean): JsonObject {
  const { metadata, spec } = node.api;
  const ofFlag = (node.host?.kubeletFlags ?? [])
    .filter(({ name }) => name === 'node-labels')
    .flatMap(({ value }) => value.split(',').map((pair) => pair.replace(/=.*/, '')));
  const isOfController = (key: string): boolean =>
    metadata.managedFields.some(
      ({ manager, fieldsV1 }) =>
        !/^(kubectl|hlb|OpenAPI-Generator|Terraform)/.test(manager) &&
        `f:${key}` in (fieldsV1?.['f:metadata']?.['f:labels'] ?? {}),
    );
  const labels = Object.entries(metadata.labels).filter(
    ([key]) =>
      !ofKubernetes.test(key) && !key.startsWith(recordPrefix) && (ofFlag.includes(key) || !isOfController(key)),
  );
  const taints = spec.taints
    .filter((taint) => !passing.test(taint.key) && (podsOnControlPlanes || !isKubeadms(node, taint)))
    .map(({ key, value, effect }) => ({ key, ...(value ? { value } : {}), effect }));
  return { node_labels: Object.fromEntries(labels), node_taints: taints };
}
