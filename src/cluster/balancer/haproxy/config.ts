import { endpointText } from '../../../core/address.ts';
import { hashOf } from '../../../host/content.ts';
import { startsSection } from '../../model/haproxy-sections.ts';
import { haproxyDefaults, type Tuning } from '../../model/settings/haproxy.ts';
import { shuttingDown, staleSessionsScript, starting, type SupportFile, waitingForEtcd } from './stale-sessions.ts';

/** An API server behind the balancer. */
export interface Server {
  /**
   * A name such as `cp1`. Must be a single word, because it is part of the configuration and of the answers of the
   * runtime API.
   */
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

/** The version of haproxy that decides which settings are available. */
export interface HaproxyVersion {
  readonly major: number;
  readonly minor: number;
}

/** The configuration of a node's balancer. `renderConfig` converts it to text. */
export interface BalancerConfig {
  readonly servers: readonly Server[];
  /** The address that the node's clients connect to: 127.0.0.1, or on a balancer host an address of its own. */
  readonly bind: string;
  readonly port: number;
  /** Other addresses to listen on, such as `127.0.0.1:16443`, for clients that still use an old address. */
  readonly formerBinds?: readonly string[] | undefined;
  /** The port of /healthz and /hlb-config, always on the loopback address. */
  readonly healthPort: number;
  /** The path of the stats socket, as haproxy sees it. */
  readonly socket: string;
  /** The path of the output of `show servers state` from before the last reload, as haproxy sees it. */
  readonly stateFile: string;
  readonly maxConnections: number;
  /**
   * The status codes of /readyz that count as alive. Use only 200. Add 401 only if anonymous requests are disabled, and
   * never 403.
   */
  readonly aliveStatuses: readonly number[];
  /** The path of the cluster's CA, as haproxy sees it. If absent, certificates are not verified. */
  readonly caFile?: string | undefined;
  /** The path of `sessionsScript`, as haproxy sees it. If absent, a server that is down keeps its sessions. */
  readonly scriptFile?: string;
  /** Default: `haproxyDefaults`. */
  readonly tuning?: Tuning;
  /** Renders the text of the versions of hlb that had no `tuning`, so that a balancer that they have written stays as it is. */
  readonly hasEarlierDefaults?: boolean | undefined;
}

export const backendName = 'apiservers';

/** The script for `scriptFile`. */
export const sessionsScript: SupportFile = supportFile('sessions', 'lua', staleSessionsScript(backendName));

/** Names a file after its content. haproxy reads the file only on reload, so the configuration must change with it. */
export function supportFile(name: string, ending: string, text: string): SupportFile {
  return { name: `${name}-${hashOf('sha256', text).slice(0, 12)}.${ending}`, text };
}

/** Returns the files of `supportFile` that a configuration names in a directory, each with the start of its hash. */
export const supportFilesIn = (text: string, directory: string): readonly { name: string; hash: string }[] =>
  [...text.matchAll(/ (\S+)\/(\w+-([\da-f]{12})\.\w+)$/gm)].flatMap(([, parent, name = '', hash = '']) =>
    parent === directory ? { name, hash } : [],
  );

/** The oldest version of haproxy that the configuration is tested with. Ubuntu 22.04 and early releases of RHEL 9 have it. */
export const oldestVersion: HaproxyVersion = { major: 2, minor: 4 };

/**
 * Returns the text of a balancer's configuration. Each of these settings prevents an observed failure of a node's API
 * access:
 * - `noreuseport`: two balancers share a port and answer in turns;
 * - `hard-stop-after`: watches keep old workers alive, which no longer check their servers;
 * - TCP keepalives and the `-fin` timeouts: with a long idle timeout, dead peers would hold their connections for hours;
 * - the state file: a dead server counts as up after each reload;
 * - `monitor fail`: the health endpoint reports ready although no server is;
 * - `maxconn` for each frontend, `inspect-delay` and `timeout http-request`: any user of the node can fill the balancer with
 *   connections that send nothing. A client of the API always sends first;
 * - the served hash: it is the only way to find out which configuration the process has loaded;
 * - `expose-fd listeners`: a balancer that is replaced closes the port before its successor opens it. Through the socket,
 *   the successor takes over the open listener.
 */
export function renderConfig(config: BalancerConfig): string {
  const lines = linesOf(config);
  const hash = hashOf('sha256', lines.join('\n'));
  const served = `  http-request return status 200 content-type text/plain string "${hash}" if { path /hlb-config }`;
  return `${lines.map((line) => (line === hashPlace ? served : line)).join('\n')}\n`;
}

/**
 * Returns the response of `/hlb-config` after this configuration is loaded: the hash of the text without the line that
 * serves it.
 */
export function configHash(config: BalancerConfig): string {
  return hashOf('sha256', linesOf(config).join('\n'));
}

/**
 * Returns the hash of a text that `renderConfig` may have written, to compare it with the served hash. Returns
 * undefined if the text does not serve a hash. If the text was edited by hand, the two hashes differ.
 */
export function writtenHash(text: string): string | undefined {
  const lines = text.replace(/\n$/, '').split('\n');
  const at = lines.findIndex((line) => servedLine.test(line));
  return at === -1 ? undefined : hashOf('sha256', lines.with(at, hashPlace).join('\n'));
}

/** Returns the hash that a text would serve. After a hand edit, it is still that of the text that hlb wrote. */
export const declaredHash = (text: string): string | undefined =>
  /"([\da-f]{64})"/.exec(text.split('\n').find(isServedLine) ?? '')?.[1];

export const isServedLine = (line: string): boolean => servedLine.test(line);

const heading = '# Written by hlb from the settings lb_* of the inventory. "hlb plan" reports hand edits.';
const earlierHeading = '# Written by hlb. Changes by hand are seen as a difference and replaced.';

export const isWrittenByHlb = (text: string): boolean =>
  text.split('\n').some((line) => line === heading || line === earlierHeading);

export const hasEarlierDefaults = (text: string): boolean => text.split('\n').includes(earlierHeading);

/** Returns the addresses where the clients reach the API, in a text that `renderConfig` has written. */
export function bindsIn(text: string): readonly string[] {
  const [, lines = ''] = /^frontend api\n((?: {2}bind .*\n)+)/m.exec(text) ?? [];
  return [...lines.matchAll(/bind (\S+)/g)].map(([, place = '']) => place);
}

/** Returns the CA of the health checks, in a text that `renderConfig` has written. */
export const caFileIn = (text: string): string | undefined => /^ {2}default-server .* ca-file (\S+)/m.exec(text)?.[1];

/** While no server is up, a connection goes to one that is only slow. `force-persist` admits a server that is down. */
const lastResort = ['force-persist', 'use-server %[lua.slow_server]'].map(
  (rule) => `  ${rule} if { nbsrv(${backendName}) eq 0 }`,
);

const hashPlace = '#hash#';
const servedLine = /^ {2}http-request return .* if \{ path \/hlb-config \}$/;

function linesOf(config: BalancerConfig): readonly string[] {
  const { aliveStatuses, maxConnections } = config;
  const isEarlier = config.hasEarlierDefaults === true;
  const tuning = isEarlier ? earlierDefaults : (config.tuning ?? haproxyDefaults);
  const unlessEarlier = (...lines: readonly string[]) => (isEarlier ? [] : lines);
  const extra = (place: keyof Tuning['lb_extra_lines']) => extraLines(tuning.lb_extra_lines[place]);
  const hasMetrics = tuning.lb_metrics_port !== 0;
  // Sorted, so that the same servers in another order give the same configuration and need no reload.
  const servers = config.servers.toSorted((one, other) => (one.name < other.name ? -1 : 1));
  const expect =
    aliveStatuses.length === 1
      ? `status ${aliveStatuses[0]}`
      : `rstatus ^(${[...aliveStatuses].sort((a, b) => a - b).join('|')})$`;
  const tls =
    config.caFile === undefined ? 'check-ssl verify none' : `check-ssl verify required ca-file ${config.caFile}`;
  return [
    isEarlier ? earlierHeading : heading,
    'global',
    ...(tuning.lb_log === 'none' ? [] : ['  log stdout format raw local0']),
    `  maxconn ${2 * maxConnections + (hasMetrics ? metricsConnections : 0)}`,
    '  noreuseport',
    `  hard-stop-after ${tuning.lb_hard_stop_after}`,
    `  stats socket ${config.socket} mode 600 level admin expose-fd listeners`,
    `  server-state-file ${config.stateFile}`,
    ...(config.scriptFile === undefined ? [] : [`  lua-load ${config.scriptFile}`]),
    ...extra('global'),
    'defaults',
    '  log global',
    '  mode tcp',
    `  maxconn ${maxConnections}`,
    `  timeout connect ${tuning.lb_connect_timeout}`,
    `  timeout client ${tuning.lb_idle_timeout}`,
    `  timeout server ${tuning.lb_idle_timeout}`,
    `  timeout check ${tuning.lb_check_timeout}`,
    ...unlessEarlier(...deadPeers),
    '  retries 2',
    '  option redispatch',
    '  load-server-state-from-file global',
    ...extra('defaults'),
    'frontend health',
    `  bind 127.0.0.1:${config.healthPort}`,
    '  mode http',
    ...unlessEarlier('  no log'),
    '  timeout client 10s',
    '  timeout http-request 2s',
    '  monitor-uri /healthz',
    `  monitor fail if { nbsrv(${backendName}) lt 1 }`,
    hashPlace,
    `  http-request return status 200 content-type text/plain lf-string "${upText(servers)}" if { path /hlb-servers }`,
    'frontend api',
    ...[endpointText(config.bind, config.port), ...(config.formerBinds ?? [])].map((place) => `  bind ${place}`),
    '  tcp-request inspect-delay 3s',
    '  tcp-request content reject unless { req.len gt 0 }',
    ...unlessEarlier(...logLines[tuning.lb_log]),
    `  default_backend ${backendName}`,
    ...extra('frontend'),
    `backend ${backendName}`,
    '  balance leastconn',
    ...(config.scriptFile === undefined ? [] : lastResort),
    '  option httpchk',
    '  http-check send meth GET uri /readyz',
    `  http-check expect error-status ${shuttingDown} ! string [-]shutdown`,
    // /readyz lists a failed check as `[-]name`. The first rule that fails decides.
    `  http-check expect error-status L7STS on-error ${starting} ! rstring -](poststarthook|informer-sync)`,
    `  http-check expect error-status L7STS on-error ${waitingForEtcd} ! string [-]etcd`,
    `  http-check expect ${expect}`,
    `  default-server inter 2s fastinter 500ms downinter 2s fall 2 rise 2 check ${tls}`,
    // A `default-server` applies only to the servers below it.
    ...extra('backend'),
    ...servers.map((server) => `  server ${server.name} ${endpointText(server.address, server.port)}`),
    ...(hasMetrics ? metricsLines(endpointText(tuning.lb_metrics_address, tuning.lb_metrics_port)) : []),
    ...extra('sections'),
  ];
}

const earlierDefaults: Tuning = { ...haproxyDefaults, lb_idle_timeout: '15m' };

/** The connection of a peer that has vanished ends after a minute. */
const deadPeers = [
  '  timeout client-fin 30s',
  '  timeout server-fin 30s',
  ...['clitcpka', 'srvtcpka'].flatMap((side) => [
    `  option ${side}`,
    `  ${side}-idle 30s`,
    `  ${side}-intvl 10s`,
    `  ${side}-cnt 3`,
  ]),
];

/** `dontlognull` leaves out probes of the port, which send nothing. */
const connectionLog = ['  option tcplog', '  option dontlognull'];
const logLines: Readonly<Record<Tuning['lb_log'], readonly string[]>> = {
  connections: connectionLog,
  errors: [...connectionLog, '  option dontlog-normal'],
  none: [],
};

/** They come on top of the other frontends' connections, so that no client of the metrics can crowd out one of the API. */
const metricsConnections = 20;

/** With `transparent`, haproxy also starts while the host does not have the address yet. */
const metricsLines = (endpoint: string): readonly string[] => [
  'frontend metrics',
  `  bind ${endpoint} transparent`,
  '  mode http',
  '  no log',
  `  maxconn ${metricsConnections}`,
  '  timeout client 10s',
  '  timeout http-request 2s',
  '  http-request use-service prometheus-exporter if { path /metrics }',
];

export const extraMarks = { begin: '  # lb_extra_lines', end: '  # end of lb_extra_lines' } as const;

const extraLines = (lines: readonly string[] = []): readonly string[] =>
  lines.length === 0
    ? []
    : [extraMarks.begin, ...lines.map((line) => (startsSection(line) ? line : `  ${line}`)), extraMarks.end];

/**
 * Returns the format of `/hlb-servers`, such as `2 cp1=1 cp2=0 cp3=1`: the number of servers that are up, and the state
 * of each. It is read over HTTP if the host has no tool for the stats socket.
 */
function upText(servers: readonly Server[]): string {
  return [
    `%[nbsrv(${backendName})]`,
    ...servers.map(({ name }) => `${name}=%[srv_is_up(${backendName}/${name})]`),
  ].join(' ');
}

/** Parses a version such as `HAProxy version 2.6.12-1+deb12u4 2026/10/17 - …`. */
export function parseVersion(text: string): HaproxyVersion | undefined {
  const match = /version (\d+)\.(\d+)/.exec(text);
  return match === null ? undefined : { major: Number(match[1]), minor: Number(match[2]) };
}

export function isOlder(version: HaproxyVersion, than: HaproxyVersion): boolean {
  return version.major < than.major || (version.major === than.major && version.minor < than.minor);
}

export const versionText = ({ major, minor }: HaproxyVersion): string => `${major}.${minor}`;

/** Returns why a version of haproxy is not supported; undefined if it is. */
export function versionProblem(version: HaproxyVersion | undefined): string | undefined {
  if (version === undefined || !isOlder(version, oldestVersion)) return undefined;
  return `haproxy ${versionText(version)} is too old: ${versionText(oldestVersion)} or later is needed`;
}

/** Returns why a build cannot be the service of the balancer, from the feature list of `haproxy -vv`; undefined if it can. */
export function buildProblem(features: string): string | undefined {
  const missing = ['LUA', 'OPENSSL', 'SYSTEMD'].filter((name) => features.split(/\s/).includes(`-${name}`));
  return missing.length === 0 ? undefined : `its haproxy is built without ${missing.join(', ')}`;
}

/** Returns the version in the tag of an image that is too old. Only the official images and their mirrors have such tags. */
export function outdatedTag(image: string): HaproxyVersion | undefined {
  const match = /(?:^|\/)(?:library\/haproxy|haproxytech\/haproxy-\w+):(\d+)\.(\d+)/.exec(image);
  const version = match === null ? undefined : { major: Number(match[1]), minor: Number(match[2]) };
  return version !== undefined && isOlder(version, oldestVersion) ? version : undefined;
}
