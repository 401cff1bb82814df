import type { RolloutView } from '../../../cluster/rules/rollout.ts';
import {
  endpointIn,
  endpointQuery,
  routesQuery,
  type Through,
  usedEndpoint,
  waysOf,
} from '../../../ha/used-endpoint.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../module/define.ts';

type Cluster = RolloutView['cluster'];

const own = endpointQuery(true);

export function endpointQueries({ api_servers }: Cluster, seen: Seen): readonly Observation[] {
  const fact = seen.maybe(own);
  const endpoint = fact && endpointIn(fact);
  return endpoint === undefined ? [own] : [own, routesQuery(true, endpoint, api_servers.length)];
}

/** Returns undefined where one host cannot tell: keepalived may move the address to others. */
export function throughOf({ api_servers, endpoint_fails_over }: Cluster, seen: Seen): Through | undefined {
  const endpoint = endpointIn(seen(own));
  if (endpoint === undefined) return undefined;
  const used = usedEndpoint(endpoint, seen(routesQuery(true, endpoint, api_servers.length)));
  if (used.samples?.some(({ tracks }) => tracks) === true) return undefined;
  return waysOf({ apiServers: api_servers, failsOver: endpoint_fails_over }, new Map([['', used]])).get('');
}
