import { endpointText } from '../../../../core/address.ts';
import { socketOf } from '../../../model/balancer-place.ts';
import { answerText } from '../../haproxy/balancer-status.ts';
import { caText, clusterCaQuery, ofThisCluster } from '../../../model/certificate.ts';
import {
  type BalancerConfig,
  caFileIn,
  configHash,
  renderConfig,
  type Server,
  sessionsScript,
  supportFile,
} from '../../haproxy/config.ts';
import {
  candidateName,
  configName,
  layoutOf,
  masterSocketName,
  previousName,
  recordName,
  stateName,
} from '../../../model/balancer-layout.ts';
import { tuningOf } from '../../../model/settings/haproxy.ts';
import { isPackagedBalancer, packagedQueries, packagedService } from '../../haproxy/packaged-service.ts';
import { manifestQuery, mountedFile } from '../../haproxy/pod-manifest.ts';
import { statesFor } from '../../haproxy/servers-state.ts';
import type { SupportFile } from '../../haproxy/stale-sessions.ts';
import { failedReloads } from '../../haproxy/stats.ts';
import { command, containers, file, haproxy, http, unit } from '../../../../host/ask.ts';
import type { Change, Transaction, WaitUntil } from '../../../../host/change.ts';
import { answersAt } from '../../../../host/condition.ts';
import { contentOf, fileText } from '../../../../host/content.ts';
import { crictlWords } from '../../../../host/crictl.ts';
import type { ContainersFact, Observation } from '../../../../host/observation.ts';
import { run, writeFile } from '../../../../modules/contract/change.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import type { Params } from './params.ts';
import { listedIn, loadedQueries } from './servers.ts';

export function configOf(p: Params): BalancerConfig {
  const { inside } = layoutOf(p.placement);
  const tuning = tuningOf(p.node ?? {});
  return {
    servers: p.servers,
    bind: p.bind,
    port: p.port,
    formerBinds: p.formerBinds,
    healthPort: p.health_port,
    socket: socketOf(p),
    stateFile: `${inside}/${stateName}`,
    maxConnections: p.max_connections ?? tuning.lb_max_connections,
    aliveStatuses: p.alive_statuses,
    scriptFile: `${inside}/${sessionsScript.name}`,
    caFile: caPath(p),
    tuning,
    hasEarlierDefaults: p.hasEarlierDefaults,
  };
}

function caPath(p: Params): string | undefined {
  if (!p.validate_certs) return undefined;
  return p.ca_file ?? (p.ca === undefined ? undefined : inHaproxy(p, caFile(p.ca).name));
}

const caFile = (pem: string): SupportFile => supportFile('ca', 'crt', pem);

/**
 * Adds the CA of the next configuration: the cluster's CA on the host if the task names none, otherwise the one in use.
 */
export function withCa(p: Params, seen: Seen, current: string | undefined): Params {
  if (!p.validate_certs || p.ca !== undefined || p.ca_file !== undefined) return p;
  const pem = caText(seen(clusterCaQuery));
  if (pem !== '') return { ...p, ca: pem };
  const used = caFileIn(current ?? '');
  return used === undefined ? p : { ...p, ca_file: used };
}

function supportOf(p: Params): readonly SupportFile[] {
  const ca = p.validate_certs && p.ca_file === undefined && p.ca !== undefined ? [caFile(p.ca)] : [];
  return [sessionsScript, ...ca];
}

/** Writes the files that the next configuration refers to, before haproxy validates it. */
const supportFiles = (p: Params): readonly Change[] =>
  supportOf(p).map(({ name, text }) => writeFile(onHost(p, name), contentOf(text), { mode: 0o644, quiet: true }));

const supportQuery = (p: Params, name: string) => file(onHost(p, name), { hashes: ['sha256'] });
export const supportQueries = (p: Params) => supportOf(p).map(({ name }) => supportQuery(p, name));

