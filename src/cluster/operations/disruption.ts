import { hostOfEndpoint, isLoopback } from '../../core/address.ts';
import { someOf } from '../../core/some-of.ts';
import { leftBehindHelp, moveHelp, serversThrough, type Through } from '../balancer/used-endpoint.ts';
import { type Finding, obstacle, onCluster, onHost, type Work } from '../model/finding.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { Answer, ClusterState } from '../model/snapshot.ts';
import { versionIn } from '../model/versions.ts';
import type { Afterwards, DrainView } from '../workloads/impact.ts';
import { judgeDrains, type Verdict } from '../workloads/obstacles.ts';
import type { Announced } from '../workloads/state.ts';
import type { Visit } from './plan.ts';

// What the visits of a rollout do to the API and to the workloads, and what forbids that.

interface Host extends Pick<Visit, 'evicts' | 'stops_api' | 'stops_etcd'> {
  readonly node: NodeModel;
}

export interface DeprecatedApi {
  /** Such as "flowschemas.v1beta3.flowcontrol.apiserver.k8s.io". */
  readonly name: string;
  /** The minor version that removes it. */
  readonly removedIn: number;
}

export interface DisruptionFacts {
  /** Asked if a node will be drained. */
  readonly workload: Answer<Omit<DrainView, 'drained' | 'nodes' | 'surges' | 'hasBegun' | 'afterwards'>>;
  /** By API server, what clients have requested since its start. Asked before control planes are upgraded. */
  readonly requested: ReadonlyMap<string, Answer<readonly DeprecatedApi[]>>;
  /** The Nodes whose API server runs without a delay of its shutdown. */
  readonly abrupt: readonly string[];
  /** How a control plane reaches the API at endpoints that hlb does not manage. The guards ask all nodes. */
  readonly ways: readonly Through[];
}

export interface RolloutView extends DisruptionFacts {
  readonly cluster: ClusterModel;
  /** In the order of the rollout. */
  readonly hosts: readonly Host[];
  readonly api: ClusterState;
  /** The versions of an upgrade; empty for other work. */
  readonly steps: readonly string[];
  /** Whether hlb has just drained nodes. A budget whose pods are not all ready is no obstacle then. */
  readonly hasBegun: boolean;
  readonly afterwards: Afterwards;
}

const seePlan = '"hlb plan" names the repair';

type Hosts = Pick<RolloutView, 'hosts'>;
const namesOf = (hosts: readonly Host[]): string => someOf(hosts.map(({ node }) => node.name));

const drainedHosts = ({ hosts }: Hosts): readonly Host[] => hosts.filter(({ evicts }) => evicts);
const stoppedHosts = ({ hosts }: Hosts): readonly Host[] =>
  hosts.filter((host) => host.node.is_control_plane && (host.stops_api || host.stops_etcd));

/** Returns what must be read to judge a rollout. */
export const questionsFor = (view: Pick<RolloutView, 'hosts' | 'steps'>) => ({
  drains: drainedHosts(view).length > 0,
  stops: stoppedHosts(view).length > 0,
  upgrades: view.steps.length > 0,
});

/** The guard `nodes_ready` counts them against the batch of workers, but only after all control planes were upgraded. */
function unreadyNodes(view: RolloutView): readonly Work[] {
  const { cluster, api, steps } = view;
  const first = drainedHosts(view).find(({ node }) => !node.is_control_plane)?.node.node_name;
  if (steps.length === 0 || first === undefined || !api.nodes.answered) return [];
  const names = Object.entries(api.nodes.value)
    .filter(([name, { ready }]) => !ready && name !== first && !cluster.skipped_nodes.includes(name))
    .map(([name]) => name);
  if (names.length < cluster.largest_worker_batch) return [];
  return [
    obstacle(
      'node/not-ready',
      `No worker can be drained, because "worker_batch" allows ${cluster.largest_worker_batch} to be unavailable, and these nodes are not ready: ${someOf(names)}`,
      `Repair them. To upgrade the other nodes meanwhile, add "-e worker_batch=${names.length + 1}"`,
    ),
  ];
}

