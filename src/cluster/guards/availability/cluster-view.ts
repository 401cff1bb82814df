import { isLoopback, sameAddress } from '../../../core/address.ts';
import { type Facts, factOf } from '../../../host/facts.ts';
import type { Observation } from '../../../host/observation.ts';
import { apiServerAt, type ReadyStatus, readyQueries, readyStatus } from './api-server.ts';
import {
  type BalancerStatus,
  backendQueries,
  balancerStatus,
  balancerQueries,
  hidesBackends,
  listensOn,
} from '../../balancer/haproxy/balancer-status.ts';
import { caText, certificateFingerprints, clusterCaQuery, clustersByCa } from '../../model/certificate.ts';
import type { Cluster } from '../../balancer/topology.ts';
import type { Server } from '../../balancer/haproxy/config.ts';
import { type EtcdStatus, etcdStatus, etcdQuery, memberNames } from '../../etcd/etcd-status.ts';
import type { LoadedBackend } from '../../balancer/haproxy/loaded-backends.ts';
import type { NodeView } from './margin.ts';
import {
  type Endpoint,
  endpointsIn,
  endpointsQuery,
  placeOfServer,
  routesQuery,
  serverAt,
  serversThrough,
  type UsedEndpoint,
  usedEndpoint,
  waysOf,
} from '../../balancer/used-endpoint.ts';
import { type VipStatus, vipStatus, vipQueries } from '../../balancer/vip-status.ts';

/** The observed state of one host's part of the cluster. Parts that the host does not have are absent. */
export interface HostStatus {
  readonly balancer?: BalancerStatus;
  /** The state of the API server on the host. */
  readonly ready?: ReadyStatus;
  readonly etcd?: EtcdStatus;
  readonly vip?: VipStatus;
  /** The endpoints of the node that are none of hlb's balancers. */
  readonly used?: readonly UsedEndpoint[];
  /** The fingerprints of the cluster's CA on a control plane. */
  readonly ca?: readonly string[];
}

/** The state of a host, or the reason why it is unreachable. */
export type HostAnswer =
  | { readonly kind: 'answered'; readonly status: HostStatus }
  | { readonly kind: 'unreachable'; readonly reason: string; readonly status?: undefined };

/**
 * Returns the observations for one host, all in one round trip. Called again with the new facts, like a module's
 * `observe`, because a configuration that hlb did not write may name another socket. The observations change nothing.
 */
export function hostQueries(cluster: Cluster, host: string, facts: Facts): readonly Observation[] {
  const place = cluster.balancers.get(host);
  return [
    ...(place === undefined ? [] : balancerQueries(place, facts)),
    ...ownReadyQueries(cluster, host, facts),
    ...(serverOn(cluster, host) === undefined ? [] : [etcdQuery]),
    ...sharedQueries(cluster, host),
    ...usedQueries(cluster, host, facts),
  ];
}

/** Returns only the observations from which the margin is computed. */
export function marginQueries(cluster: Cluster, host: string, facts: Facts): readonly Observation[] {
  const place = cluster.balancers.get(host);
  return [
    ...(place === undefined ? [] : backendQueries(place, facts)),
    ...ownReadyQueries(cluster, host, facts),
    ...sharedQueries(cluster, host),
    ...usedQueries(cluster, host, facts),
  ];
}

function ownReadyQueries(cluster: Cluster, host: string, facts: Facts): readonly Observation[] {
  const server = serverOn(cluster, host);
  return server === undefined ? [] : readyQueries(server, facts);
}

function sharedQueries(cluster: Cluster, host: string): readonly Observation[] {
  return serverOn(cluster, host) === undefined || cluster.vip === undefined ? [] : vipQueries(cluster.vip);
}

/** Reports whether an endpoint is the balancer or the shared address of the inventory. */
function isManaged(cluster: Cluster, host: string, facts: Facts, { text, port, addresses }: Endpoint): boolean {
  const [place, vip] = [cluster.balancers.get(host), cluster.vip];
  const isOwn = (address: string): boolean => {
    if (vip !== undefined) return sameAddress(address, vip);
    if (cluster.balancedEndpoint === undefined)
      return place !== undefined && isLoopback(address) && listensOn(place, facts, port);
    return text === cluster.balancedEndpoint.toLowerCase() && serverAt(cluster.apiServers, address, port) === undefined;
  };
  return addresses.length > 0 && addresses.every(isOwn);
}

