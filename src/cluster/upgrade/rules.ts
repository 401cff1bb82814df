import type { Versions } from '../model/snapshot.ts';
import { isOlder, sameVersion } from '../model/versions.ts';
import type { Rule } from '../model/rule.ts';

/**
 * Reports whether `kubeadm upgrade` has to run on a node. On a control plane, the static pods and the cluster's
 * configuration must have the version. On a worker, kubeadm writes nothing with a version, so it is done when kubelet,
 * which is replaced later, has the version.
 */
export function needsKubeadm(wanted: string, clusterVersion: string, { kubelet, pods }: Versions): boolean {
  const own = pods === null ? [kubelet] : Object.values(pods);
  return [clusterVersion, ...own].some((version) => !sameVersion(version, wanted));
}

/** `running` is the version of the running kubelet, which is not the installed one after an interrupted upgrade. */
export function needsUpgrade(wanted: string, clusterVersion: string, versions: Versions, running: string): boolean {
  return needsKubeadm(wanted, clusterVersion, versions) || !sameVersion(running, wanted);
}

export const pendingUpgrade: Rule = ({ cluster, state: { versions }, api: { version }, kubeNode }) => {
  if (kubeNode === undefined || !version.answered || !versions.answered) return undefined;
  const wanted = cluster.kubernetes_version;
  if (isOlder(wanted, version.value)) {
    return {
      kind: 'optional',
      reason: `the cluster is ${version.value} already, and the inventory says ${wanted}, which new nodes would get`,
      advice: `set kubernetes_version: ${version.value} in the inventory`,
    };
  }
  if (!needsUpgrade(wanted, version.value, versions.value, kubeNode.version)) return undefined;
  return { playbook: 'upgrade.yml', reason: `${wanted} is wanted, and its kubelet is ${kubeNode.version}` };
};