/** Reports whether hlb has written into the balancer's directory. A configuration there that it cannot read is then damaged. */
export const isOwnDirectory = (p: Params, seen: Seen): boolean => seen(supportQuery(p, sessionsScript.name)).exists;

/** Writes those of the files that are missing or damaged. haproxy has read them already, but would not start again. */
export const lostSupportFiles = (p: Params, seen: Seen): readonly Change[] =>
  supportOf(p).flatMap(({ name, text }) => {
    const [found, content] = [seen(supportQuery(p, name)), contentOf(text)];
    return found.exists && found.hashes.sha256 === content.sha256
      ? []
      : writeFile(onHost(p, name), content, { mode: 0o644 });
  });

const placeOf = ({ address, port }: Server): string => endpointText(address, port);

/** Returns the path of a file in the balancer's directory, as the host sees it. */
export const onHost = (p: Params, name: string): string => `${layoutOf(p.placement).directory}/${name}`;
export const inHaproxy = (p: Params, name: string): string => `${layoutOf(p.placement).inside}/${name}`;

export const configQuery = (p: Params) => file(onHost(p, configName), { hashes: ['sha256'], contentLimit: 256 * 1024 });
const stateQuery = (p: Params) => haproxy(socketOf(p), ['show servers state']);
const masterSocket = (p: Params) => `${layoutOf(p.placement).socketDirectory}/${masterSocketName}`;
const masterQuery = (p: Params) => file(masterSocket(p));
const processesQuery = (p: Params) => haproxy(masterSocket(p), ['show proc']);
/** Asks for the hash of the configuration that the running process has loaded. */
export const servedQuery = (p: Params) => http(`http://127.0.0.1:${p.health_port}/hlb-config`);

export type Container = ContainersFact['containers'][number];

/**
 * Runs a command in the balancer's container, so that the same binary as in use reports its version and validates the
 * configuration.
 */
export function inPlace(container: Container | undefined, argv: readonly string[]): readonly string[] {
  return container === undefined ? argv : crictlWords('exec', container.id, ...argv);
}

/** The running balancer, which must be reloaded after a change. `container` is undefined for a service. */
export type Running = { readonly container: Container | undefined } | undefined;

export function runningOf(p: Params, seen: Seen): Running {
  if (p.placement === 'static_pod') {
    const container = seen(containers(p.pod)).containers.find(
      (one) => one.name === p.container && one.state === 'running',
    );
    return container === undefined ? undefined : { container };
  }
  return seen(unit(p.unit)).activeState === 'active' ? { container: undefined } : undefined;
}

/** Returns the configuration file of a balancer that hlb has not taken over. */
export function foreignFile(p: Params, seen: Seen): string | undefined {
  if (p.placement === 'static_pod') return mountedFile(seen.maybe(manifestQuery(p.pod)));
  return isPackagedBalancer(seen.maybe, p.port) ? packagedService.config.path : undefined;
}

/** Returns the observations that are needed before a change. */
export function queries(p: Params, seen: Seen): readonly Observation[] {
  const first = [
    configQuery(p),
    clusterCaQuery,
    ...(p.placement === 'static_pod' ? [containers(p.pod), manifestQuery(p.pod)] : [unit(p.unit), masterQuery(p)]),
  ];
  if (p.placement === 'static_pod' && seen.maybe(containers(p.pod)) === undefined) return first;
  if (p.placement !== 'static_pod' && seen.maybe(unit(p.unit)) === undefined) return first;
  const running = runningOf(p, seen);
  if (running === undefined && p.placement === 'service') {
    const loaded = foreignFile(p, seen) === undefined ? [] : loadedQueries(p, seen);
    return [...first, servedQuery(p), ...packagedQueries, ...loaded];
  }
  // A balancer may answer although no container or service of it was found.
  if (running === undefined) return foreignFile(p, seen) === undefined ? [...first, servedQuery(p)] : first;
  // If the old pod has a stats socket, it is not at the path that the next pod uses.
  if (foreignFile(p, seen) !== undefined) return [...first, ...loadedQueries(p, seen)];
  const master = p.placement !== 'static_pod' && seen(masterQuery(p)).exists ? [processesQuery(p)] : [];
  return [
    ...first,
    servedQuery(p),
    stateQuery(p),
    versionQuery(running.container),
    ...master,
    ...loadedQueries(p, seen),
  ];
}

