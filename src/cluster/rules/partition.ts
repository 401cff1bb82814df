import type { ApiServer } from '../model.ts';
import type { NodeView, Rule } from './rule.ts';

/** https://kubernetes.io/docs/reference/networking/ports-and-protocols/ */
const peerPort = 2380;

/** Lists the ports of the ready control planes that the survey tries from a host. */
export function portsToTry({
  cluster,
  node,
  state,
  ready,
}: Pick<NodeView, 'cluster' | 'node' | 'state' | 'ready'>): readonly ApiServer[] {
  const ports = [
    ...(node.runs_balancer && (state.joined || !node.is_node) ? [cluster.api_port] : []),
    ...(state.health?.etcd_problem ? [peerPort] : []),
  ];
  return cluster.control_planes
    .filter(({ name }) => name !== node.name && ready.includes(name))
    .flatMap(({ name, address }) => ports.map((port) => ({ name, address, port })));
}

const blockedText = ({ blocked }: NodeView): string =>
  `it cannot connect to ${blocked.map(({ name, port }) => `${name}:${port}`).join(', ')}. Check the firewalls and routes between these hosts`;

export const partitioned: Rule = (view) =>
  view.blocked.some(({ port }) => port === peerPort)
    ? { kind: 'broken', reason: `a network partition separates its etcd from the quorum: ${blockedText(view)}` }
    : undefined;

export const unreachableServers: Rule = (view) => {
  const { ready, blocked } = view;
  const left = ready.length - blocked.length;
  if (blocked.length === 0) return undefined;
  const reason = `it reaches only ${left} of ${ready.length} ready API servers: ${blockedText(view)}`;
  return { kind: left < 2 ? 'broken' : 'warning', reason };
};
