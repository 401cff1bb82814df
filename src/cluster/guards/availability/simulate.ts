import type { Assumption } from '../../../core/assumption.ts';
import type { Cluster } from '../../balancer/topology.ts';
import type { ClusterView } from './cluster-view.ts';
import type { EtcdMember } from '../../etcd/etcd-status.ts';
import type { NodeView } from './margin.ts';

/** Returns the assumptions for a host that is switched off: everything on it is down, and it does not answer. */
export function assumeDown(host: string): readonly Assumption[] {
  return [
    { kind: 'api-down', host },
    { kind: 'etcd-down', host },
    { kind: 'unasked', host },
  ];
}

/** Returns the cluster as it would be under the assumptions, applied in order. */
export function simulate(cluster: Cluster, view: ClusterView, assumptions: readonly Assumption[]): ClusterView {
  let now = view;
  // A rollout loads a list on every node, so consecutive lists are applied in one pass over the nodes.
  const lists = new Map<string, readonly string[]>();
  for (const assumption of assumptions) {
    if (assumption.kind === 'loaded') lists.set(assumption.host, assumption.servers);
    else {
      now = simulateOne(cluster, withLists(now, lists), assumption);
      lists.clear();
    }
  }
  return withLists(now, lists);
}

function withLists(view: ClusterView, lists: ReadonlyMap<string, readonly string[]>): ClusterView {
  const nodes = view.nodes.map((node): NodeView => {
    const servers = lists.get(node.name);
    if (servers === undefined || node.through !== undefined) return node;
    return { name: node.name, loaded: new Set(servers), up: new Set(servers.filter((one) => view.healthy.has(one))) };
  });
  return { ...view, nodes };
}

function simulateOne(
  cluster: Cluster,
  view: ClusterView,
  assumption: Exclude<Assumption, { kind: 'loaded' }>,
): ClusterView {
  const { kind, host } = assumption;
  switch (kind) {
    case 'unasked':
      return {
        ...view,
        nodes: view.nodes.map((node) => (node.name === host ? { name: host, loaded: 'unknown' } : node)),
      };
    case 'api-down':
      return {
        ...view,
        healthy: new Set([...view.healthy].filter((server) => server !== host)),
        ready: new Map(view.ready).set(host, { ready: false, error: 'supposed to be down' }),
        nodes: view.nodes.map((node) => withUp(node, host, false)),
      };
    case 'etcd-down':
      return { ...view, etcd: withMember(view, host, 'supposed to be down') };
    case 'up':
      return upAgain(cluster, view, host);
  }
}

function upAgain(cluster: Cluster, view: ClusterView, host: string): ClusterView {
  const isServer = cluster.apiServers.some((server) => server.name === host);
  const healthy = isServer ? new Set([...view.healthy, host]) : view.healthy;
  const nodes = view.nodes.map((node): NodeView => {
    if (node.name === host && node.loaded === 'unknown') {
      const all = cluster.apiServers.map((server) => server.name);
      return { name: host, loaded: new Set(all), up: new Set(all.filter((server) => healthy.has(server))) };
    }
    return isServer ? withUp(node, host, true) : node;
  });
  if (!isServer) return { ...view, nodes };
  const etcd = withMember(view, host);
  return { ...view, healthy, ready: new Map(view.ready).set(host, { ready: true, status: 200 }), nodes, etcd };
}

function withUp(node: NodeView, server: string, isUp: boolean): NodeView {
  if (node.up === undefined || node.loaded === 'unknown' || !node.loaded.has(server)) return node;
  const others = [...node.up].filter((one) => one !== server);
  return { ...node, up: new Set(isUp ? [...others, server] : others) };
}

function withMember({ etcd }: ClusterView, host: string, problem?: string): ClusterView['etcd'] {
  if (etcd.kind === 'unknown') return etcd;
  const members = etcd.members.map((member): EtcdMember => {
    if (member.name !== host || member.learner) return member;
    const { problem: _, ...rest } = member;
    return problem === undefined ? { ...rest, healthy: true } : { ...rest, healthy: false, problem };
  });
  return { kind: 'members', members };
}
