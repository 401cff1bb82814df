import { z } from 'zod';
import { addTo } from '../../core/lists-by-key.ts';
import { BackupState, backupStateOf } from '../backup/advice.ts';
import { unfinishedRestore } from '../backup/restore.ts';
import * as balancer from '../balancer/rules.ts';
import * as credentials from '../certificates/credential-rules.ts';
import * as certificates from '../certificates/rules.ts';
import * as objects from '../control-plane/kubeadm-objects.ts';
import * as controlPlane from '../control-plane/rules.ts';
import * as etcd from '../etcd/rules.ts';
import { offeredReserve } from '../kubeadm-config/reserve.ts';
import * as identity from '../kubelet/identity.ts';
import * as nodes from '../kubelet/rules.ts';
import * as machine from '../machine/host-down.ts';
import { wrongClock } from '../machine/wrong-clock.ts';
import { ofKubespray } from '../membership/kubespray.ts';
import { runningKubeadm, unfinishedKubeadm } from '../membership/unfinished-kubeadm.ts';
import { allowancesOf, type IsAllowed, withAllowances } from '../model/allowances.ts';
import { Finding, findingsOf, Repair, type Work } from '../model/finding.ts';
import { type Fault, traitsOf } from '../model/finding-codes.ts';
import { type AskedHost, type NodeView, type Rule, type RuleCluster, reachedIn } from '../model/rule.ts';
import { ClusterState, type NodeState, type ProjectState, SurveyedHost } from '../model/snapshot.ts';
import { changedFirewalld, offeredFirewalld } from '../network/firewalld-rules.ts';
import { unenforcedPolicies } from '../network/policies.ts';
import * as services from '../network/service-rules.ts';
import { poweredOff } from '../shutdown/rules.ts';
import { outOfService, surveyedHostsOf } from '../survey/out-of-service.ts';
import { reversibleUpgrade, waysOn } from '../upgrade/reversible.ts';
import { pendingUpgrade } from '../upgrade/rules.ts';
import { withOpenOperations } from './open-operation.ts';

const withCode = <One extends Work>(code: Fault, all: readonly One[]): readonly One[] =>
  all.map((one) => (one.kind === 'broken' ? { code, ...one } : one));

/** Gives a code to what a rule finds broken. */
const fault =
  <View>(code: Fault, rule: (view: View) => ReturnType<Rule>) =>
  (view: View): readonly Work[] =>
    withCode(code, [rule(view) ?? []].flat());

/** A finding of one step would make the later ones report its effects, so they skip the host. */
const hostSteps = (views: readonly NodeView[]): readonly Rule[] => [
  fault('host/clock', wrongClock(views)),
  fault('host/kubespray', ofKubespray),
  fault('host/other-keys', credentials.otherKeys(views)),
  // Before the faults whose repair restarts kubelet.
  fault('kubelet/cannot-restart', identity.lostConfig),
  fault('kubelet/cannot-restart', credentials.kubeletFiles),
  fault('node/not-joined', nodes.reinstalledWorker),
  unfinishedKubeadm,
  fault('host/missing-files', credentials.controlPlaneFiles),
  nodes.notJoined,
  fault('node/wrong-name', nodes.otherNodeName),
  fault('node/wrong-address', identity.changedAddress),
  fault('kubelet/cannot-restart', (view) => identity.lostFlags(view) ?? identity.changedHostName(view)),
  fault('host/disk-full', machine.fullDisk),
  fault('certificates/ca-expired', certificates.expiredAuthorities),
  fault('containerd/down', machine.containerdDown),
  fault('kubelet/expired', machine.expiredKubelet),
  fault('kubelet/down', machine.kubeletDown),
  fault('balancer/down', machine.deadBalancer),
  fault('etcd/removed-member', etcd.leftEtcd),
  fault('certificates/expired', controlPlane.expiredCertificates),
  fault('manifest/duplicate', controlPlane.duplicateManifests),
  fault('manifest/invalid', controlPlane.brokenManifest),
  fault('etcd/corrupt', etcd.corruptionAlarm),
  fault('etcd/corrupt', etcd.damagedEtcd),
  fault('etcd/partition', etcd.partitioned),
];

