import { isLoopback, sameAddress } from '../../../../core/address.ts';
import { err, ok, type Result } from '../../../../core/result.ts';
import { findApiBackend } from '../../haproxy/api-backend.ts';
import type { BalancerPlace } from '../../../model/balancer-place.ts';
import { balancerQueries, balancerStatus, hidesBackends } from '../../haproxy/balancer-status.ts';
import { bindsIn, type Server, writtenHash } from '../../haproxy/config.ts';
import { configName, layoutOf } from '../../../model/balancer-layout.ts';
import { shownLine } from '../../haproxy/lines.ts';
import type { LoadedBackend } from '../../haproxy/loaded-backends.ts';
import { problemText } from '../../haproxy/words.ts';
import { command } from '../../../../host/ask.ts';
import type { Facts } from '../../../../host/facts.ts';
import { keyOf } from '../../../../host/key.ts';
import type { CommandQuery, Observation } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import type { Params } from './params.ts';

const placeOf = (p: Params): BalancerPlace => ({ ...p, healthPort: p.health_port });

/** Returns the observations that show which servers the running balancer has loaded. Empty without `keep_loaded`. */
export function loadedQueries(p: Params, seen: Seen): readonly Observation[] {
  if (!p.keep_loaded) return [];
  const place = placeOf(p);
  // A configuration that hlb did not write takes several rounds, each based on the answers of the one before.
  let queries = balancerQueries(place, new Map());
  for (let known = -1; known < queries.length; ) {
    known = queries.length;
    queries = balancerQueries(place, factsOf(seen, queries));
  }
  return queries;
}

/**
 * Returns the requested servers and, with `keep_loaded`, those that the running balancer lists. If a listed server has
 * the name of a requested one but another address, it gets a new name.
 */
export function serversOf(p: Params, seen: Seen, current: string | undefined): Result<readonly Server[], string> {
  if (!p.keep_loaded) return ok(p.servers);
  const place = placeOf(p);
  const facts = factsOf(seen, loadedQueries(p, seen));
  const { running, backends, problem } = balancerStatus(place, facts);
  // The successor of a balancer gets clients only when one of its servers is live, so it needs none of the old list.
  if (!running || (p.migrate && hidesBackends(place, facts))) return ok(p.servers);
  if (backends === undefined)
    return err(`Which servers the balancer lists cannot be determined: ${problem ?? 'it does not say'}`);
  const listed = listedIn(p, current);
  const isAt = (one: Server) => (other: Server) => sameAddress(one.address, other.address) && one.port === other.port;
  const servers: Server[] = [];
  // Keeps the order of the running balancer, so that an unchanged list does not cause a reload.
  for (const backend of backends) {
    const found = addressOf(backend, listed);
    if (found === undefined) return err(`The balancer lists "${backend.name}", and does not report its address`);
    const wanted = p.servers.find(isAt(found));
    // It is a second way to the API server of this host, which a drain by name would leave open.
    if (p.migrate && wanted === undefined && isLoopback(found.address)) continue;
    const taken = wanted === undefined && p.servers.some((one) => one.name === found.name);
    servers.push(wanted ?? (taken ? { ...found, name: `${found.name}-before` } : found));
  }
  servers.push(...p.servers.filter((one) => !servers.some(isAt(one))));
  return ok(servers);
}

/** Finds the backend in the current configuration, which may listen on another port than the next one. */
function backendIn(p: Params, current: string): ReturnType<typeof findApiBackend> {
  const [bind] = bindsIn(current);
  const port = Number(bind?.slice(bind.lastIndexOf(':') + 1)) || p.port;
  return findApiBackend({ path: configPath(p), text: current }, port);
}

/** Returns the servers of the current configuration; none if there is no such file, or it cannot be interpreted. */
export function listedIn(p: Params, current = ''): readonly Server[] {
  const found = backendIn(p, current);
  return found.ok ? found.value.servers : [];
}

/** Prefers the address in the file, which may be a host name. The process reports only resolved addresses. */
function addressOf({ name, address, port }: LoadedBackend, listed: readonly Server[]): Server | undefined {
  const line = listed.find((one) => one.name === name);
  if (line !== undefined) return line;
  return address === undefined || port === undefined ? undefined : { name, address, port };
}

/**
 * Returns why a configuration that hlb did not write must not be replaced: its servers cannot be determined. It may
 * belong to a balancer for another service.
 */
export function foreignProblem(p: Params, current: string | undefined): string | undefined {
  if (current === undefined || writtenHash(current) !== undefined) return undefined;
  const found = backendIn(p, current);
  if (found.ok) return undefined;
  return `hlb did not write ${configPath(p)} and cannot determine which servers it has: ${problemText(found.error)}`;
}

/** Returns why hlb could not read the servers from the next configuration. Its guards and its survey depend on that. */
export function misreadProblem(p: Params, next: string): string | undefined {
  if (p.node?.lb_extra_lines === undefined) return undefined;
  const found = backendIn(p, next);
  if (found.ok) return undefined;
  const { message, at } = found.error;
  const line = next.slice(next.lastIndexOf('\n', at.start) + 1).split('\n')[0] ?? '';
  return `hlb could not read the next configuration of haproxy at "${shownLine(line.trim())}": ${message}`;
}

export function configPath(p: Params): string {
  return `${layoutOf(p.placement).directory}/${configName}`;
}

function factsOf(seen: Seen, queries: readonly Observation[]): Facts {
  return new Map(
    queries.flatMap((observation) => {
      const fact = seen.maybe(observation);
      return fact === undefined ? [] : [[keyOf(observation), { observation, fact }] as const];
    }),
  );
}

/**
 * Prints, for each endpoint, the kubeconfigs that name it and the number of open connections to its port. `/proc/net/tcp`
 * has the local address, the remote address and the state of each connection; 01 is an open one.
 */
const script = `for at; do
port=$(printf '%04X' "\${at##*:}")
grep -lsF "server: https://$at" /etc/kubernetes/*.conf
cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk -v port=":$port" '$4 == "01" && substr($2, length($2) - 4) == port { n++ } END { if (n) print n " connections" }'
done
exit 0`;

/** Asks what on the host still uses these endpoints, such as `127.0.0.1:16443`. Empty output means nothing. */
export function usersQuery(endpoints: readonly string[]): CommandQuery {
  return command(['sh', '-c', script, 'sh', ...endpoints], {
    answers: [{ code: 0, lines: String.raw`^(/etc/kubernetes/.+\.conf|\d+ connections)$` }],
  });
}
