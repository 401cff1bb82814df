import { allows } from '../model/finding-codes.ts';
import type { Answer, Certificates, ClusterState, Versions } from '../model/snapshot.ts';
import { isOlder, seriesOf } from '../model/versions.ts';
import { deletedNodeText } from '../kubelet/rules.ts';
import { joinObstacle, otherMembersObstacle, replacementObstacle } from '../etcd/rules.ts';
import { authoritiesObstacle } from '../certificates/rules.ts';
import { needsKubeadm } from '../upgrade/rules.ts';
import type { RuleCluster, RuleNode } from '../model/rule.ts';
import { kubeadmProblems } from '../upgrade/obstacles.ts';
import { clockObstacle } from '../machine/wrong-clock.ts';

export const steps = ['maintenance', 'upgrade', 'join', 'replacement'] as const;
export type Step = (typeof steps)[number];

/** What is known before a step. A fact that the step does not need is not asked. */
export interface StepView {
  readonly cluster: RuleCluster;
  readonly node: RuleNode;
  readonly api: ClusterState;
  readonly clockOffset: Answer<number>;
  readonly certificates: Answer<Certificates>;
  readonly versions: Answer<Versions>;
  /** Names of control planes. */
  readonly joining: readonly string[];
  readonly leaving: readonly string[];
}

/** Returns what forbids the step, in whole sentences. */
type Check = (view: StepView) => readonly (string | undefined)[];

/** A missing answer forbids the step as well. */
const given = <T>(answer: Answer<T>, check: (value: T) => ReturnType<Check>): ReturnType<Check> =>
  answer.answered ? check(answer.value) : [answer.reason];

const clock: Check = ({ cluster, node, clockOffset }) =>
  given(clockOffset, (offset) => [clockObstacle(cluster, node.name, offset)]);

const authorities: Check = ({ node, certificates }) =>
  node.is_control_plane ? given(certificates, (found) => [authoritiesObstacle(node.name, found)]) : [];

const otherMembers: Check = ({ node, api }) =>
  node.is_control_plane ? given(api.etcd, (etcd) => [otherMembersObstacle(etcd, node.node_name)]) : [];

/** Packages and images are installed by this version, so it cannot have the suffix of a custom build. */
const plainVersion: Check = ({ cluster: { kubernetes_version: version } }) =>
  /^v\d+\.\d+\.\d+$/.test(version) ? [] : [`"kubernetes_version" is ${version}, expected a version such as v1.35.1`];

/** An outdated inventory must not downgrade a cluster by accident. */
const downgrade: Check = ({ cluster: { kubernetes_version: wanted }, node, api }) =>
  given(api.version, (now) =>
    isOlder(wanted, now) && seriesOf(wanted) === seriesOf(now) && !allows(node, 'upgrade/downgrade')
      ? [`The cluster has ${now}. To return to the patch release ${wanted}, add "--allow upgrade/downgrade"`]
      : [],
  );

const nodeIsReady: Check = ({ cluster, node: { node_name: name }, api, versions }) =>
  given(api.nodes, (nodes) => {
    const found = nodes[name];
    if (found === undefined) return [deletedNodeText(name)];
    const isUndo = versions.answered && versions.value.emulated === seriesOf(cluster.kubernetes_version);
    return found.ready || isUndo ? [] : [`The node ${name} is not ready, and kubeadm upgrades only nodes that are`];
  });

/** Checks a node on which `kubeadm upgrade` still has to run. */
const beforeKubeadm =
  (...further: readonly Check[]): Check =>
  (view) =>
    given(view.api.version, (clusterVersion) =>
      given(view.versions, (versions) => {
        const wanted = view.cluster.kubernetes_version;
        if (!needsKubeadm(wanted, clusterVersion, versions)) return [];
        const isControlPlane = versions.pods !== null;
        const problems = kubeadmProblems({ wanted, clusterVersion, isControlPlane, api: view.api });
        return [
          problems.length === 0 ? undefined : `The upgrade to ${wanted} cannot begin: ${problems.join('; ')}`,
          ...further.flatMap((check) => check(view)),
        ];
      }),
    );

const checks: Readonly<Record<Step, readonly Check[]>> = {
  maintenance: [clock, otherMembers, authorities],
  // kubeadm renews the certificates during an upgrade.
  upgrade: [plainVersion, beforeKubeadm(downgrade, nodeIsReady, authorities)],
  join: [({ cluster, api, joining }) => given(api.etcd, (etcd) => [joinObstacle(cluster, etcd, joining)])],
  replacement: [(view) => given(view.api.etcd, (etcd) => [replacementObstacle(view.cluster, etcd, view)])],
};

/** Returns everything that forbids a step of a playbook. */
export function obstaclesTo(step: Step, view: StepView): readonly string[] {
  return checks[step].flatMap((check) => check(view)).filter((one) => one !== undefined);
}
