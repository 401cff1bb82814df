import { authoritiesObstacle } from '../certificates/rules.ts';
import { membersWithoutVote } from '../etcd/rules.ts';
import { obstacle, type Work } from '../model/finding.ts';
import type { Answer, ClusterState, KubeNode, NodeState } from '../model/snapshot.ts';
import { isOlder, seriesOf, versionIn, versionText } from '../model/versions.ts';
import { needsKubeadm } from './rules.ts';

/** A missing answer forbids the upgrade as well. */
const given = <T>(answer: Answer<T>, check: (value: T) => readonly Work[]): readonly Work[] =>
  answer.answered ? check(answer.value) : [obstacle('host/unreadable', answer.reason)];

/**
 * Kubernetes allows one minor version at a time and never back, and kubelets at most three minor versions behind and never
 * ahead. https://kubernetes.io/releases/version-skew-policy/
 */
function skewProblems(
  wantedText: string,
  clusterVersion: string,
  nodes: Readonly<Record<string, KubeNode>>,
): readonly string[] {
  const [wanted, cluster] = [wantedText, clusterVersion].map(versionIn);
  if (wanted === undefined || cluster === undefined)
    return [`${wantedText} cannot be compared with ${clusterVersion}, the version of the cluster`];
  const [from, to] = [versionText(cluster), versionText(wanted)];
  const oldest = wanted.minor - 3;
  if (wanted.minor < cluster.minor) return [`the cluster is ${from} already, and there is no way back to ${to}`];
  return [
    ...(wanted.minor > cluster.minor + 1 ? [`the cluster is ${from}: v1.${cluster.minor + 1} comes before ${to}`] : []),
    ...Object.entries(nodes).flatMap(([name, node]) => {
      const version = versionIn(node.version);
      if (version === undefined) return [];
      const found = `the kubelet of ${name} is ${versionText(version)}`;
      if (version.minor < oldest) return [`${found}: v1.${oldest} is the oldest for ${to}`];
      return version.minor > wanted.minor ? [`${found}, newer than ${to}`] : [];
    }),
  ];
}

/** kubeadm does not check etcd before an upgrade, and hangs if a member is down. */
const etcdObstacles = ({ etcd }: ClusterState): readonly Work[] =>
  given(etcd, (found) =>
    membersWithoutVote(found).map(({ name, id, problem }) =>
      obstacle('etcd/no-vote', `the etcd member ${name || id} does not vote: ${problem || 'it is a learner'}`),
    ),
  );

/** An outdated inventory must not downgrade a cluster by accident. */
function downgrade(wanted: string, now: string): readonly Work[] {
  if (!isOlder(wanted, now) || seriesOf(wanted) !== seriesOf(now)) return [];
  const code = 'upgrade/downgrade';
  return [
    obstacle(
      code,
      `The cluster has ${now}, which is newer than ${wanted}`,
      `To return to the patch release ${wanted}, add "--allow ${code}"`,
      code,
    ),
  ];
}

interface ControlPlane {
  readonly name: string;
  readonly node_name: string;
  readonly state: Pick<NodeState, 'versions' | 'certificates'>;
}

/** Returns what forbids `kubeadm upgrade` on a control plane. A control plane that has had it passes. */
export function kubeadmObstacles(
  wanted: string,
  { name, node_name, state }: ControlPlane,
  api: ClusterState,
): readonly Work[] {
  // Packages and images are installed by this version, so it cannot have the suffix of a custom build.
  if (!/^v\d+\.\d+\.\d+$/.test(wanted))
    return [obstacle('upgrade/version', `"kubernetes_version" is ${wanted}, expected a version such as v1.35.1`)];
  const { version, nodes } = api;
  // `pendingUpgrade` reports these missing answers.
  if (!version.answered || !nodes.answered || !state.versions.answered) return [];
  if (!needsKubeadm(wanted, version.value, state.versions.value)) return [];
  const skew = skewProblems(wanted, version.value, nodes.value).join('; ');
  const isUndo = state.versions.value.emulated === seriesOf(wanted);
  const isReady = nodes.value[node_name]?.ready !== false || isUndo;
  return [
    ...(skew === '' ? [] : [obstacle('upgrade/version', `The upgrade to ${wanted} cannot begin: ${skew}`)]),
    ...etcdObstacles(api),
    ...downgrade(wanted, version.value),
    ...(isReady
      ? []
      : [obstacle('node/not-ready', `The node ${node_name} is not ready, and kubeadm upgrades only nodes that are`)]),
    // kubeadm renews the certificates during an upgrade.
    ...given(state.certificates, (found) => {
      const expired = authoritiesObstacle(name, found);
      return expired === undefined ? [] : [obstacle('certificates/ca-expired', expired)];
    }),
  ];
}
