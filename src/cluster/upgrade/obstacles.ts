import type { Answer, ClusterState, Etcd } from '../model/snapshot.ts';
import { versionIn, versionText } from '../model/versions.ts';
import { membersWithoutVote } from '../etcd/rules.ts';

/** kubeadm does not check etcd before an upgrade, and hangs if a member is down. */
function etcdProblems(etcd: Answer<Etcd>): readonly string[] {
  if (!etcd.answered) return [etcd.reason];
  return membersWithoutVote(etcd.value).map(
    ({ name, id, problem }) => `the etcd member ${name || id} does not vote: ${problem || 'it is a learner'}`,
  );
}

/**
 * Returns why `kubeadm upgrade` must not run on a node.
 * Kubernetes allows one minor version at a time and never back, and kubelets at most three minor versions behind and never
 * ahead. The kubelets and etcd limit only the control planes. https://kubernetes.io/releases/version-skew-policy/
 */
export function kubeadmProblems(of: {
  readonly wanted: string;
  readonly clusterVersion: string;
  readonly isControlPlane: boolean;
  readonly api: Pick<ClusterState, 'nodes' | 'etcd'>;
}): readonly string[] {
  const { isControlPlane, api } = of;
  const [wanted, cluster] = [of.wanted, of.clusterVersion].map(versionIn);
  if (wanted === undefined || cluster === undefined)
    return [`${of.wanted} cannot be compared with ${of.clusterVersion}, the version of the cluster`];
  if (isControlPlane && !api.nodes.answered) return [api.nodes.reason];
  const nodes = isControlPlane && api.nodes.answered ? Object.entries(api.nodes.value) : [];
  const ofEtcd = isControlPlane ? etcdProblems(api.etcd) : [];
  const [from, to] = [versionText(cluster), versionText(wanted)];
  const oldest = wanted.minor - 3;
  if (wanted.minor < cluster.minor)
    return [`the cluster is ${from} already, and there is no way back to ${to}`, ...ofEtcd];
  return [
    ...(wanted.minor > cluster.minor + 1 ? [`the cluster is ${from}: v1.${cluster.minor + 1} comes before ${to}`] : []),
    ...nodes.flatMap(([name, node]) => {
      const version = versionIn(node.version);
      if (version === undefined) return [];
      const found = `the kubelet of ${name} is ${versionText(version)}`;
      if (version.minor < oldest) return [`${found}: v1.${oldest} is the oldest for ${to}`];
      return version.minor > wanted.minor ? [`${found}, newer than ${to}`] : [];
    }),
    ...ofEtcd,
  ];
}
