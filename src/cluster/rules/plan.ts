import { addTo } from '../../core/lists-by-key.ts';
import type { ClusterState, NodeState, Unreachable } from '../state.ts';
import { apiServerDown, expiredCertificates } from './api-server-down.ts';
import { changedLabels } from './changed-labels.ts';
import { deletedNode } from './deleted-node.ts';
import { expiringCertificates, expiringExternalCertificates } from './expiring-certificates.ts';
import { type Finding, findingsOf, type Repair } from './finding.ts';
import { foreignBalancer, hasForeignBalancer, leftStandIn } from './foreign-balancer.ts';
import { corruptionAlarm, damagedEtcd, etcdRefusesWrites, etcdUpkeep } from './etcd-health.ts';
import {
  containerdDown,
  contestedAddress,
  deadBalancer,
  expiredKubelet,
  fullDisk,
  kubeletDown,
  silentEndpoint,
} from './host-down.ts';
import { lostQuorum } from './lost-quorum.ts';
import { nodeNotReady } from './node-not-ready.ts';
import { otherCluster } from './other-cluster.ts';
import { noDns, noLeader } from './services-down.ts';
import { leftEtcd } from './left-etcd.ts';
import { missingAnswer } from './missing-answer.ts';
import { brokenManifest } from './missing-manifest.ts';
import { balancerMoves, endpointMoves, movedBalancer, movedEndpoint } from './moved-balancer.ts';
import { otherNodeAddress } from './node-address.ts';
import { otherNodeName } from './node-names.ts';
import { notJoined } from './not-joined.ts';
import { outOfService } from './out-of-service.ts';
import { outdatedComponents } from './outdated-components.ts';
import { pendingReboot } from './pending-reboot.ts';
import { pendingUpgrade } from './pending-upgrade.ts';
import { unfinishedRestore } from './restore.ts';
import type { NodeView, Rule, RuleCluster, RuleNode } from './rule.ts';
import { splitEtcd } from './split-etcd.ts';
import { unfinishedKubeadm } from './unfinished-kubeadm.ts';
import { rotatingCa } from './unfinished-rotation.ts';
import { unknownEtcdMembers } from './unknown-etcd-members.ts';
import { unreachableHost } from './unreachable-host.ts';
import { wrongClock } from './wrong-clock.ts';

/** Steps of rules. A finding of one step would make the later ones report its effects, so they skip the host. */
const hostSteps: readonly (readonly Rule[])[] = [
  [wrongClock],
  [unfinishedKubeadm],
  [notJoined],
  [otherNodeName],
  [fullDisk],
  [containerdDown],
  [expiredKubelet],
  [kubeletDown],
  [deadBalancer],
  [leftEtcd],
  [expiredCertificates],
  [brokenManifest],
  [corruptionAlarm],
  [damagedEtcd],
];
/** The steps that follow if an API server is ready, and etcd accepts writes. */
const apiSteps: readonly (readonly Rule[])[] = [[silentEndpoint], [deletedNode], [missingAnswer], [rotatingCa]];

/** The rules for hosts that have passed all steps. order.ts gives the order of their playbooks. */
const dueRules: readonly Rule[] = [
  unknownEtcdMembers,
  nodeNotReady,
  etcdUpkeep,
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
  /** What repair-nodes.yml does, by host. */
  readonly repairs: Readonly<Record<string, readonly Repair[]>>;
}

