import type { ClusterState, NodeState, Unreachable } from '../state.ts';
import { apiServerDown } from './api-server-down.ts';
import { changedLabels } from './changed-labels.ts';
import { deletedNode } from './deleted-node.ts';
import { expiringCertificates, expiringExternalCertificates } from './expiring-certificates.ts';
import { type Finding, findingsOf } from './finding.ts';
import { foreignBalancer, hasForeignBalancer, leftStandIn } from './foreign-balancer.ts';
import { kubeletDown } from './kubelet-down.ts';
import { leftEtcd } from './left-etcd.ts';
import { missingAnswer } from './missing-answer.ts';
import { missingManifest } from './missing-manifest.ts';
import { balancerMoves, endpointMoves, movedBalancer, movedEndpoint } from './moved-balancer.ts';
import { otherNodeAddress } from './node-address.ts';
import { otherNodeName } from './node-names.ts';
import { notJoined } from './not-joined.ts';
import { outOfService } from './out-of-service.ts';
import { outdatedComponents } from './outdated-components.ts';
import { pendingReboot } from './pending-reboot.ts';
import { pendingUpgrade } from './pending-upgrade.ts';
import type { NodeView, Rule, RuleCluster, RuleNode } from './rule.ts';
import { unfinishedKubeadm } from './unfinished-kubeadm.ts';
import { unknownEtcdMembers } from './unknown-etcd-members.ts';
import { unreachableHost } from './unreachable-host.ts';
import { wrongClock } from './wrong-clock.ts';

/** Steps of rules. A finding of one step would make the later ones report its effects, so they skip the host. */
const hostSteps: readonly (readonly Rule[])[] = [
  [wrongClock],
  [unfinishedKubeadm],
  [notJoined],
  [otherNodeName],
  [leftEtcd],
  [apiServerDown, kubeletDown],
];
/** The steps that follow if an API server is ready. */
const apiSteps: readonly (readonly Rule[])[] = [[deletedNode], [missingAnswer], [missingManifest]];

/** The rules for hosts that have passed all steps. order.ts gives the order of their playbooks. */
const dueRules: readonly Rule[] = [
  unknownEtcdMembers,
  changedLabels,
  otherNodeAddress,
  foreignBalancer,
  leftStandIn,
  movedBalancer,
  movedEndpoint,
  outOfService,
  expiringCertificates,
  expiringExternalCertificates,
  outdatedComponents,
  pendingUpgrade,
  pendingReboot,
];

export interface AskedHost {
  readonly node: RuleNode;
  readonly state: NodeState | Unreachable;
}

export interface Judged {
  readonly findings: readonly Finding[];
  /** The hosts that have passed all steps, with the comparisons that can be made on each. */
  readonly working: Readonly<
    Record<string, { readonly compare_balancer: boolean; readonly compare_kube_vip: boolean }>
  >;
  /** The control planes whose API server is ready. */
  readonly ready: readonly string[];
}

/** Finds what is broken and what is due, for `hlb plan`. `hosts` have the order of the inventory. */
export function judgeCluster(cluster: RuleCluster, hosts: readonly AskedHost[], api: ClusterState): Judged {
  const lost = hosts.flatMap(({ node, state }) => ('unreachable' in state ? [{ node, state }] : []));
  const reached = hosts.flatMap(({ node, state }) => ('unreachable' in state ? [] : [{ node, state }]));
  const controlPlanes = reached.filter(({ node }) => node.is_control_plane);
  const ready = controlPlanes
    .filter(({ state }) => state.api_ready && state.unfinished === '')
    .map(({ node }) => node.name);
  const common = { cluster, api, contact: ready[0], clusterExists: controlPlanes.some(({ state }) => state.joined) };
  const views = reached.map(({ node, state }): NodeView => {
    const kubeNode = node.is_node && api.nodes.answered ? api.nodes.value[node.node_name] : undefined;
    return { ...common, node, state, kubeNode };
  });
  const first = passing(hostSteps, views);
  const second = passing(
    apiSteps,
    first.passed.filter(({ node }) => ready.length > 0 || !node.is_node),
  );
  // Workers first, since remove-control-plane.yml needs all other hosts of the inventory to answer.
  const workersFirst = lost.toSorted(
    (one, other) => Number(one.node.is_control_plane) - Number(other.node.is_control_plane),
  );
  return {
    findings: [
      ...findingsOf([unreachableHost], workersFirst),
      ...first.findings,
      ...second.findings,
      ...findingsOf(dueRules, second.passed),
    ],
    working: Object.fromEntries(second.passed.map((view) => [view.node.name, comparisonsOn(view)])),
    ready,
  };
}

interface Passing {
  readonly findings: readonly Finding[];
  readonly passed: readonly NodeView[];
}

function passing(steps: readonly (readonly Rule[])[], views: readonly NodeView[]): Passing {
  return steps.reduce<Passing>(
    ({ findings, passed }, rules) => {
      const found = findingsOf(rules, passed);
      const stopped = new Set(found.map(({ host }) => host));
      return { findings: [...findings, ...found], passed: passed.filter(({ node }) => !stopped.has(node.name)) };
    },
    { findings: [], passed: views },
  );
}

function comparisonsOn(view: NodeView): Judged['working'][string] {
  const { cluster, node, state } = view;
  return {
    // A balancer that has to move is not where the inventory says.
    compare_balancer: node.runs_balancer && !balancerMoves(view) && !hasForeignBalancer(view) && !endpointMoves(view),
    compare_kube_vip:
      cluster.lb_placement === 'kube_vip' && node.is_control_plane && state.kube_vip && !endpointMoves(view),
  };
}
