import { clusterOf } from '../../balancer/api-cluster.ts';
import { completingPlaybook } from '../../membership/unfinished-kubeadm.ts';
import { plainAddress } from '../../../core/address.ts';
import type { Assumption } from '../../../core/assumption.ts';
import { perObject } from '../../../core/memo.ts';
import { ok, type Result } from '../../../core/result.ts';
import { type ReadyStatus, readyQueries, readyStatus } from '../availability/api-server.ts';
import type { Unfinished } from '../availability/cluster-status.ts';
import type { Cluster as ApiCluster } from '../../balancer/topology.ts';
import {
  type ClusterView,
  clusterView,
  foreignHosts,
  type HostAnswer,
  hostQueries,
  hostStatus,
  nameOf,
  serversToAsk,
} from '../availability/cluster-view.ts';
import type { LoadedBackend } from '../../balancer/haproxy/loaded-backends.ts';
import type { NodeView } from '../availability/margin.ts';
import { simulate } from '../availability/simulate.ts';
import { file } from '../../../host/ask.ts';
import { type Facts, factOf } from '../../../host/facts.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Disrupts } from '../../../modules/contract/define.ts';
import type { Cluster, Situation, Snapshot } from '../../../modules/contract/guard.ts';
import { progressQueries, unfinishedOf } from '../../../modules/contract/kubeadm-progress.ts';
import { addressesOf, hostNamed } from './machines.ts';

/** The cluster as its inventory describes it and as its hosts reported it. */
export interface Observed {
  readonly cluster: ApiCluster;
  readonly view: ClusterView;
  /** The answer of each host. */
  readonly answers: ReadonlyMap<string, HostAnswer>;
  /** Hosts that have not joined the cluster, so no kubelet there depends on a balancer yet. */
  readonly apart: ReadonlySet<string>;
  readonly unfinished: readonly Unfinished[];
}

/** The number of hosts that check an API server that cannot report its own state. One successful answer is enough. */
const askers = 3;

const joined = file('/etc/kubernetes/kubelet.conf');

/**
 * Lists the observations for every host of the cluster (`ask`). After all hosts have answered, adds checks of the API
 * servers that no host reported.
 */
export function clusterQuestions(
  inventory: Cluster,
  snapshot: Snapshot,
  ask: typeof hostQueries,
): ReadonlyMap<string, readonly Observation[]> {
  const described = clusterOf(inventory.hosts);
  if (!described.ok) return new Map();
  const cluster = described.value;
  const questions = new Map<string, readonly Observation[]>(
    cluster.hosts.map((host) => {
      const facts = factsOf(snapshot, host);
      // Only the whole state of a host includes kubeadm's progress: the margin is polled, and does not need it.
      const progress = ask === hostQueries ? progressQueries((one) => factOf(facts, one)) : [];
      return [host, [...ask(cluster, host, facts), joined, ...progress]];
    }),
  );
  if (!cluster.hosts.every((host) => snapshot.has(host))) return questions;
  const answers = answersOf(cluster, snapshot);
  const others = serversToAsk(cluster, answers);
  for (const host of askersOf(answers)) {
    const facts = factsOf(snapshot, host);
    questions.set(host, [...(questions.get(host) ?? []), ...others.flatMap((server) => readyQueries(server, facts))]);
  }
  return questions;
}

/**
 * Returns the observed cluster, with the assumptions applied as if the hosts had reported them. The error describes a
 * problem of the inventory.
 */
export function observedCluster(
  inventory: Cluster,
  snapshot: Snapshot,
  assumed: readonly Assumption[] = [],
): Result<Observed, string> {
  const seen = seenIn(snapshot)(inventory);
  if (!seen.ok || assumed.length === 0) return seen;
  const { cluster, view } = seen.value;
  return ok({ ...seen.value, view: simulate(cluster, view, assumed) });
}

/**
 * Caches the cluster of a snapshot, because guards evaluate it many times: for each size of a batch, and for each
 * failure in a preview.
 */
const seenIn = perObject((snapshot: Snapshot) => perObject((inventory: Cluster) => clusterAsSeen(inventory, snapshot)));