/** An API server may be down if the rollout repairs it before it stops another one. */
function silentServers(view: RolloutView): readonly Finding[] {
  const [first] = stoppedHosts(view);
  const repaired = view.hosts.slice(0, view.hosts.findIndex((host) => host === first) + 1).map(({ node }) => node.name);
  return [...view.requested].flatMap(([name, answer]) =>
    answer.answered || repaired.includes(name)
      ? []
      : onHost(name, [obstacle('api/unavailable', `its API server is not ready: ${answer.reason}`, seePlan)]),
  );
}

/** https://kubernetes.io/docs/reference/using-api/deprecation-guide/#locate-use-of-deprecated-apis */
function removedApis(view: RolloutView): readonly Work[] {
  const wanted = versionIn(view.steps.at(-1) ?? '')?.minor ?? 0;
  const now = view.api.version.answered ? (versionIn(view.api.version.value)?.minor ?? 0) : 0;
  const used = [...view.requested.values()]
    .flatMap((answer) => (answer.answered ? answer.value : []))
    .filter(({ removedIn }) => now < removedIn && removedIn <= wanted)
    .map(({ name, removedIn }) => `${name} (removed in v1.${removedIn})`);
  if (used.length === 0) return [];
  const reason = `Since the API servers started, clients have used APIs that the upgrade removes: ${someOf([...new Set(used)])}`;
  const advice = [
    'The audit log marks these requests with "k8s.io/removed-release". Move the clients to the newer APIs.',
    'The API servers remember the requests until they restart, so then add "--allow unsupported/apis"',
  ];
  return [obstacle('unsupported/apis', reason, advice.join('\n'), 'unsupported/apis')];
}

function dependentEndpoint(view: RolloutView): readonly Work[] {
  return view.ways.flatMap((through) => {
    const { endpoint, client } = through;
    const [only, ...others] = serversThrough(through);
    if (others.length > 0 || !stoppedHosts(view).some(({ node }) => node.name === only)) return [];
    return client === undefined
      ? obstacle(
          'api/endpoint',
          `The endpoint ${endpoint} leads only to ${only}, so the nodes would have no API while ${only} restarts`,
          moveHelp,
        )
      : obstacle(
          'api/endpoint',
          `${client} still uses ${endpoint}, so it would have no API while ${only} restarts`,
          leftBehindHelp,
        );
  });
}

/** Says why the API will be down; undefined if it stays up. */
function downtimeOf(view: RolloutView): string | undefined {
  const { api_servers: servers, control_planes: members } = view.cluster;
  const stopped = stoppedHosts(view);
  const only = servers.length === 1 ? stopped.find(({ node }) => node.name === servers[0]?.name) : undefined;
  const voters =
    members.length === 2 && view.cluster.external_etcd === null ? stopped.filter((host) => host.stops_etcd) : [];
  const rest = 'Pods and their Services keep running, but nothing is scheduled or changed meanwhile';
  const each = view.steps.length > 1 ? `, in each of the ${view.steps.length} steps` : '';
  if (only !== undefined)
    return `The API will be down while ${only.node.name}, its only server, restarts${each}. ${rest}`;
  if (voters.length === 0) return undefined;
  return `The API will be down whenever etcd restarts on ${namesOf(voters)}${each}, since one member of two has no quorum. ${rest}`;
}