/** Returns the endpoints of a node whose list of servers hlb cannot read, so that it sends requests through them. */
function opaqueEndpoints(cluster: Cluster, host: string, facts: Facts): readonly Endpoint[] {
  const [fact, place] = [factOf(facts, endpointsQuery), cluster.balancers.get(host)];
  const all = fact === undefined ? [] : endpointsIn(fact);
  if (place !== undefined && hidesBackends(place, facts)) return all;
  return all.filter((one) => !isManaged(cluster, host, facts, one));
}

function usedQueries(cluster: Cluster, host: string, facts: Facts): readonly Observation[] {
  const routes = opaqueEndpoints(cluster, host, facts).map((one) => routesQuery(one, cluster.apiServers.length));
  return [endpointsQuery, ...routes];
}

/** Takes the API servers that answered through a balancer for its list. It may list more. */
function withAnswering(balancer: BalancerStatus, through: UsedEndpoint | undefined): BalancerStatus {
  const answered = new Set(through?.samples?.flatMap((sample) => sample.answered));
  if (answered.size === 0) return balancer;
  const { problem: _unread, ...rest } = balancer;
  return { ...rest, backends: [...answered].map((name) => ({ name, ...placeOfServer(name) })) };
}

export function hostStatus(cluster: Cluster, host: string, facts: Facts): HostStatus {
  const place = cluster.balancers.get(host);
  const server = serverOn(cluster, host);
  const ready = server === undefined ? undefined : readyStatus(server, facts);
  const etcd = server === undefined ? undefined : etcdStatus(facts);
  const ca = certificateFingerprints(caText(factOf(facts, clusterCaQuery)));
  const asked = opaqueEndpoints(cluster, host, facts).map((one) =>
    usedEndpoint(one, factOf(facts, routesQuery(one, cluster.apiServers.length))),
  );
  const own = asked.find(({ endpoint }) => isManaged(cluster, host, facts, endpoint));
  const used = asked.filter((one) => one !== own);
  return {
    ...(used.length === 0 ? {} : { used }),
    ...(place === undefined ? {} : { balancer: withAnswering(balancerStatus(place, facts), own) }),
    ...(ready === undefined ? {} : { ready }),
    ...(etcd === undefined ? {} : { etcd }),
    ...(ca.length === 0 ? {} : { ca }),
    ...(server === undefined || cluster.vip === undefined ? {} : { vip: vipStatus(cluster.vip, facts) }),
  };
}

const serverOn = ({ apiServers }: Cluster, host: string): Server | undefined =>
  apiServers.find((one) => one.name === host);

/**
 * Returns the API servers whose state is still unknown: their own host did not answer, or a balancer lists them and the
 * inventory does not.
 */
export function serversToAsk(cluster: Cluster, answers: ReadonlyMap<string, HostAnswer>): readonly Server[] {
  const silent = cluster.apiServers.filter(({ name }) => answers.get(name)?.status?.ready === undefined);
  return [...silent, ...unknownHostsIn(cluster, answers)];
}

/** Returns the servers that balancers list and the inventory does not, under their names in the views. */
function unknownHostsIn(cluster: Cluster, answers: ReadonlyMap<string, HostAnswer>): readonly Server[] {
  const unknownHosts = new Map<string, Server>();
  for (const [host, answer] of answers) {
    for (const backend of answer.status?.balancer?.backends ?? []) {
      if (backend.address === undefined || backend.port === undefined) continue;
      const name = nameOf(cluster, backend, host);
      const { address, port } = backend;
      if (serverOn(cluster, name) === undefined) unknownHosts.set(name, { name, address, port });
    }
  }
  return [...unknownHosts.values()];
}

/**
 * Returns the inventory's name of a server that a balancer lists. Otherwise returns the balancer's name, with the
 * address appended if the inventory uses that name for another server. On a control plane `host`, the loopback address is
 * a second way to its own server.
 */
export function nameOf(cluster: Cluster, backend: LoadedBackend, host?: string): string {
  const isOwn = ({ name, port }: Server) => name === host && port === backend.port && isLoopback(backend.address ?? '');
  const known = apiServerAt(cluster.apiServers, backend) ?? cluster.apiServers.find(isOwn);
  if (known !== undefined) return known.name;
  const taken = cluster.apiServers.some((one) => one.name === backend.name);
  return taken ? `${backend.name}@${backend.address ?? ''}` : backend.name;
}

/**
 * Returns the hosts whose CA is not that of the cluster. If there are several CAs, that of most control planes counts;
 * if two are equally common, the one that comes first in the inventory.
 */
export function foreignHosts(answers: ReadonlyMap<string, HostAnswer>): ReadonlySet<string> {
  const hosts = [...answers].map(([name, { status }]) => [name, status?.ca ?? []] as const);
  const [, ...others] = clustersByCa(hosts).toSorted((one, other) => other.length - one.length);
  return new Set(others.flat());
}

