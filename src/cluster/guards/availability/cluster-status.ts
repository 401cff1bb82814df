import type { BalancerStatus } from '../../balancer/haproxy/balancer-status.ts';
import type { ReadyStatus } from './api-server.ts';
import type { Cluster } from '../../balancer/topology.ts';
import { type ClusterView, type HostAnswer, nameOf } from './cluster-view.ts';
import type { Server } from '../../balancer/haproxy/config.ts';
import { type EtcdMember, isMemberAt } from '../../etcd/etcd-status.ts';
import type { LoadedBackend } from '../../balancer/haproxy/loaded-backends.ts';
import { type MarginVerdict, marginOf } from './margin.ts';
import { quorumOf, spareMembers } from '../../etcd/quorum.ts';

/** One server line of one balancer. */
export interface BackendStatus extends LoadedBackend {
  /** The name of the API server in the inventory. */
  readonly server: string;
}

/** The state of one host that runs a balancer. */
export interface NodeStatus extends Omit<BalancerStatus, 'reloadFailed'> {
  readonly node: string;
  readonly placement: string;
  /** The reason why the balancer or its loaded servers are unknown, or why it does not run. */
  readonly problem?: string;
  /** True if the host is not a node of the cluster yet, so that its balancer does not count. */
  readonly apart: boolean;
  readonly backends: readonly BackendStatus[];
  readonly reloadFailed: boolean;
}

export interface EndpointStatus {
  readonly endpoint: string;
  /** The only program that uses it, if these nodes have another endpoint otherwise. */
  readonly client: string | undefined;
  readonly nodes: readonly string[];
  /** The API servers that these nodes reach there. */
  readonly servers: readonly string[];
  /** Why they reach none. */
  readonly problem: string | undefined;
}

export type ApiServerStatus = Server & ReadyStatus;

export type EtcdStatus =
  | {
      readonly kind: 'members';
      readonly members: readonly EtcdMember[];
      readonly voting: number;
      readonly quorum: number;
      readonly healthy: number;
      /** The number of members that may be unavailable at the same time. */
      readonly spare: number;
      /** Members on hosts that are not control planes in the inventory. */
      readonly unknown: readonly EtcdMember[];
    }
  | { readonly kind: 'unknown'; readonly reason: string };

/** A host on which `kubeadm init` or `join` has begun and has not finished, with the playbook that completes it. */
export interface Unfinished {
  readonly host: string;
  readonly command: 'init' | 'join';
  readonly playbook: string;
}

/** The current state of the cluster, with the numbers that guards evaluate. */
export interface ClusterStatus {
  /**
   * `violated`: a node that answered has too few live API servers, etcd has no quorum, an API server belongs to another
   * cluster, kubeadm has not finished on a host, or the shared address is not on exactly one control plane. `unknown`: a
   * host did not answer.
   */
  readonly verdict: 'ok' | 'violated' | 'unknown';
  readonly margin: MarginVerdict;
  readonly nodes: readonly NodeStatus[];
  /** The endpoints that nodes use instead of hlb's balancers. Nodes that found the same are listed together. */
  readonly endpoints: readonly EndpointStatus[];
  readonly apiServers: readonly ApiServerStatus[];
  readonly etcd: EtcdStatus;
  /** For kube-vip: the hosts that can announce the address, and those that hold it now. */
  readonly vip?: {
    readonly address: string;
    readonly announcers: readonly string[];
    readonly holders: readonly string[];
    /** Set unless exactly one control plane is known to have the address. */
    readonly problem?: string;
  };
  readonly unreachable: readonly { readonly host: string; readonly reason: string }[];
  readonly unfinished: readonly Unfinished[];
}

export interface StatusInput {
  readonly cluster: Cluster;
  readonly answers: ReadonlyMap<string, HostAnswer>;
  readonly view: ClusterView;
  /** Hosts that have not joined the cluster. */
  readonly apart: ReadonlySet<string>;
  readonly unfinished?: readonly Unfinished[];
  /** The number of live backends that every node needs. */
  readonly least: number;
}

