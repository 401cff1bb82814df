import type { Answer, ClusterState, Etcd } from '../survey/state.ts';
import { upgradeProblems, versionIn } from './versions.ts';
import { membersWithoutVote } from '../etcd/rules.ts';

/** kubeadm does not check etcd before an upgrade, and hangs if a member is down. */
export function etcdProblems(etcd: Answer<Etcd>): readonly string[] {
  if (!etcd.answered) return [etcd.reason];
  return membersWithoutVote(etcd.value).map(
    ({ name, id, problem }) => `the etcd member ${name || id} does not vote: ${problem || 'it is a learner'}`,
  );
}

/**
 * Returns why `kubeadm upgrade` must not run on a node. `kubeadm` is its installed version, unless it is installed later.
 * The kubelets and etcd limit only the control planes.
 */
export function kubeadmProblems(of: {
  readonly wanted: string;
  readonly clusterVersion: string;
  readonly kubeadm: string | undefined;
  readonly isControlPlane: boolean;
  readonly api: Pick<ClusterState, 'nodes' | 'etcd'>;
}): readonly string[] {
  const { isControlPlane, api } = of;
  const [wanted, cluster] = [versionIn(of.wanted), versionIn(of.clusterVersion)];
  if (wanted === undefined || cluster === undefined)
    return [`${of.wanted} cannot be compared with ${of.clusterVersion}, the version of the cluster`];
  if (isControlPlane && !api.nodes.answered) return [api.nodes.reason];
  const nodes = isControlPlane && api.nodes.answered ? Object.entries(api.nodes.value) : [];
  const kubelets = nodes.flatMap(([node, { version: text }]) => {
    const version = versionIn(text);
    return version === undefined ? [] : [{ node, version }];
  });
  return [
    ...upgradeProblems({ wanted, cluster, kubeadm: versionIn(of.kubeadm ?? ''), kubelets }),
    ...(isControlPlane ? etcdProblems(api.etcd) : []),
  ];
}
