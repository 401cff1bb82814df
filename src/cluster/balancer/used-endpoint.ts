import { isIP } from 'node:net';
import { endpointText, hostOfEndpoint, isLoopback, plainAddress, sameAddress } from '../../core/address.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { command } from '../../host/ask.ts';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import type { Cluster } from './topology.ts';
import type { Server } from './haproxy/config.ts';
import { curlError, defineRequest, limitSeconds, obstacleIn, readEndpoint } from './node-client.ts';

// The endpoint that a node really uses, and the API servers that answer there. hlb cannot read the list of a balancer that it
// does not manage, so it sends requests through it.

/** An endpoint in a kubeconfig of a node, with the addresses to which the node resolves it. */
export interface Endpoint {
  readonly text: string;
  readonly port: number;
  readonly addresses: readonly string[];
  /** The only program that uses it, if the node has another endpoint otherwise. */
  readonly client?: string;
}

/**
 * A move by hand often forgets kube-proxy, whose ConfigMap kubelet mounts on each node, or the kubelet of a control plane. That
 * one may share the endpoint of the scheduler, which is its own API server.
 */
const endpointScript = `# hlb-endpoint
${readEndpoint}
show() { echo "$*"
host=\${1#*://}; host=\${host%%[:/]*}
case $host in *[a-zA-Z]*) getent ahosts "$host" | grep STREAM;; esac; }
also() { [ -r "$2" ] || return; other=$(field server "$2")
case $other in ''|"$endpoint"|"$3") ;; *) show "$other" "$1";; esac; }
show "$endpoint"
[ $kubeconfig = kubelet.conf ] || also kubelet kubelet.conf "$(field server scheduler.conf)"
for file in /var/lib/kubelet/pods/*/volumes/kubernetes.io~configmap/kube-proxy/kubeconfig.conf; do also kube-proxy "$file"; done
exit 0`;

export const endpointsQuery = command(['sh', '-c', endpointScript], { timeoutMs: 20_000 });

/** The endpoint of the node comes first. Empty for a host that has not joined, or whose kubeconfig cannot be read. */
export function endpointsIn({ stdout }: CommandFact): readonly Endpoint[] {
  const all = stdout.split(/^(?=https:\/\/)/m).flatMap((block): readonly Endpoint[] => {
    const [[url = '', client] = [], ...resolved] = block.split('\n').map((line) => line.split(' '));
    if (!url.startsWith('https://') || !URL.canParse(url)) return [];
    const { hostname, port } = new URL(url);
    const text = `${hostname}:${port || 443}`;
    const found = [hostOfEndpoint(text), ...resolved.map(([address = '']) => address)];
    const addresses = found.filter((one) => isIP(one) !== 0 && !one.includes('%')).map(plainAddress);
    return [{ text, port: Number(port || 443), addresses: [...new Set(addresses)], ...(client && { client }) }];
  });
  return all.filter(({ text }, at) => all.findIndex((one) => one.text === text) === at);
}

/** Prints the address of each kube-vip that runs on the host, also in a DaemonSet: https://kube-vip.io/docs/installation/flags/ */
export const kubeVipAddresses = String.raw`for name in $(grep -lsx kube-vip /proc/[0-9]*/comm); do
tr '\0' '\n' <"$(dirname "$name")/environ"; done 2>/dev/null | sed -En 's/^(vip_)?address=//p'`;

/**
 * An API server names its own address in /api. The requests of a round overlap, so that a balancer that prefers the server
 * with the fewest connections shows the others too.
 */
const routesScript = String.raw`# hlb-routes
url=$1 servers=$2; shift 2
${readEndpoint}
${defineRequest}
one() { out=$(request --connect-to "::$1:" "$url") || { echo "failed $?"; return; }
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
elif ${kubeVipAddresses} | grep -qxF -- "$address"; then echo standby; echo tracks
fi; } | while read -r line; do echo "$address $line"; done; }
for place; do ask "$place" & done
wait`;

/** Sends requests to each address of the endpoint, until all `servers` have answered or the rounds are over. */
export function routesQuery({ text, addresses }: Endpoint, servers: number): CommandQuery {
  const places = addresses.map((one) => (one.includes(':') ? `[${one}]` : one));
  return command(['sh', '-c', routesScript, 'sh', `https://${text}/api`, String(servers), ...places], {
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
  /** Whether its keepalived or kube-vip can take the address, and whether that gives it up when a check fails. */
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
  readonly client?: string;
  readonly routes: readonly Route[];
  readonly problem?: string;
}

type Behind = Pick<Cluster, 'apiServers' | 'failsOver'>;

/** Splits the name that an API server gives itself, such as "[fd00::1]:6443". */
export const placeOfServer = (text: string) => ({
  address: hostOfEndpoint(text),
  port: Number(text.split(':').at(-1)),
});

export const serverAt = (servers: readonly Server[], address: string, port: number): Server | undefined =>
  servers.find((one) => sameAddress(one.address, address) && one.port === port);

/** Returns the way to each endpoint of each node. What any node found at an address counts for all that reach it. */
export function waysOf(
  behind: Behind,
  nodes: ReadonlyMap<string, readonly UsedEndpoint[]>,
): (node: string, used: UsedEndpoint) => Through {
  const placeOf = (node: string, address: string, port: number): string =>
    `${isLoopback(address) ? node : ''} ${endpointText(address, port)}`;
  const found = new Map<string, (Sample & { readonly node: string })[]>();
  for (const [node, used] of nodes)
    for (const { endpoint, samples = [] } of used)
      for (const sample of samples) addTo(found, placeOf(node, sample.address, endpoint.port), { ...sample, node });
  const known = new Map<string, Route>();
  return (node, { endpoint: { text, port, client }, samples = [], problem }) => {
    const routes = samples
      .filter(({ answered }) => answered.length > 0)
      .map(({ address }) => {
        const place = placeOf(node, address, port);
        const route = known.get(place) ?? routeOf(behind, address, port, found.get(place) ?? []);
        known.set(place, route);
        return route;
      });
    return { endpoint: text, routes, ...(client && { client }), ...(problem === undefined ? {} : { problem }) };
  };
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
  const named = answered.map((text) => {
    const place = placeOfServer(text);
    return serverAt(apiServers, place.address, place.port)?.name ?? text;
  });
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
  'Move the endpoint to hlb\'s balancers: set "lb_placement: static_pod", remove "control_plane_endpoint", and run "hlb play move-endpoint.yml". If it is a balancer or a shared address that fails over by itself, say so with "endpoint_fails_over: true"';

/** The remedy for one program that has kept a former endpoint. */
export const leftBehindHelp =
  'Run "hlb play move-endpoint.yml", which gives every kubeconfig the endpoint of the inventory';
