import { isIP } from 'node:net';
import { endpointText, hostOfEndpoint, isLoopback, plainAddress, sameAddress } from '../core/address.ts';
import { command } from '../host/ask.ts';
import type { CommandFact, CommandQuery } from '../host/observation.ts';
import type { Server } from './config.ts';
import { curlError, defineRequest, kubeconfigOf, limitSeconds, obstacleIn, readEndpoint } from './node-client.ts';

// The endpoint that a node really uses, and the API servers that answer there. hlb cannot read the list of a balancer that it
// does not manage, so it sends requests through it.

/** The endpoint in a node's kubeconfig, with the addresses to which the node resolves it. */
export interface Endpoint {
  readonly text: string;
  readonly port: number;
  readonly addresses: readonly string[];
}

const endpointScript = `# hlb-endpoint
kubeconfig=$1
${readEndpoint}
echo "$endpoint"
host=\${endpoint#*://}; host=\${host%%[:/]*}
case $host in *[a-zA-Z]*) getent ahosts "$host" | grep STREAM;; esac
exit 0`;

export const endpointQuery = (isControlPlane: boolean): CommandQuery =>
  command(['sh', '-c', endpointScript, 'sh', kubeconfigOf(isControlPlane)], { timeoutMs: 20_000 });

/** Returns undefined for a host that has not joined, or whose kubeconfig cannot be read. */
export function endpointIn({ stdout }: CommandFact): Endpoint | undefined {
  const [first = '', ...resolved] = stdout.split('\n');
  if (!first.startsWith('https://') || !URL.canParse(first)) return undefined;
  const { hostname, port } = new URL(first);
  const text = `${hostname}:${port || 443}`;
  const found = [hostOfEndpoint(text), ...resolved.map((line) => line.split(' ')[0] ?? '')];
  const addresses = found.filter((one) => isIP(one) !== 0 && !one.includes('%')).map(plainAddress);
  return { text, port: Number(port || 443), addresses: [...new Set(addresses)] };
}

/**
 * An API server names its own address in /api. The requests of a round overlap, so that a balancer that prefers the server
 * with the fewest connections shows the others too.
 */
const routesScript = String.raw`# hlb-routes
kubeconfig=$1 servers=$2; shift 2
${readEndpoint}
${defineRequest}
one() { out=$(request --connect-to "::$1:" "$(echo "$endpoint" | sed 's,/$,,')/api") || { echo "failed $?"; return; }
echo "$out" | sed -n 's/.*"serverAddress": *"\([^"]*\)".*/server \1/p'; }
ask() { address=$(echo "$1" | tr -d '][') seen=
for round in 1 2 3 4; do
seen=$({ echo "$seen"; for n in $(seq $((2 * servers + 2))); do one "$1" & done; wait; } | sort -u)
case $(echo "$seen" | grep -c ^server) in 0|"$servers") break;; esac
done
{ echo "$seen"
[ -z "$(ip -o addr show to "$address" 2>/dev/null)" ] || echo holds
if grep -qsx keepalived /proc/[0-9]*/comm && grep -rqswF -- "$address" /etc/keepalived; then
echo standby; ! grep -rqsE '^[^#!]*track_(script|process)' /etc/keepalived || echo tracks
fi; } | while read -r line; do echo "$address $line"; done; }
for place; do ask "$place" & done
wait`;

/** Sends requests to each address of the endpoint, until all `servers` have answered or the rounds are over. */
export function routesQuery(isControlPlane: boolean, { addresses }: Endpoint, servers: number): CommandQuery {
  const places = addresses.map((one) => (one.includes(':') ? `[${one}]` : one));
  return command(['sh', '-c', routesScript, 'sh', kubeconfigOf(isControlPlane), String(servers), ...places], {
    timeoutMs: (4 * limitSeconds + 10) * 1000,
  });
}

/** What one node found at one address of its endpoint. */
interface Sample {
  readonly address: string;
  /** The addresses and ports of the API servers that answered. */
  readonly answered: readonly string[];
  /** Whether the node itself has the address. */
  readonly holds: boolean;
  /** Whether its keepalived has the address in its configuration, and whether that gives it up when a check fails. */
  readonly standby: boolean;
  readonly tracks: boolean;
}

export interface UsedEndpoint {
  readonly endpoint: Endpoint;
  /** Undefined if the node could not send requests. */
  readonly samples: readonly Sample[] | undefined;
  /** Why no API server has answered. */
  readonly problem?: string;
}