/**
 * Warns about failed reloads. The worker that starts after one cannot take over the listener, so a connection may be
 * refused (observed with haproxy 2.6 to 3.2).
 */
export function reloadWarnings(p: Params, seen: Seen): readonly string[] {
  if (p.placement === 'static_pod' || !seen(masterQuery(p)).exists) return [];
  const [text = ''] = seen(processesQuery(p)).answers;
  const failed = failedReloads(text);
  if (failed === 0) return [];
  return [
    `The last ${failed === 1 ? 'reload' : `${failed} reloads`} of haproxy failed; a connection may be refused at this one`,
  ];
}

/** Asks for the version of the binary that is in use. */
export function versionQuery(container: Container | undefined) {
  return command(inPlace(container, ['haproxy', '-v']), { answers: [{ code: 0, says: '^HA-?Proxy version ' }] });
}

const validating = (container: Container | undefined, argv: readonly string[]): Change =>
  run(inPlace(container, argv), { summary: 'have haproxy check the next configuration', touches: [], quiet: true });

function reload(p: Params, container: Container | undefined): Change {
  if (container === undefined) return { kind: 'systemctl', verb: 'reload', unit: p.unit, scope: 'system' };
  return run(['kill', '-USR2', String(container.pid)], {
    summary: `reload haproxy (SIGUSR2 to ${container.pid})`,
    touches: [`haproxy:${p.pod}`],
  });
}

function waitFor(p: Params, summary: WaitUntil['summary'], until: WaitUntil['until']): WaitUntil {
  return { kind: 'wait-until', summary, until, timeoutMs: p.timeout * 1000, intervalMs: 200 };
}

function servesHash(p: Params, hash: string) {
  return answersAt(`http://127.0.0.1:${p.health_port}/hlb-config`, { body: hash, timeoutMs: 1000 });
}

/** Waits until the process reports that it has loaded this configuration, still in the same container. */
function loaded(p: Params, hash: string, container: Container | undefined): WaitUntil {
  const answers = servesHash(p, hash);
  const same =
    container === undefined ? [] : [{ kind: 'path', path: `/proc/${container.pid}`, present: true } as const];
  const wait = waitFor(p, `wait until haproxy serves the configuration ${hash.slice(0, 12)}`, {
    kind: 'all',
    of: [...same, { kind: 'successive', times: 3, of: answers }],
  });
  const log =
    container === undefined
      ? ['journalctl', '--unit', p.unit, '--lines', '100', '--output', 'cat', '--no-pager']
      : crictlWords('logs', '--tail', '100', container.id);
  return { ...wait, onTimeout: ['sh', '-c', '"$@" 2>&1 | grep -F "[ALERT]" | tail -n 5', 'sh', ...log] };
}

export const currentText = (p: Params, seen: Seen): string | undefined => fileText(seen(configQuery(p)));

/** Returns the lines that configure haproxy's health checks, in order. */
function checksOf(text: string): string {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^(option httpchk|http-check|default-server|timeout (check|connect))\b/.test(line))
    .join('\n');
}

/**
 * Reports whether the results of the former health checks are still valid for the next configuration. haproxy keeps the
 * states of servers across a reload: if the new checks cannot pass, for example because of another `ca_file`, the servers
 * stay up until `fall` checks have failed.
 */