function forClients(view: RolloutView): Verdict {
  const { cluster } = view;
  const downtime = downtimeOf(view);
  if (downtime !== undefined) {
    const remedy = 'To accept the downtime, add "--allow api/downtime". Three control planes have none';
    return { obstacles: onCluster([obstacle('api/downtime', downtime, remedy, 'api/downtime')]), notices: [] };
  }
  const stopped = stoppedHosts(view);
  const abrupt = stopped.filter(({ node }) => view.abrupt.includes(node.node_name));
  const notices = [
    stopped.some((host) => host.stops_etcd) &&
      cluster.external_etcd === null &&
      'Clients can notice: a request at the moment when etcd changes its leader can fail with status 500',
    stopped.length > 0 &&
      cluster.lb_placement === 'kube_vip' &&
      'Clients can notice: when the shared address moves, open connections are reset and new ones wait some seconds',
    // Only the nodes reach such an endpoint, so every other kubeconfig names a control plane.
    stopped.length > 0 &&
      isLoopback(hostOfEndpoint(cluster.endpoint)) &&
      'Users of kubectl will notice: a kubeconfig that names one control plane fails while that restarts. Those of "hlb kubeconfig" have a context for each of the others',
    abrupt.length > 0 &&
      `Clients can notice: the API server on ${namesOf(abrupt)} has no flags for a graceful shutdown yet, so its restart cuts open requests`,
  ];
  return { obstacles: [], notices: notices.filter((line) => line !== false) };
}

function forDrains(view: RolloutView): Verdict & { readonly announced?: Announced } {
  const { workload, api, hasBegun, afterwards } = view;
  const drained = drainedHosts(view).map(({ node }) => node);
  if (drained.length === 0) return { obstacles: [], notices: [] };
  const unknown = (reason: string): Verdict => ({
    obstacles: onCluster([
      obstacle('host/unreadable', `hlb cannot determine whether the nodes can be drained: ${reason}`, seePlan),
    ]),
    notices: [],
  });
  if (!workload.answered) return unknown(workload.reason);
  if (!api.nodes.answered) return unknown(api.nodes.reason);
  return judgeDrains({
    ...workload.value,
    drained,
    nodes: api.nodes.value,
    surges: view.cluster.drain_surge,
    hasBegun,
    afterwards,
  });
}

function upgradeSummary(view: RolloutView): readonly string[] {
  const { steps, api } = view;
  const due = drainedHosts(view);
  const wanted = steps.at(-1);
  if (wanted === undefined || !api.version.answered) return [];
  if (due.length === 0) return [`No node of this run needs an upgrade to ${wanted}`];
  const [controlPlanes, workers] = [stoppedHosts(view), due.filter(({ node }) => !node.is_control_plane)];
  const route = steps.length === 1 ? '' : `, in ${steps.length} steps through all nodes: ${steps.join(', then ')}`;
  return [
    api.version.value === wanted
      ? `The upgrade to ${wanted} continues`
      : `Upgrade from ${api.version.value} to ${wanted}${route}`,
    ...(controlPlanes.length === 0 ? [] : [`Control planes, drained one at a time: ${namesOf(controlPlanes)}`]),
    ...(workers.length === 0 ? [] : [`Workers, drained in batches: ${namesOf(workers)}`]),
  ];
}

function maintenanceSummary(view: RolloutView): readonly string[] {
  const [stopped, drained] = [stoppedHosts(view), drainedHosts(view)];
  return [
    ...(stopped.length === 0 ? [] : [`Control planes that restart, one at a time: ${namesOf(stopped)}`]),
    ...(drained.length === 0 ? [] : [`Nodes that are drained: ${namesOf(drained)}`]),
  ];
}

export function judgeDisruption(view: RolloutView) {
  const [drains, clients] = [forDrains(view), forClients(view)];
  return {
    obstacles: [
      ...silentServers(view),
      ...onCluster([...dependentEndpoint(view), ...unreadyNodes(view), ...removedApis(view)]),
      ...drains.obstacles,
      ...clients.obstacles,
    ],
    report: [
      ...(view.steps.length > 0 ? upgradeSummary(view) : maintenanceSummary(view)),
      ...drains.notices,
      ...clients.notices,
    ],
    impact: drains.notices,
    announced: drains.announced,
  };
}