/** The whole cluster at one moment, from which the margin and the quorum are computed. */
export interface ClusterView {
  readonly nodes: readonly NodeView[];
  /** The names of the API servers that return 200 at their own /readyz. */
  readonly healthy: ReadonlySet<string>;
  readonly ready: ReadonlyMap<string, ReadyStatus>;
  readonly etcd: EtcdStatus;
}

/**
 * Combines the answers of all hosts. `others` is the state of the API servers from `serversToAsk`, as reported by other
 * hosts.
 */
export function clusterView(
  cluster: Cluster,
  answers: ReadonlyMap<string, HostAnswer>,
  others: ReadonlyMap<string, ReadyStatus>,
): ClusterView {
  const ready = new Map(others);
  const foreign = foreignHosts(answers);
  for (const { name } of cluster.apiServers) {
    const own = answers.get(name)?.status?.ready;
    if (own === undefined) continue;
    ready.set(
      name,
      foreign.has(name) ? { ready: false, foreign: true, error: 'the CA on its host is another one' } : own,
    );
  }
  return {
    nodes: [...nodesOf(cluster, answers), ...otherWays(cluster, answers)],
    healthy: new Set([...ready].flatMap(([name, status]) => (status.ready ? [name] : []))),
    ready,
    etcd: etcdOf(cluster, new Map([...answers].filter(([name]) => !foreign.has(name)))),
  };
}

function nodesOf(cluster: Cluster, answers: ReadonlyMap<string, HostAnswer>): readonly NodeView[] {
  const nodes = [...cluster.balancers.keys()].map((host): NodeView => {
    const backends = answers.get(host)?.status?.balancer?.backends;
    if (backends === undefined) return { name: host, loaded: 'unknown' };
    const loaded = new Set(backends.map((one) => nameOf(cluster, one, host)));
    const asked = backends.every((one) => one.up !== undefined);
    const up = new Set(backends.filter((one) => one.up === true).map((one) => nameOf(cluster, one, host)));
    return { name: host, loaded, ...(asked ? { up } : {}) };
  });
  return cluster.vip === undefined ? nodes : [...nodes, sharedAddress(cluster, cluster.vip, answers)];
}

/** Returns a view for each use of another endpoint than hlb's. A balancer that the node has cannot make up for it. */
function otherWays(cluster: Cluster, answers: ReadonlyMap<string, HostAnswer>): readonly NodeView[] {
  const used = new Map([...answers].map(([host, { status }]) => [host, status?.used ?? []]));
  const wayOf = waysOf(cluster, used);
  return cluster.hosts.flatMap((name): readonly NodeView[] => {
    const endpoints = answers.get(name)?.status?.used;
    if (endpoints === undefined) return cluster.hasNoBalancer ? [{ name, loaded: 'unknown' }] : [];
    return endpoints.map((one) => {
      const through = wayOf(name, one);
      return { name, through, loaded: one.samples === undefined ? 'unknown' : serversThrough(through) };
    });
  });
}

/**
 * Returns the node for the shared address. Every host that runs kube-vip can take over the address, so all nodes share
 * one list with those hosts as its servers.
 */
function sharedAddress(cluster: Cluster, vip: string, answers: ReadonlyMap<string, HostAnswer>): NodeView {
  const names = cluster.apiServers.map(({ name }) => name);
  const runs = (name: string) => answers.get(name)?.status?.vip?.running;
  if (names.every((name) => runs(name) === undefined)) return { name: vip, loaded: 'unknown' };
  return { name: vip, loaded: new Set(names.filter(runs)) };
}

/**
 * Returns the members from the first control plane that reports them. All control planes report the same list, because
 * reading it requires a quorum.
 */
function etcdOf(cluster: Cluster, answers: ReadonlyMap<string, HostAnswer>): EtcdStatus {
  const looks = cluster.apiServers.flatMap(({ name }) => {
    const answer = answers.get(name);
    if (answer?.kind !== 'answered')
      return [{ kind: 'unknown', reason: answer?.reason ?? 'not asked', host: name } as const];
    return answer.status.etcd === undefined ? [] : [{ ...answer.status.etcd, host: name }];
  });
  for (const status of looks)
    if (status.kind === 'members') return { kind: 'members', members: memberNames(status.members, cluster.apiServers) };
  const reasons = looks.flatMap((status) => (status.kind === 'unknown' ? [`${status.host}: ${status.reason}`] : []));
  return { kind: 'unknown', reason: reasons.join('; ') || 'no control plane was asked' };
}