const servingSteps = [fault('api/unavailable', controlPlane.apiServerDown)];

/** The steps that follow if an API server is ready, and etcd accepts writes. */
const apiSteps: readonly Rule[] = [
  fault('api/endpoint', machine.silentEndpoint),
  fault('node/deleted', nodes.deletedNode),
  fault('host/unreadable', machine.missingAnswer),
];

/** The rules for hosts that have passed all steps. order.ts gives the order of their playbooks. */
const dueRules: readonly Rule[] = [
  fault('balancer/no-margin', etcd.unreachableServers),
  fault('balancer/cannot-restart', machine.lostBalancerFiles),
  fault('node/not-ready', nodes.nodeNotReady),
  fault('node/pressure', nodes.nodePressure),
  fault('kubelet/other-program', identity.otherProgram),
  fault('kubelet/cannot-upgrade', identity.lostInstanceConfig),
  fault('host/unproven', machine.unprovenHost),
  fault('host/unreadable', etcd.etcdUpkeep),
  objects.bridgeWithoutNodes,
  changedFirewalld,
  nodes.changedLabels,
  nodes.otherNodeAddress,
  balancer.foreignBalancer,
  balancer.leftStandIn,
  balancer.movedBalancer,
  balancer.movedEndpoint,
  outOfService,
  certificates.expiringCertificates,
  certificates.expiringExternalCertificates,
  certificates.expiringAuthorities,
  certificates.outdatedComponents,
  pendingUpgrade,
  machine.pendingReboot,
];

/** The verdict of the survey, which the playbook of an operation reads as `hlb_survey`. */
export const Judged = z.object({
  /** Causes come before their effects. A fault that is allowed is a warning. */
  findings: z.array(Finding).readonly(),
  /** The hosts that have passed all steps, with the comparisons that can be made on each. */
  working: z.record(z.string(), z.object({ compare_balancer: z.boolean(), compare_kube_vip: z.boolean() })),
  /** The control planes that answer and have joined. */
  joined: z.array(z.string()),
  hosts: z.record(z.string(), SurveyedHost),
  api: ClusterState,
  /** The control planes whose API server is ready. */
  ready: z.array(z.string()),
  has_api: z.boolean(),
  /** Whether a cluster exists and no API server is ready, not even that of a control plane that hlb cannot reach. */
  is_down: z.boolean(),
  /** The nodes whose kubelet would not work after a restart. */
  cannot_restart: z.array(z.string()),
  /** The nodes whose firewalld must learn the address of a node that joins. */
  firewalled: z.array(z.string()).default([]),
  /** The upgrade that can still be undone. */
  reversible: z.object({ from: z.string(), to: z.string() }).exactOptional(),
  /** The workers that claim to be new although their Node exists. No other finding hides them here. */
  reinstalled: z.array(z.string()),
  /** The control plane for requests to the cluster, or the one that creates it. */
  contact: z.string(),
  backup: BackupState,
  /** What repair-nodes.yml does, by host. */
  repairs: z.record(z.string(), z.array(Repair)),
});
export type Judged = z.output<typeof Judged>;

const servesApi = ({ state }: { readonly state: NodeState }): boolean => state.api_ready && state.unfinished === '';

export const readyIn = (hosts: readonly AskedHost[]): string[] =>
  reachedIn(hosts).flatMap((host) => (host.node.is_control_plane && servesApi(host) ? host.node.name : []));

/** What makes a control plane the contact, the most important first. */
const merits: readonly ((host: AskedHost & { readonly state: NodeState }) => boolean)[] = [
  servesApi,
  ({ node }) => !node.retiring && !node.skipped,
  ({ state }) => state.joined,
  ({ state }) => state.unfinished === 'init',
  ({ state }) => state.health?.missing_files === undefined && state.health?.damaged_files === undefined,
  // kubectl needs the balancer of its host, and etcdctl needs containerd.
  ({ state }) => state.endpoint_answers && state.components.answered,
];