function isFollowed(p: Params, former = ''): boolean {
  const word = (server: Server): string => `${server.name} ${placeOf(server)}`;
  const next = new Set(p.servers.map(word));
  const stays = listedIn(p, former).some((one) => next.has(word(one)));
  return stays && checksOf(former) === checksOf(renderConfig(configOf(p)));
}

/**
 * Returns how many checks in a row, 200 ms apart, must find the servers up. If the former results are not valid, the
 * time is long enough for each health check to fail twice (inter 2 s, fastinter 500 ms).
 */
export function looks(p: Params, former: string | undefined): number {
  return isFollowed(p, former) ? 3 : 15;
}

/** Returns the address at which the host reaches its own balancer. */
export const localAddress = ({ bind }: Params): string =>
  bind === '0.0.0.0' || bind === '*' ? '127.0.0.1' : bind === '::' ? '::1' : bind;

/** Waits until at least `min_up` servers are up and the API answers through the balancer. */
function alive(p: Params, times: number): readonly WaitUntil[] {
  if (p.min_up === 0) return [];
  const enough = Array.from({ length: p.servers.length - p.min_up + 1 }, (_, index) => p.min_up + index);
  const up = answersAt(`http://127.0.0.1:${p.health_port}/hlb-servers`, {
    search: `^(${enough.join('|')}) `,
    timeoutMs: 1000,
  });
  const endpoint = endpointText(localAddress(p), p.port);
  const through = isReady(p, endpoint, 2000);
  return [
    waitFor(p, `wait until at least ${p.min_up} of ${p.servers.length} API servers are up`, {
      kind: 'successive',
      times,
      of: up,
    }),
    waitFor(p, `wait until the API answers through ${endpoint}`, { kind: 'successive', times: 3, of: through }),
  ];
}

/**
 * Writes the next configuration under a name that haproxy does not load and validates it with the binary in use. An
 * invalid configuration goes no further.
 */
export function examine(p: Params, container: Container | undefined): readonly Change[] {
  return [
    // A backup from an earlier change must not be restored for this one.
    { kind: 'remove', path: onHost(p, previousName), recursive: false, quiet: true },
    ...supportFiles(p),
    writeFile(onHost(p, candidateName), contentOf(renderConfig(configOf(p))), { mode: 0o644, quiet: true }),
    validating(container, ['haproxy', '-c', '-f', inHaproxy(p, candidateName)]),
  ];
}

/**
 * Checks the readiness of an API server with the status and the CA of haproxy's next checks. Before there is a CA, the
 * certificate is not verified.
 */
export function isReady(p: Params, endpoint: string, timeoutMs: number) {
  const caFile = hostFileOf(p);
  return answersAt(`https://${endpoint}/readyz`, {
    statuses: [...p.alive_statuses],
    ...(caFile === undefined ? { verifyTls: false } : { ...ofThisCluster, caFile }),
    timeoutMs,
  });
}

/**
 * Checks the next servers before the reload if the former health checks are not valid for them. Enough servers must
 * pass from this node. Otherwise they would go down one by one after the reload.
 */
export function trial(p: Params, seen: Seen): readonly Change[] {
  if (p.min_up === 0 || isFollowed(p, currentText(p, seen))) return [];
  const passes = p.servers.map((server) => isReady(p, placeOf(server), 2000));
  const summary =
    `wait until at least ${p.min_up} of ${p.servers.length} API servers pass the checks of the next configuration` as const;
  return [waitFor(p, summary, { kind: 'count', least: p.min_up, of: passes })];
}

/** Returns the path of the CA on the host; undefined if there is none or only the container sees it. */
function hostFileOf(p: Params): string | undefined {
  const { placement } = p;
  const { inside, directory } = layoutOf(placement);
  const path = caPath(p);
  if (path === undefined || placement !== 'static_pod') return path;
  return path.startsWith(`${inside}/`) ? directory + path.slice(inside.length) : undefined;
}

/**
 * Replaces the configuration in a transaction: saves the servers' states, renames the file, reloads and verifies that
 * it is served. If that fails, restores the former configuration and verifies it too.
 */
