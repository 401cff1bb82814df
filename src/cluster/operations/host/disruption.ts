import type { Context } from '../../../modules/contract/define.ts';
import type { Reading } from '../../model/reading.ts';
import type { ClusterModel } from '../../model/settings/model.ts';
import { notAsked } from '../../model/snapshot.ts';
import { type Ask, queriesOf, readCluster, readWith } from '../../workloads/host/workloads.ts';
import type { DisruptionFacts } from '../disruption.ts';
import { abruptServers, requestedOf, requestedQuery, serverPodsQuery } from './api-servers.ts';
import { endpointQueries, waysOfHost } from './endpoint.ts';

/** What a rollout does to any of its hosts. */
export interface DisruptionQuestions {
  readonly drains: boolean;
  readonly stops: boolean;
  readonly upgrades: boolean;
}

/** Asks a control plane in at most two round trips, whatever the size of the cluster, and nothing if no work is due. */
export function disruptionReading(
  cluster: ClusterModel,
  { drains, stops, upgrades }: DisruptionQuestions,
): Reading<DisruptionFacts> {
  const asksEndpoint = stops && cluster.lb_placement === 'none' && cluster.api_servers.length > 1;
  const servers = stops && upgrades ? cluster.api_servers : [];
  const workloads =
    ({ now }: Context) =>
    (ask: Ask) => ({ ...readCluster(ask, cluster.maintenance_conditions, now), now });
  return {
    observe: (seen, _inputs, context) => [
      ...(asksEndpoint ? endpointQueries(cluster, seen) : []),
      ...(drains ? queriesOf(seen, workloads(context)) : []),
      ...servers.map(requestedQuery),
      ...(stops ? [serverPodsQuery] : []),
    ],
    read: (seen, _inputs, context) => ({
      workload: drains ? readWith(seen, workloads(context)) : notAsked,
      requested: new Map(servers.map((server) => [server.name, requestedOf(server, seen)])),
      abrupt: stops ? abruptServers(seen) : [],
      ways: asksEndpoint ? waysOfHost(cluster, seen) : [],
    }),
  };
}
