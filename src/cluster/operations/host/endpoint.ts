import {
  endpointsIn,
  endpointsQuery,
  routesQuery,
  type Through,
  usedEndpoint,
  waysOf,
} from '../../balancer/used-endpoint.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import type { ClusterModel } from '../../model/settings/model.ts';

export function endpointQueries({ api_servers }: ClusterModel, seen: Seen): readonly Observation[] {
  const fact = seen.maybe(endpointsQuery);
  return [
    endpointsQuery,
    ...(fact === undefined ? [] : endpointsIn(fact)).map((one) => routesQuery(one, api_servers.length)),
  ];
}

/** Returns where the endpoints of one host lead. It leaves out an address that keepalived may move: one host cannot tell where. */
export function waysOfHost({ api_servers, endpoint_fails_over }: ClusterModel, seen: Seen): readonly Through[] {
  const used = endpointsIn(seen(endpointsQuery))
    .map((one) => usedEndpoint(one, seen(routesQuery(one, api_servers.length))))
    .filter(({ samples = [] }) => !samples.some(({ tracks }) => tracks));
  const wayOf = waysOf({ apiServers: api_servers, failsOver: endpoint_fails_over }, new Map([['', used]]));
  return used.map((one) => wayOf('', one));
}