export function clusterStatus(input: StatusInput): ClusterStatus {
  const { cluster, answers, view, apart, least, unfinished = [] } = input;
  const counted = view.nodes.filter((node) => !apart.has(node.name));
  const margin = marginOf(counted, view.healthy, new Set(), least);
  const etcd = etcdStatus(view, cluster);
  const unreachable = cluster.hosts.flatMap((host) => {
    const answer = answers.get(host);
    return answer?.kind === 'answered' ? [] : [{ host, reason: answer?.reason ?? 'not asked' }];
  });
  const isLost = etcd.kind === 'members' && etcd.healthy < etcd.quorum;
  const isSplit = cluster.apiServers.some(({ name }) => view.ready.get(name)?.foreign === true);
  const vip = cluster.vip === undefined ? undefined : vipStatus(cluster, cluster.vip, input);
  const isEmpty = margin.failing.some((node) => node.listed !== 'unknown');
  return {
    verdict:
      isLost || isSplit || isEmpty || unfinished.length > 0 || vip?.isWrong === true
        ? 'violated'
        : unreachable.length > 0 || !margin.safe || vip?.status.problem !== undefined
          ? 'unknown'
          : 'ok',
    margin,
    nodes: [...cluster.balancers].map(([node, { placement }]) => nodeStatus(node, placement, input)),
    endpoints: endpoints(view),
    apiServers: apiServers(input),
    etcd,
    ...(vip === undefined ? {} : { vip: vip.status }),
    unreachable,
    unfinished,
  };
}

function nodeStatus(node: string, placement: string, { cluster, answers, apart }: StatusInput): NodeStatus {
  const answer = answers.get(node);
  const common = { node, placement, apart: apart.has(node) };
  const balancer = answer?.status?.balancer;
  if (balancer === undefined) {
    const reason = answer?.kind === 'unreachable' ? answer.reason : 'not asked';
    return { ...common, problem: `cannot be asked: ${reason}`, running: false, backends: [], reloadFailed: false };
  }
  const { backends = [], reloadFailed = false, ...rest } = balancer;
  return {
    ...rest,
    ...common,
    backends: backends.map((backend) => ({ ...backend, server: nameOf(cluster, backend, node) })),
    reloadFailed,
  };
}

function endpoints({ nodes }: ClusterView): readonly EndpointStatus[] {
  const found = new Map<string, EndpointStatus & { readonly nodes: string[] }>();
  for (const { name, through, loaded } of nodes) {
    if (through === undefined) continue;
    const { endpoint, client, problem } = through;
    const servers = loaded === 'unknown' ? [] : [...loaded];
    const key = JSON.stringify([endpoint, client, servers, problem]);
    const same = found.get(key) ?? { endpoint, client, nodes: [], servers, problem };
    same.nodes.push(name);
    found.set(key, same);
  }
  return [...found.values()];
}

function apiServers({ cluster, view }: StatusInput): readonly ApiServerStatus[] {
  return cluster.apiServers.map((server) => ({
    ...server,
    ...(view.ready.get(server.name) ?? { ready: false, error: 'no host could ask it' }),
  }));
}

function etcdStatus({ etcd }: ClusterView, { apiServers: known, hasExternalEtcd }: Cluster): EtcdStatus {
  if (etcd.kind === 'unknown') return etcd;
  const { members } = etcd;
  const { voting, quorum, left } = quorumOf(members, new Set(), { acceptDowntime: false });
  const unknown = (hasExternalEtcd ? [] : members).filter(
    (member) => !known.some(({ name, address }) => name === member.name || isMemberAt(member, [address])),
  );
  return { kind: 'members', members, voting, quorum, healthy: left, spare: spareMembers(members), unknown };
}

/** Finds the control planes that have the shared address. Without exactly one, nodes lose requests or reach no API server. */
function vipStatus(
  { apiServers: servers }: Cluster,
  address: string,
  { answers, apart }: StatusInput,
): { readonly status: NonNullable<ClusterStatus['vip']>; readonly isWrong: boolean } {
  const asked = servers.map(({ name }) => ({ name, vip: answers.get(name)?.status?.vip }));
  const where = (what: 'running' | 'holds'): readonly string[] =>
    asked.filter(({ vip }) => vip?.[what] === true).map(({ name }) => name);
  const status = { address, announcers: where('running'), holders: where('holds') };
  const count = status.holders.length;
  const members = asked.filter(({ name }) => !apart.has(name));
  if (count === 1 || (count === 0 && members.length === 0)) return { status, isWrong: false };
  if (count > 1) return { status: { ...status, problem: 'only one control plane may have it' }, isWrong: true };
  const unasked = members.filter(({ vip }) => vip?.holds === undefined).map(({ name }) => name);
  if (unasked.length > 0)
    return { status: { ...status, problem: `not known of ${unasked.join(', ')}` }, isWrong: false };
  return { status: { ...status, problem: 'no node reaches the API there' }, isWrong: true };
}