function clusterAsSeen(inventory: Cluster, snapshot: Snapshot): Result<Observed, string> {
  const described = clusterOf(inventory.hosts);
  if (!described.ok) return described;
  const cluster = described.value;
  const answers = answersOf(cluster, snapshot);
  const others = new Map<string, ReadyStatus>();
  for (const server of serversToAsk(cluster, answers)) {
    const reported = askersOf(answers).flatMap((host) => readyStatus(server, factsOf(snapshot, host)) ?? []);
    const best = reported.find((one) => one.ready) ?? reported[0];
    if (best !== undefined) others.set(server.name, best);
  }
  const apart = cluster.hosts.filter((host) => {
    const status = answers.get(host)?.status;
    if (status === undefined || status.balancer?.running === true) return false;
    // External balancers never have a kubelet. They count as joined once they have a configuration.
    if (cluster.balancers.get(host)?.placement === 'external') return status.balancer?.fileHash === undefined;
    return factOf(factsOf(snapshot, host), joined)?.exists === false;
  });
  const unfinished = cluster.hosts.flatMap((host): readonly Unfinished[] => {
    const command = unfinishedOf((one) => factOf(factsOf(snapshot, host), one));
    const isControlPlane = cluster.apiServers.some(({ name }) => name === host);
    return command === '' ? [] : [{ host, command, playbook: completingPlaybook(command, isControlPlane) }];
  });
  return ok({ cluster, view: clusterView(cluster, answers, others), answers, apart: new Set(apart), unfinished });
}

/** Returns a function that reports whether a name or address belongs to a host whose work disrupts any of `what`. */
export function takenMachines(
  { cluster, disruptions }: Pick<Situation, 'cluster' | 'disruptions'>,
  what: readonly Disrupts[],
): (name: string | undefined, addresses: readonly string[]) => boolean {
  const hosts = [...disruptions].flatMap(([name, { disrupts }]) =>
    what.some((one) => disrupts.has(one)) ? (hostNamed(cluster, name) ?? []) : [],
  );
  const names = new Set(hosts.map((host) => host.name));
  const places = new Set(hosts.flatMap(addressesOf).map(plainAddress));
  return (name, addresses) =>
    (name !== undefined && names.has(name)) || addresses.some((one) => places.has(plainAddress(one)));
}

/**
 * Returns the API servers on the hosts whose work disrupts any of `what`, by their names in the views. Includes servers
 * that balancers list, because the inventory no longer lists the server of a host that is being removed.
 */
export function serversTaken(
  { cluster: inventory, disruptions }: Pick<Situation, 'cluster' | 'disruptions'>,
  { cluster, answers }: Observed,
  what: readonly Disrupts[],
): ReadonlySet<string> {
  const isTaken = takenMachines({ cluster: inventory, disruptions }, what);
  return new Set([
    ...cluster.apiServers.filter((one) => isTaken(one.name, [one.address])).map((one) => one.name),
    ...listedIn(answers)
      .filter(({ name, address }) => (address === undefined ? isTaken(name, []) : isTaken(undefined, [address])))
      .map((backend) => nameOf(cluster, backend)),
  ]);
}

/** Returns the servers that any balancer lists, each once. */
const listedIn = perObject((answers: Observed['answers']): readonly LoadedBackend[] => {
  const all = [...answers.values()].flatMap(({ status }) => status?.balancer?.backends ?? []);
  return [...new Map(all.map((one) => [`${one.name} ${one.address} ${one.port}`, one])).values()];
});

/** Leaves out the endpoints that hlb does not manage, whose lists no task changes. */
export const balancersIn = (nodes: readonly NodeView[]): readonly NodeView[] =>
  nodes.filter(({ through }) => through === undefined);

const nodesByName = perObject((view: ClusterView) => new Map(balancersIn(view.nodes).map((node) => [node.name, node])));

export const nodeNamed = ({ view }: Observed, name: string): NodeView | undefined => nodesByName(view).get(name);

function answersOf(cluster: ApiCluster, snapshot: Snapshot): ReadonlyMap<string, HostAnswer> {
  return new Map(
    cluster.hosts.flatMap((host): readonly (readonly [string, HostAnswer])[] => {
      const status = snapshot.get(host);
      if (status === undefined) return [];
      return [
        [host, status.kind === 'seen' ? { kind: 'answered', status: hostStatus(cluster, host, status.facts) } : status],
      ];
    }),
  );
}

function askersOf(answers: Observed['answers']): readonly string[] {
  const foreign = foreignHosts(answers);
  const able = [...answers].filter(([host, { kind }]) => kind === 'answered' && !foreign.has(host));
  return able.slice(0, askers).map(([host]) => host);
}

export function factsOf(snapshot: Snapshot, host: string): Facts {
  const status = snapshot.get(host);
  return status?.kind === 'seen' ? status.facts : new Map();
}