export function update(p: Params, seen: Seen, container: Container | undefined): Change {
  const before = seen(configQuery(p));
  const former = currentText(p, seen);
  const [states = ''] = seen(stateQuery(p)).answers;
  const oldHash = answerText(seen(servedQuery(p)));
  const keep: Change = {
    kind: 'copy-path',
    from: onHost(p, configName),
    to: onHost(p, previousName),
    recursive: false,
    backup: false,
  };
  return {
    kind: 'transaction',
    summary: `load the balancer configuration ${configHash(configOf(p)).slice(0, 12)}: ${p.servers.map((one) => one.name).join(', ')}`,
    do: [
      ...(before.exists ? [keep] : []),
      ...(states === ''
        ? []
        : [writeFile(onHost(p, stateName), contentOf(statesFor(states, p.servers)), { mode: 0o644 })]),
      { kind: 'rename', from: onHost(p, candidateName), to: onHost(p, configName) },
      reload(p, container),
    ],
    verify: [loaded(p, configHash(configOf(p)), container), ...alive(p, looks(p, former))],
    undo: before.exists
      ? [
          // Copied, not renamed, so that it can be restored again.
          { ...keep, from: onHost(p, previousName), to: onHost(p, configName) },
          reload(p, container),
          ...(oldHash === undefined ? [] : [loaded(p, oldHash, container)]),
        ]
      : [],
    ...undoIf(p, former, oldHash),
  };
}

/**
 * Restores the former list only if that leaves the node enough live API servers (`undoOf`), which the node checks
 * directly, or if the former configuration is still loaded because the reload failed.
 */
function undoIf(p: Params, text: string | undefined, oldHash: string | undefined): Pick<Transaction, 'undoIf'> {
  const servers = listedIn(p, text);
  if (p.min_up === 0 || servers.length === 0) return {};
  const ready = servers.map((server) => isReady(p, placeOf(server), 3000));
  const alive = { kind: 'count', least: p.min_up, of: ready } as const;
  const until =
    oldHash === undefined ? alive : ({ kind: 'count', least: 1, of: [servesHash(p, oldHash), alive] } as const);
  return {
    undoIf: {
      kind: 'wait-until',
      summary: `wait until at least ${p.min_up} of the former API servers ${servers.map(({ name }) => name).join(', ')} answer`,
      until,
      timeoutMs: 10_000,
      intervalMs: 500,
    },
  };
}

/** Passes the configuration as an argument, because the container does not mount the new directory. */
const lookAtArgument = 'printf %s "$1" >/tmp/hlb.cfg && haproxy -c -f /tmp/hlb.cfg';

/**
 * Prepares the replacement of a pod that mounts a single file. Validates the next configuration with the binary in use
 * and writes the files that the next manifest mounts.
 */
export function prepareMigration(p: Params, container: Container | undefined): readonly Change[] {
  if (container === undefined) return firstFiles(p);
  // The container does not see the files that the configuration refers to either.
  const { scriptFile: _, caFile: __, ...config } = configOf(p);
  return [validating(container, ['sh', '-c', lookAtArgument, 'sh', renderConfig(config)]), ...firstFiles(p)];
}

/** Writes all files of a balancer that has not run with this directory yet. */
export function firstFiles(p: Params): readonly Change[] {
  return [
    { kind: 'make-directory', path: layoutOf(p.placement).directory, parents: true },
    writeFile(onHost(p, stateName), contentOf('1\n'), { mode: 0o644, quiet: true }),
    ...supportFiles(p),
    writeFile(onHost(p, configName), contentOf(renderConfig(configOf(p))), { mode: 0o644 }),
    record(p),
  ];
}

export const record = (p: Params): Change =>
  writeFile(onHost(p, recordName), contentOf(renderConfig(configOf(p))), { mode: 0o644, quiet: true });