export function contactOf(hosts: readonly AskedHost[]): string {
  const all = hosts.filter(({ node }) => node.is_control_plane);
  const own = machine.ownControlPlanes(reachedIn(all));
  const candidates = reachedIn(all).filter(({ node }) => own.length === 0 || own.includes(node.name));
  const [best] = merits.reduce((left, has) => (left.some(has) ? left.filter(has) : left), candidates);
  return (best ?? all[0])?.node.name ?? '';
}

/** Finds what is broken and what is due, for `hlb plan`. `hosts` have the order of the inventory. */
export function judgeCluster(
  cluster: RuleCluster,
  hosts: readonly AskedHost[],
  api: ClusterState,
  project: ProjectState,
): Judged {
  const lost = hosts.flatMap(({ node, state }) => ('unreachable' in state ? [{ node, state }] : []));
  const reached = reachedIn(hosts);
  const controlPlanes = reached.filter(({ node }) => node.is_control_plane);
  const [ready, contact] = [readyIn(hosts), contactOf(hosts)];
  const common = {
    cluster,
    api,
    project,
    ready,
    contact: ready.includes(contact) ? contact : undefined,
    clusterExists: controlPlanes.some(({ state }) => state.joined),
    isEndpointUsed: reached.some(({ state }) => state.endpoint === cluster.endpoint),
  };
  const views = reached.map(({ node, state, blocked = [] }): NodeView => {
    const kubeNode = node.is_node && api.nodes.answered ? api.nodes.value[node.node_name] : undefined;
    return { ...common, node, state, kubeNode, blocked };
  });
  // Workers first, since remove-control-plane.yml needs all other hosts of the inventory to answer.
  const workersFirst = lost
    .map((host) => ({ ...common, ...host }))
    .toSorted((one, other) => Number(one.node.is_control_plane) - Number(other.node.is_control_plane));
  const isAllowed = allowancesOf(
    cluster,
    hosts.map(({ node }) => node),
  );
  const { findings: ofHosts, passed } = judgeHosts(views, workersFirst, isAllowed);
  const off = poweredOff(hosts, project);
  const explained = off.length > 0 ? off : withOpenOperations(controlPlanes, withRejoinsLate(ofHosts));
  const all = [...explained, ...findingsOf([runningKubeadm], views)];
  const reversible = reversibleUpgrade(
    api.version,
    controlPlanes.map(({ state }) => state),
  );
  // Finishing is irreversible, so only the operator does it, and never "hlb apply".
  const findings: readonly Finding[] =
    reversible === undefined
      ? all
      : [
          ...all.filter(({ playbook }) => playbook !== 'upgrade.yml'),
          ...waysOn(reversible).map((one) => ({ ...one, host: contact })),
        ];
  const mayServeUnseen =
    lost.some(({ node }) => node.is_control_plane) && reached.some(({ state }) => state.endpoint_answers);
  const repairs = new Map<string, Repair[]>();
  for (const { host, repair } of findings) if (repair !== undefined) addTo(repairs, host, repair);
  return {
    findings: withAllowances(findings, isAllowed),
    working: Object.fromEntries(passed.map((view) => [view.node.name, comparisonsOn(view)])),
    joined: controlPlanes.filter(({ state }) => state.joined).map(({ node }) => node.name),
    ready,
    hosts: surveyedHostsOf(cluster, hosts, api),
    api,
    reinstalled: findingsOf([nodes.reinstalledWorker], views).map(({ host }) => host),
    has_api: ready.length > 0,
    is_down: common.clusterExists && ready.length === 0 && !mayServeUnseen,
    cannot_restart: findings.flatMap(({ host, code }) => (code === 'kubelet/cannot-restart' ? host : [])),
    firewalled: reached.flatMap(({ node, state }) =>
      node.is_node && !node.skipped && state.joined && state.health?.firewalld === 'cluster' ? node.name : [],
    ),
    ...(reversible && { reversible }),
    contact,
    backup: backupStateOf(
      project,
      controlPlanes.flatMap(({ state }) => (state.joined ? state : [])),
      cluster.external_etcd !== null,
    ),
    repairs: Object.fromEntries(repairs),
  };
}

