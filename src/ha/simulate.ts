import type { Assumption } from '../core/assumption.ts';
import type { Cluster } from './cluster.ts';
import type { ClusterView } from './cluster-view.ts';
import type { EtcdMember } from './etcd-status.ts';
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
  const nodes = (change: (node: NodeView) => NodeView, which = (node: NodeView) => node.name === host) =>
    view.nodes.map((node) => (which(node) ? change(node) : node));
  switch (kind) {
    case 'unasked':
      return { ...view, nodes: nodes(({ name }) => ({ name, loaded: 'unknown' })) };
    case 'api-down':
      return {
        ...view,
        healthy: new Set([...view.healthy].filter((server) => server !== host)),
        ready: withReady(view, host, { ready: false, error: 'supposed to be down' }),
        nodes: nodes((node) => withUp(node, host, false), isListing(host)),
      };
    case 'etcd-down':
      return { ...view, etcd: withMember(view, host, { healthy: false, problem: 'supposed to be down' }) };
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
    return isServer && isListing(host)(node) ? withUp(node, host, true) : node;
  });
  if (!isServer) return { ...view, nodes };
  const etcd = withMember(view, host, { healthy: true, problem: undefined });
  return { ...view, healthy, ready: withReady(view, host, { ready: true, status: 200 }), nodes, etcd };
}

const isListing =
  (server: string) =>
  ({ loaded }: NodeView): boolean =>
    loaded !== 'unknown' && loaded.has(server);

function withUp(node: NodeView, server: string, isUp: boolean): NodeView {
  if (node.up === undefined) return node;
  const others = [...node.up].filter((one) => one !== server);
  return { ...node, up: new Set(isUp ? [...others, server] : others) };
}

function withReady(view: ClusterView, host: string, status: { ready: boolean; status?: number; error?: string }) {
  return new Map([...view.ready, [host, status] as const]);
}

function withMember(
  { etcd }: ClusterView,
  host: string,
  { healthy, problem }: { healthy: boolean; problem: string | undefined },
): ClusterView['etcd'] {
  if (etcd.kind === 'unknown') return etcd;
  const members = etcd.members.map((member): EtcdMember => {
    if (member.name !== host || member.learner) return member;
    const { problem: _, ...rest } = member;
    return { ...rest, healthy, ...(problem === undefined ? {} : { problem }) };
  });
  return { kind: 'members', members };
}
