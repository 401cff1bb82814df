import type { JsonObject } from '../../core/value.ts';
import type { ClusterStatus, NodeStatus } from '../../cluster/guards/availability/cluster-status.ts';
import { marginText, weakestJson } from '../../cluster/guards/availability/margin.ts';

/**
 * Converts a status to the format of `hlb status --json`. The format is stable: fields may be
 * added, but not renamed.
 */
export function statusJson(status: ClusterStatus, now: number): JsonObject {
  const { margin, etcd, vip } = status;
  return {
    time: new Date(now).toISOString(),
    verdict: status.verdict,
    margin: {
      needs: margin.needs,
      safe: margin.safe,
      weakest: weakestJson(margin),
      message: marginText(margin, status.vip?.address),
    },
    nodes: status.nodes.map(nodeJson),
    endpoints: status.endpoints.map(({ endpoint, client, nodes, servers, problem }) => ({
      endpoint,
      client: client ?? null,
      nodes: [...nodes],
      servers: [...servers],
      problem: problem ?? null,
    })),
    api_servers: status.apiServers.map(({ name, address, port, ready, status: code, error, foreign = false }) => ({
      name,
      address,
      port,
      ready,
      status: code ?? null,
      error: error ?? null,
      foreign,
    })),
    etcd:
      etcd.kind === 'unknown'
        ? { problem: etcd.reason, members: [], voting: null, quorum: null, healthy: null, spare: null }
        : {
            problem: null,
            members: etcd.members.map((member) => ({
              id: member.id,
              name: member.name,
              learner: member.learner,
              healthy: member.healthy,
              problem: member.problem ?? null,
              in_inventory: !etcd.unknown.includes(member),
            })),
            voting: etcd.voting,
            quorum: etcd.quorum,
            healthy: etcd.healthy,
            spare: etcd.spare,
          },
    vip:
      vip === undefined
        ? null
        : {
            address: vip.address,
            announcers: [...vip.announcers],
            holders: [...vip.holders],
            problem: vip.problem ?? null,
          },
    unreachable: status.unreachable.map(({ host, reason }) => ({ host, reason })),
    unfinished: status.unfinished.map(({ host, command, playbook }) => ({ host, command, playbook })),
  };
}

function nodeJson(node: NodeStatus): JsonObject {
  const { servedHash, fileHash, container } = node;
  return {
    node: node.node,
    placement: node.placement,
    joined: !node.apart,
    running: node.running,
    problem: node.problem ?? null,
    config: {
      served: servedHash ?? null,
      file: fileHash ?? null,
      loaded: servedHash !== undefined && servedHash === fileHash,
      reload_failed: node.reloadFailed,
    },
    haproxy: node.version ?? null,
    container: container === undefined ? null : { id: container.id, attempt: container.attempt },
    backends: node.backends.map(({ server, name, address, port, up, status, weight, sessions, check }) => ({
      server,
      name,
      address: address ?? null,
      port: port ?? null,
      up: up ?? null,
      status: status ?? null,
      weight: weight ?? null,
      sessions: sessions ?? null,
      check: check ?? null,
    })),
  };
}
