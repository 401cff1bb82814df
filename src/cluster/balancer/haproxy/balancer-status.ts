import { containers, file, haproxy, http, unit } from '../../../host/ask.ts';
import { type Facts, factOf, problemOf } from '../../../host/facts.ts';
import type { HttpFact, Observation } from '../../../host/observation.ts';
import { type BalancerPlace, socketOf } from '../../model/balancer-place.ts';
import { bindsIn, writtenHash } from './config.ts';
import { configName, layoutOf } from '../../model/balancer-layout.ts';
import {
  type ConfigFile,
  type LoadedBackend,
  loadedBackends,
  type SocketAnswers,
  statsSocketOf,
} from './loaded-backends.ts';
import { isPackagedBalancer, packagedQueries, packagedService } from './packaged-service.ts';
import { manifestQuery, mountedFile } from './pod-manifest.ts';

/** The observed state of a host's balancer. */
export interface BalancerStatus {
  /** True if the balancer answers or, if it does not report its state, its container or service runs. */
  readonly running: boolean;
  /** The servers that the running process has loaded; undefined if they cannot be determined. */
  readonly backends: readonly LoadedBackend[] | undefined;
  /** The reason why they cannot be determined. */
  readonly problem?: string;
  /** The hash of the configuration that the running process reports as loaded. */
  readonly servedHash?: string;
  /**
   * The hash of the file on the host; undefined if hlb did not write it. If it differs from `servedHash`, the file is
   * not loaded yet.
   */
  readonly fileHash?: string;
  /** haproxy's own version string, such as `3.2.26-ff4a9c9`. */
  readonly version?: string;
  /** The container of a static pod. */
  readonly container?: { readonly id: string; readonly attempt: number };
  /** Set if systemd reports that the last reload of the service failed. */
  readonly reloadFailed?: true;
}

/**
 * Returns the queries for a balancer. They are independent, so one round trip answers them. If the configuration is not
 * from hlb, a second round adds more.
 */
export function balancerQueries(place: BalancerPlace, facts: Facts): readonly Observation[] {
  const other = foreignSocket(place, facts);
  const mounted = foreignFile(place, facts);
  return [
    configQuery(layoutPath(place)),
    ...(place.placement === 'static_pod' && isSilent(place, facts) ? [manifestQuery(place.pod)] : []),
    ...(place.placement === 'service' && isSilent(place, facts) ? packagedQueries : []),
    ...(mounted === undefined ? [] : [configQuery(mounted)]),
    processQuery(place),
    servedQuery(place),
    serversQuery(place),
    socketQuery(socketOf(place)),
    ...(other === undefined ? [] : [socketQuery(other)]),
  ];
}

/**
 * Returns only the queries for the loaded servers. The container or service is queried only if the process does not
 * report its own state: guards run these queries throughout a rollout, and crictl costs more than all the others.
 */
export function backendQueries(place: BalancerPlace, facts: Facts): readonly Observation[] {
  const silent = isSilent(place, facts);
  return balancerQueries(place, facts).filter((query) => silent || query.kind !== processQuery(place).kind);
}

/**
 * Reports whether the query for the served hash returned none: the balancer does not answer, or hlb did not write its
 * configuration.
 */
function isSilent(place: BalancerPlace, facts: Facts): boolean {
  const served = factOf(facts, servedQuery(place));
  return served !== undefined && hashIn(answerText(served)) === undefined;
}

export function balancerStatus(place: BalancerPlace, facts: Facts): BalancerStatus {
  const served = hashIn(answerText(factOf(facts, servedQuery(place))));
  const config = configText(place, facts);
  const container = containerOf(place, facts);
  const serving = foreignFile(place, facts) === undefined ? unit(place.unit) : packagedService.unit;
  const service = place.placement === 'static_pod' ? undefined : factOf(facts, serving);
  const running = served !== undefined || container !== undefined || service?.activeState === 'active';
  const answers = answersOf(place, facts);
  const loaded = running
    ? loadedBackends({
        port: place.port,
        writtenByHlb: served !== undefined,
        servers: answerText(factOf(facts, serversQuery(place))),
        socket: answers,
        config,
        startedAt: container?.createdAt ?? startOf(service?.properties['ActiveEnterTimestamp']),
      })
    : { backends: [], problem: notRunning(place, facts) };
  const fileHash = config === undefined ? undefined : writtenHash(config.text);
  const version = /^Version: (\S+)/m.exec(answers?.info ?? '')?.[1];
  return {
    running,
    ...loaded,
    ...(served === undefined ? {} : { servedHash: served }),
    ...(fileHash === undefined ? {} : { fileHash }),
    ...(version === undefined ? {} : { version }),
    ...(container === undefined ? {} : { container: { id: container.id, attempt: container.attempt } }),
    ...(service?.properties['StatusText'] === 'Reload failed!' ? { reloadFailed: true } : {}),
  };
}