/** Finds what is broken and what is due, for `hlb plan`. `hosts` have the order of the inventory. */
export function judgeCluster(cluster: RuleCluster, hosts: readonly AskedHost[], api: ClusterState): Judged {
  const lost = hosts.flatMap(({ node, state }) => ('unreachable' in state ? [{ node, state }] : []));
  const reached = hosts.flatMap(({ node, state }) => ('unreachable' in state ? [] : [{ node, state }]));
  const controlPlanes = reached.filter(({ node }) => node.is_control_plane);
  const ready = controlPlanes
    .filter(({ state }) => state.api_ready && state.unfinished === '')
    .map(({ node }) => node.name);
  const restore = unfinishedRestore(controlPlanes);
  if (restore !== undefined) return { findings: [restore], working: {}, ready, repairs: {} };
  const common = {
    cluster,
    api,
    contact: ready[0],
    clusterExists: controlPlanes.some(({ state }) => state.joined),
    isEndpointUsed: reached.some(({ state }) => state.endpoint === cluster.endpoint),
  };
  const views = reached.map(({ node, state }): NodeView => {
    const kubeNode = node.is_node && api.nodes.answered ? api.nodes.value[node.node_name] : undefined;
    return { ...common, node, state, kubeNode };
  });
  const foreign = otherCluster(views);
  const split = findingsOf([foreign], views).length === 0 ? findingsOf([splitEtcd(views)], views) : [];
  if (split.length > 0) return { findings: split, working: {}, ready, repairs: {} };
  // Workers first, since remove-control-plane.yml needs all other hosts of the inventory to answer.
  const workersFirst = lost
    .map((host) => ({ ...common, ...host }))
    .toSorted((one, other) => Number(one.node.is_control_plane) - Number(other.node.is_control_plane));
  const start: Passing = { findings: findingsOf([unreachableHost], workersFirst), passed: views };
  const ofHosts = passing([[foreign], ...hostSteps], start);
  const { findings, passed } = ready.length === 0 ? withoutApi(ofHosts, views) : withApi(ofHosts, views);
  const repairs = new Map<string, Repair[]>();
  for (const { host, repair } of findings) if (repair !== undefined) addTo(repairs, host, repair);
  return {
    findings,
    working: Object.fromEntries(passed.map((view) => [view.node.name, comparisonsOn(view)])),
    ready,
    repairs: Object.fromEntries(repairs),
  };
}

const isBroken = (findings: readonly Finding[]): boolean => findings.some(({ kind }) => kind === 'broken');

function withoutApi(ofHosts: Passing, views: readonly NodeView[]): Passing {
  const quorum = lostQuorum(views, ofHosts.passed);
  // No host can join, and no API server can be ready, until etcd has a quorum.
  if (quorum !== undefined)
    return { findings: [...ofHosts.findings.filter(({ kind }) => kind === 'broken'), ...quorum], passed: [] };
  const { findings, passed } = passing([[apiServerDown]], ofHosts);
  return { findings, passed: passed.filter(({ node }) => !node.is_node) };
}

function withApi(ofHosts: Passing, views: readonly NodeView[]): Passing {
  const served = passing([[apiServerDown]], ofHosts);
  const isDegraded = isBroken(served.findings) || views.some(({ state }) => state.health?.endpoint_silent === true);
  // Without writes, leases expire: the scheduler, the controller manager and kube-vip end, and Nodes seem lost.
  const ofEtcd = findingsOf([(view) => etcdRefusesWrites(view, { isDegraded })], views);
  if (isBroken(ofEtcd)) return { findings: [...ofEtcd, ...ofHosts.findings], passed: [] };
  // A question to the cluster may have gone to a broken host, or through it.
  const lacksAnswer = views.some(({ api }) =>
    [api.nodes, api.version, api.storage].some((one) => one?.answered === false),
  );
  if (isBroken(served.findings) && lacksAnswer) return { ...served, passed: [] };
  const { findings, passed } = passing([[contestedAddress(views)], ...apiSteps], served);
  const all = [...findings, ...findingsOf(dueRules, passed)];
  if (isBroken(all)) return { findings: all, passed };
  const leaderless = noLeader(passed);
  return { findings: [...all, ...(leaderless.length > 0 ? leaderless : noDns(passed))], passed };
}

interface Passing {
  readonly findings: readonly Finding[];
  readonly passed: readonly NodeView[];
}

function passing(steps: readonly (readonly Rule[])[], start: Passing): Passing {
  return steps.reduce<Passing>(({ findings, passed }, rules) => {
    const found = findingsOf(rules, passed);
    const stopped = new Set(found.map(({ host }) => host));
    return { findings: [...findings, ...found], passed: passed.filter(({ node }) => !stopped.has(node.name)) };
  }, start);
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