export function usedEndpoint(endpoint: Endpoint, fact: CommandFact | undefined): UsedEndpoint {
  const obstacle = fact === undefined ? 'it gave no answer' : obstacleIn(fact.stdout);
  if (fact === undefined || obstacle !== undefined) return { endpoint, samples: undefined, problem: obstacle ?? '' };
  const lines = fact.stdout.split('\n').map((line) => line.split(' '));
  const samples = endpoint.addresses.map((address): Sample => {
    const said = (word: string): readonly string[] =>
      lines.filter(([at, what]) => at === address && what === word).map(([, , value = '']) => value);
    const has = (word: string): boolean => said(word).length > 0;
    return { address, answered: said('server'), holds: has('holds'), standby: has('standby'), tracks: has('tracks') };
  });
  if (samples.some(({ answered }) => answered.length > 0)) return { endpoint, samples };
  const code = samples.length === 0 ? '6' : lines.find(([, what]) => what === 'failed')?.[2];
  return { endpoint, samples, problem: code === undefined ? 'the answer names no API server' : curlError(code) };
}

/** The API servers behind one address of an endpoint. */
export interface Route {
  readonly servers: readonly string[];
  /** The nodes of which one must be up for the address to answer. Empty if it depends on no node. */
  readonly holders: readonly string[];
}

/** The way of a node to the API that is none of hlb's balancers. */
export interface Through {
  readonly endpoint: string;
  readonly routes: readonly Route[];
  readonly problem?: string;
}

export interface Behind {
  readonly apiServers: readonly Server[];
  /** The setting `endpoint_fails_over`. */
  readonly failsOver: boolean;
}

export const serverAt = (servers: readonly Server[], address: string, port: number): Server | undefined =>
  servers.find((one) => sameAddress(one.address, address) && one.port === port);

/** Returns the way of each node that could send requests. What any node found at an address counts for all that reach it. */
export function waysOf(behind: Behind, nodes: ReadonlyMap<string, UsedEndpoint>): ReadonlyMap<string, Through> {
  const placeOf = (node: string, address: string, port: number): string =>
    `${isLoopback(address) ? node : ''} ${endpointText(address, port)}`;
  const found = new Map<string, (Sample & { readonly node: string })[]>();
  for (const [node, { endpoint, samples = [] }] of nodes)
    for (const sample of samples) {
      const place = placeOf(node, sample.address, endpoint.port);
      found.set(place, found.get(place) ?? []);
      found.get(place)?.push({ ...sample, node });
    }
  const known = new Map<string, Route>();
  return new Map(
    [...nodes].map(([node, { endpoint, samples = [], problem }]) => {
      const routes = samples
        .filter(({ answered }) => answered.length > 0)
        .map(({ address }) => {
          const place = placeOf(node, address, endpoint.port);
          const route = known.get(place) ?? routeOf(behind, address, endpoint.port, found.get(place) ?? []);
          known.set(place, route);
          return route;
        });
      return [node, { endpoint: endpoint.text, routes, ...(problem === undefined ? {} : { problem }) }];
    }),
  );
}

function routeOf(
  { apiServers, failsOver }: Behind,
  address: string,
  port: number,
  samples: readonly (Sample & { readonly node: string })[],
): Route {
  const own = serverAt(apiServers, address, port);
  if (own !== undefined) return { servers: [own.name], holders: [] };
  const isLocal = isLoopback(address);
  const holder = isLocal ? undefined : samples.find(({ holds }) => holds);
  // The address of a control plane stays there, whatever the operator says about the balancer on it.
  const isFixed = apiServers.some((one) => sameAddress(one.address, address));
  const standby = holder?.standby === true && !isFixed ? samples.filter((one) => one.standby) : [];
  const holders = [...new Set([...(holder === undefined ? [] : [holder]), ...standby].map(({ node }) => node))];
  const all = apiServers.map(({ name }) => name);
  const answered = samples.flatMap((sample) => sample.answered);
  // `apiServers` lacks the server of a control plane that leaves.
  const isOwnServer =
    answered.includes(endpointText(address, port)) ||
    (isLocal && apiServers.some((one) => one.name === samples[0]?.node && one.port === port));
  if (failsOver && !isOwnServer) return { servers: all, holders: isFixed ? holders : [] };
  const named = answered.map(
    (text) => serverAt(apiServers, hostOfEndpoint(text), Number(text.split(':').at(-1)))?.name ?? text,
  );
  // Without a balancer, keepalived takes the address to another API server when its check fails.
  const next =
    holder?.tracks === true ? apiServers.filter((one) => one.port === port && holders.includes(one.name)) : [];
  return { servers: [...new Set([...named, ...next.map(({ name }) => name)])].toSorted(), holders };
}

/** Returns the API servers that a node reaches while the hosts for which `isDown` holds are down as a whole. */
export const serversThrough = ({ routes }: Through, isDown: (host: string) => boolean = () => false): Set<string> =>
  new Set(routes.flatMap(({ servers, holders }) => (holders.length > 0 && holders.every(isDown) ? [] : servers)));

/** The remedy for an endpoint that depends on a host that is to stop. */
export const moveHelp =
  'Move the endpoint to hlb\'s balancers: set "lb_placement: static_pod", remove "control_plane_endpoint", and run move-endpoint.yml. If it is a balancer or a shared address that fails over by itself, say so with "endpoint_fails_over: true"';