/** Reports whether a balancer that hlb did not configure runs, and its list cannot be read. */
export function hidesBackends(place: BalancerPlace, facts: Facts): boolean {
  if (!isSilent(place, facts)) return false;
  const { backends, fileHash } = balancerStatus(place, facts);
  // A takeover writes hlb's configuration before it replaces the pod, which may mount the same directory.
  return backends === undefined && (fileHash === undefined || foreignFile(place, facts) !== undefined);
}

/** Reports whether a port is that of the balancer, or one that it keeps open during a migration. */
export const listensOn = (place: BalancerPlace, facts: Facts, port: number): boolean =>
  port === place.port || bindsIn(configText(place, facts)?.text ?? '').some((bind) => bind.endsWith(`:${port}`));

const processQuery = ({ placement, pod, unit: name }: BalancerPlace): Observation =>
  placement === 'static_pod' ? containers(pod) : unit(name);
const layoutPath = ({ placement }: BalancerPlace) => `${layoutOf(placement).directory}/${configName}`;
const configQuery = (path: string) => file(path, { contentLimit: 256 * 1024, exact: true });
const servedQuery = ({ healthPort }: BalancerPlace) =>
  http(`http://127.0.0.1:${healthPort}/hlb-config`, { timeoutMs: 5000 });
const serversQuery = ({ healthPort }: BalancerPlace) =>
  http(`http://127.0.0.1:${healthPort}/hlb-servers`, { timeoutMs: 5000 });
const socketQuery = (socket: string) => haproxy(socket, ['show info', 'show stat', 'show servers state']);

/** Returns the stats socket that a configuration not written by hlb names, if it differs from hlb's. */
function foreignSocket(place: BalancerPlace, facts: Facts): string | undefined {
  const config = configText(place, facts);
  if (config === undefined || writtenHash(config.text) !== undefined) return undefined;
  const named = statsSocketOf(config);
  return named === undefined || named === socketOf(place) ? undefined : named;
}

function answersOf(place: BalancerPlace, facts: Facts): SocketAnswers | undefined {
  const other = foreignSocket(place, facts);
  for (const socket of [...(other === undefined ? [] : [other]), socketOf(place)]) {
    const fact = factOf(facts, socketQuery(socket));
    if (fact === undefined || fact.error !== undefined) continue;
    const [info = '', stat = '', state = ''] = fact.answers;
    return { info, stat, state };
  }
  return undefined;
}

function configText(place: BalancerPlace, facts: Facts): ConfigFile | undefined {
  // If the pod mounts a single file, the files in the balancer's directory are not loaded.
  const query = configQuery(foreignFile(place, facts) ?? layoutPath(place));
  const fact = factOf(facts, query);
  if (fact?.exists !== true || fact.content === undefined) return undefined;
  const changedAt = Math.max(fact.mtime, fact.ctime) * 1000;
  return { path: query.path, text: new TextDecoder().decode(fact.content), changedAt };
}

/** Returns the configuration file of a balancer that hlb has not taken over. */
function foreignFile({ placement, pod, port }: BalancerPlace, facts: Facts): string | undefined {
  if (placement === 'static_pod') return mountedFile(factOf(facts, manifestQuery(pod)));
  return isPackagedBalancer((query) => factOf(facts, query), port) ? packagedService.config.path : undefined;
}

function containerOf({ pod, container, placement }: BalancerPlace, facts: Facts) {
  if (placement !== 'static_pod') return undefined;
  const running = factOf(facts, containers(pod))?.containers.filter((one) => one.state === 'running') ?? [];
  // In a pod that hlb did not write, the container may have any name.
  const isForeign = mountedFile(factOf(facts, manifestQuery(pod))) !== undefined;
  return running.find((one) => one.name === container) ?? (isForeign ? running[0] : undefined);
}

function notRunning(place: BalancerPlace, facts: Facts): string {
  const { placement, pod, unit: name } = place;
  if (placement !== 'static_pod')
    return `the service ${name} is ${factOf(facts, unit(name))?.activeState ?? 'unknown'}`;
  const problem = problemOf(facts, containers(pod));
  if (problem !== undefined) return `nothing answers on port ${place.healthPort}. ${problem.message}`;
  return `no container of the pod ${pod} runs`;
}

/** Parses a time from systemd. It contains the abbreviated time zone, and only UTC is unambiguous. */
function startOf(timestamp: string | undefined): number | undefined {
  const [, time] = /^\w+ (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d UTC)$/.exec(timestamp ?? '') ?? [];
  return time === undefined ? undefined : Date.parse(time);
}

function hashIn(text: string | undefined): string | undefined {
  return text !== undefined && /^[0-9a-f]{64}$/.test(text) ? text : undefined;
}

export function answerText(fact: HttpFact | undefined): string | undefined {
  return fact?.status === 200 ? new TextDecoder().decode(fact.body).trim() : undefined;
}
