import { otherHosts } from '../../core/in-groups.ts';
import { waitOf, waitText } from '../../core/pause.ts';
import { someOf } from '../../core/some-of.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';

// Announces the pauses of a rollout, and the order of its groups.

export function pauseLine(cluster: ClusterModel, nodes: readonly NodeModel[], rounds: number): readonly string[] {
  const wait = waitOf(cluster.rollout_pause) ?? 0;
  if (wait === 0 || nodes.length * rounds < 2) return [];
  const workers = nodes.filter((node) => !node.is_control_plane).length;
  const firsts = [
    ...(workers < nodes.length ? ['the first control plane'] : []),
    ...(workers * rounds > 1 ? ['the first worker'] : []),
  ];
  const when = cluster.rollout_pause_after === 'each' ? 'each batch but the last' : firsts.join(' and ');
  return [`Pauses ${waitText(wait)} after ${when}, and stops if the cluster degrades meanwhile`];
}

function orderLine(cluster: ClusterModel, nodes: readonly NodeModel[]): readonly string[] {
  const visited = new Set(nodes.map(({ name }) => name));
  const parts = cluster.worker_groups.flatMap(({ group, batch }) => {
    const names = (cluster.workers_by_group[group] ?? []).filter((name) => visited.has(name));
    const size = names.length > 1 ? `; up to ${batch} at a time` : '';
    return names.length === 0 ? [] : `${group === otherHosts ? 'the other workers' : group} (${someOf(names)}${size})`;
  });
  return parts.length === 0 ? [] : [`Order of the workers: ${parts.join(', then ')}`];
}

/** `rounds` is how often the rollout visits the nodes, as in an upgrade over several minor versions. */
export const pacingLines = (cluster: ClusterModel, nodes: readonly NodeModel[], rounds: number): readonly string[] => [
  ...orderLine(cluster, nodes),
  ...pauseLine(cluster, nodes, rounds),
];