/** The join of a reinstalled worker waits for all other faults, except for those of pods, which its absence may have caused. */
function withRejoinsLate(findings: readonly Finding[]): readonly Finding[] {
  if (!findings.some(({ code }) => code === 'node/not-joined')) return findings;
  const rank = ({ code = '' }: Finding): number => (code.startsWith('pods/') ? 2 : Number(code === 'node/not-joined'));
  return findings.toSorted((one, other) => rank(one) - rank(other));
}

function judgeHosts(views: readonly NodeView[], lost: readonly machine.LostHost[], isAllowed: IsAllowed): Passing {
  const foreign = fault('host/other-cluster', machine.otherCluster(views));
  const controlPlanes = views.filter(({ node }) => node.is_control_plane);
  // With any of these, the other rules would give harmful advice.
  const alone = [
    findingsOf([fault('host/kubespray', ofKubespray)], controlPlanes),
    withCode('etcd/no-quorum', [unfinishedRestore(controlPlanes) ?? []].flat()),
    findingsOf([foreign], views).length === 0 ? findingsOf([fault('etcd/split', etcd.splitEtcd(views))], views) : [],
    findingsOf([fault('etcd/lost-data', objects.lostData)], views),
    findingsOf([fault('api/other-cluster', objects.otherClusterThanProject)], views).filter((one) => !isAllowed(one)),
  ].find((found) => found.length > 0);
  if (alone !== undefined) return { findings: alone, passed: [] };
  const own = passing([foreign], { findings: [], passed: views });
  const start = {
    ...own,
    findings: [...own.findings, ...findingsOf([fault('host/unreachable', machine.unreachableHost)], lost)],
  };
  const ofHosts = passing(hostSteps(views), start);
  if (views[0]?.contact === undefined) return withoutApi(ofHosts, views);
  const { findings, passed } = withApi(ofHosts, views, isAllowed);
  const ofCluster = [
    fault('etcd/unknown-member', etcd.unknownEtcdMembers),
    fault('pods/webhook', controlPlane.deadWebhooks),
    unenforcedPolicies,
    offeredReserve(views),
    offeredFirewalld(views),
  ];
  return {
    findings: [
      ...findings,
      ...withCode('node/unknown', nodes.unknownNodes(views, lost)),
      ...findingsOf(ofCluster, views),
    ],
    passed,
  };
}

const isBroken = (findings: readonly Finding[]): boolean => findings.some(({ kind }) => kind === 'broken');

function withoutApi(ofHosts: Passing, views: readonly NodeView[]): Passing {
  const quorum = etcd.lostQuorum(views, ofHosts.passed);
  // No host can join, and no API server can be ready, until etcd has a quorum.
  if (quorum !== undefined)
    return {
      findings: [...ofHosts.findings.filter(({ kind }) => kind === 'broken'), ...withCode('etcd/no-quorum', quorum)],
      passed: [],
    };
  const { findings, passed } = passing(servingSteps, ofHosts);
  return { findings, passed: passed.filter(({ node }) => !node.is_node) };
}

