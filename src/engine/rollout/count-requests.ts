import type { ApiFigures } from '../../core/events.ts';
import type { ProbeRequest } from '../../cluster/guards/availability/probe.ts';
import type { Probed } from '../probed.ts';

/** Limits the size of an event. The counts include all failures. */
const mostListed = 20;

/** Adds the requests of a node to the figures of the run. */
export function countRequests(
  probed: Probed,
  node: string,
  requests: readonly ProbeRequest[],
  isDowntime: boolean,
): void {
  const { counts, failures, withoutApi } = probed;
  for (const { path, server, outcome, durationMs, reason } of requests) {
    const state = probed.nodes.get(node)?.get(path);
    if (state === undefined) continue;
    if (outcome === 'repeated') {
      counts.repeated += 1;
      continue;
    }
    counts.requests += 1;
    if (outcome === 'answered') {
      counts.slowestMs = Math.max(counts.slowestMs, durationMs);
      state.failuresInARow = 0;
      continue;
    }
    state.isSuspect = true;
    state.failuresInARow += 1;
    // One failure, as when etcd changes its leader, does not mean that the node has no API.
    if (state.failuresInARow > 1 && withoutApi.size < mostListed) withoutApi.add(node);
    if (state.failedBefore) counts.failedAsBefore += 1;
    else if (isDowntime) counts.failedInDowntime += 1;
    else {
      counts.failed += 1;
      const key = `${node} ${server} ${reason}`;
      const count = (failures.get(key)?.count ?? 0) + 1;
      if (count > 1 || failures.size < mostListed) failures.set(key, { node, server, reason, count });
    }
  }
}

export function figuresOf({ counts, failures, withoutApi }: Probed): ApiFigures {
  return { ...counts, failures: [...failures.values()], withoutApi: [...withoutApi] };
}