function withApi(ofHosts: Passing, views: readonly NodeView[], isAllowed: IsAllowed): Passing {
  const served = passing(servingSteps, ofHosts);
  const isDegraded = isBroken(served.findings) || views.some(({ state }) => state.health?.endpoint_silent === true);
  // Without writes, leases expire: the scheduler, the controller manager and kube-vip end, and Nodes seem lost.
  const ofEtcd = withCode(
    'etcd/read-only',
    findingsOf([(view) => etcd.etcdRefusesWrites(view, { isDegraded })], views),
  );
  if (isBroken(ofEtcd)) return { findings: [...ofEtcd, ...ofHosts.findings], passed: [] };
  const lacking = findingsOf([fault('api/missing-objects', objects.missingObjects)], views);
  if (lacking.length > 0) return { findings: [...served.findings, ...lacking], passed: [] };
  // A question to the cluster may have gone to a broken host, or through it.
  const lacksAnswer = views.some(({ api }) =>
    [api.nodes, api.version, api.storage].some((one) => one?.answered === false),
  );
  if (isBroken(served.findings) && lacksAnswer) return { ...served, passed: [] };
  const { findings, passed } = passing(
    [fault('api/endpoint', machine.contestedAddress(views)), ...apiSteps, certificates.rotatingCa(views)],
    served,
  );
  const ofObjects = [
    fault('pods/no-service', objects.missingProxy),
    fault('pods/no-dns', objects.missingDns),
    fault('api/no-join', objects.impossibleJoin),
  ];
  const all = [...findings, ...findingsOf(ofObjects, views), ...findingsOf(dueRules, passed)];
  const mayStopServices = (one: Finding): boolean => !isAllowed(one) && traitsOf(one.code).blocksOnly === undefined;
  return {
    findings: isBroken(all.filter(mayStopServices)) ? all : [...all, ...judgeServices(passed, isAllowed)],
    passed,
  };
}

/** Every fault of a host may stop the services of the whole cluster, and each of these may stop the later ones. */
function judgeServices(views: readonly NodeView[], isAllowed: IsAllowed): readonly Finding[] {
  const steps = [
    findingsOf([fault('api/unproven', machine.unprovenCluster)], views),
    withCode('api/no-leader', controlPlane.noLeader(views)),
    findingsOf([fault('pods/no-forwarding', services.blockedForwarding)], views),
    findingsOf([fault('pods/no-service', services.staleProxy(views))], views),
    withCode('pods/no-dns', controlPlane.noDns(views)),
    findingsOf(
      [
        fault('pods/no-dns', services.staleDns),
        fault('pods/dns-crashes', services.crashingDns),
        fault('pods/api-service', services.unavailableGroups),
        fault('pods/cannot-start', services.podWithoutNetwork),
      ],
      views,
    ),
  ];
  const cause = steps.findIndex((found) => isBroken(found.filter((one) => !isAllowed(one))));
  return steps.slice(0, cause === -1 ? undefined : cause + 1).flat();
}

interface Passing {
  readonly findings: readonly Finding[];
  readonly passed: readonly NodeView[];
}

function passing(steps: readonly Rule[], start: Passing): Passing {
  return steps.reduce<Passing>(({ findings, passed }, rule) => {
    const found = findingsOf([rule], passed);
    // A finding that asks for no action must not hide a fault.
    const stopping = found.filter(({ kind }) => kind !== 'optional' && kind !== 'warning');
    const stopped = new Map(stopping.map(({ host, code = '' }) => [host, code]));
    const passes = ({ node, state }: NodeView, code = stopped.get(node.name)): boolean =>
      code === undefined ||
      (code === 'kubelet/cannot-restart' && state.kubelet_healthy) ||
      (traitsOf(code).isLatent === true && node.allow.includes(code));
    return { findings: [...findings, ...found], passed: passed.filter((view) => passes(view)) };
  }, start);
}

function comparisonsOn(view: NodeView): Judged['working'][string] {
  const { cluster, node, state } = view;
  return {
    // A balancer that has to move is not where the inventory says.
    compare_balancer:
      node.runs_balancer &&
      !balancer.balancerMoves(view) &&
      !balancer.hasForeignBalancer(view) &&
      !balancer.endpointMoves(view),
    compare_kube_vip:
      cluster.lb_placement === 'kube_vip' && node.is_control_plane && state.kube_vip && !balancer.endpointMoves(view),
  };
}
