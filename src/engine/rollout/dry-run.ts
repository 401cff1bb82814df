import { clusterOf } from '../../cluster/balancer/api-cluster.ts';
import type { Assumption } from '../../core/assumption.ts';
import type { Failure } from '../../core/failure.ts';
import type { Pause } from '../../core/pause.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Location } from '../../core/source.ts';
import { apiServerAt } from '../../cluster/guards/availability/api-server.ts';
import type { Cluster as ApiCluster } from '../../cluster/balancer/topology.ts';
import type { ListedServer } from '../../modules/contract/define.ts';
import type { Disruption, Snapshot } from '../../modules/contract/guard.ts';
import type { BatchContext } from '../context.ts';
import { refused } from '../failures.ts';
import type { HostState } from '../host-state.ts';
import { type BlockingFailure, blockingFailures } from './blocking-failures.ts';
import type { FoundRollout } from './find-rollouts.ts';
import { createGuarding, type Guarding, type Judged } from './guards.ts';
import { batchLimitNote, largestAllowedBatch, refusing } from './largest-allowed-batch.ts';
import {
  disruptionBy,
  mayLoadLists,
  type Prediction,
  predictBatches,
  predictedLists,
  withHosts,
} from './predict-disruption.ts';
import { rolloutSettings } from './settings.ts';

/**
 * The disruption that the work on one host causes, and the server lists that it loads into the balancer, as far as
 * known.
 */
export interface HostPreview {
  readonly host: string;
  readonly disrupts: readonly string[];
  /** Server names of each list. */
  readonly lists: readonly (readonly string[] | 'unknown')[];
}

export interface BatchPreview {
  readonly hosts: readonly string[];
  /** The number of requested hosts. Larger than `hosts` if the guards allow fewer. */
  readonly asked: number;
  readonly note?: string;
  readonly work: readonly HostPreview[];
  readonly judged: readonly Judged[];
  readonly refused: boolean;
}

/** The preview of a rollout. It supposes that nothing else changes the cluster in the meantime. */
export interface RolloutPreview {
  readonly name: string;
  readonly place: Location;
  readonly hosts: readonly string[];
  /** The batches that the playbook requests. */
  readonly asked: readonly (readonly string[])[];
  readonly guards: readonly string[];
  readonly maxFailed: number;
  readonly pause?: Pause | undefined;
  /** The verdicts before the first change, on all server lists that the rollout will load. */
  readonly begin: readonly Judged[];
  /** The batches up to the first refused one, which is included. */
  readonly batches: readonly BatchPreview[];
  readonly refused: boolean;
  /** For a refused rollout: the names of the plays before it that may have changed hosts by then. */
  readonly earlierPlays?: readonly string[];
  /** Hosts that do not run because of a refusal. */
  readonly untouched: readonly string[];
  readonly blockingFailures: readonly BlockingFailure[];
  /** The assumptions for the next rollout: `supposed` and the server lists that this rollout will have loaded. */
  readonly leaves: readonly Assumption[];
}

/**
 * Takes a snapshot and asks the guards about every batch, as the rollout would, without changing anything. `supposed`
 * holds the operator's assumptions.
 */
export async function dryRunRollout(
  found: FoundRollout,
  hosts: readonly [HostState, ...HostState[]],
  batch: BatchContext,
  supposed: readonly Assumption[],
): Promise<Result<RolloutPreview, Failure>> {
  const { rolling, entries } = found;
  const settings = await rolloutSettings(rolling, hosts, batch);
  if (!settings.ok) return settings;
  const guarding = await createGuarding(rolling, hosts, batch);
  if (!guarding.ok) return err(refused(guarding.error, rolling.at));
  const snapshot = withoutDown(await guarding.value.observe(), supposed);
  const cluster = clusterOf(guarding.value.cluster.hosts);
  const servers = cluster.ok ? cluster.value : undefined;
  const predictions = await predictBatches(entries, settings.value.batches, found.batchOf);
  const prediction: Prediction = new Map(predictions.flatMap((one) => [...one]));
  const begin = mayLoadLists(entries, batch)
    ? guarding.value.judge(snapshot, predictedLists(prediction), 'rollout', supposed)
    : [];
  const asked = settings.value.batches.map((some) => some.map((host) => host.name));
  const isRefused = refusing(begin).length > 0;
  const walked = isRefused
    ? { batches: [], judges: [], leaves: supposed }
    : walk(asked, { guarding: guarding.value, snapshot, prediction, supposed, cluster: servers });
  const { batches } = walked;
  const done = new Set(batches.filter((one) => !one.refused).flatMap((one) => one.hosts));
  const names = hosts.map((host) => host.name);
  return ok({
    name: found.name,
    place: rolling.at,
    hosts: names,
    asked,
    guards: rolling.guards.map((guard) => guard.name),
    maxFailed: settings.value.maxFailed,
    pause: settings.value.pause,
    begin,
    batches,
    refused: isRefused || batches.some((one) => one.refused),
    untouched: names.filter((name) => !done.has(name)),
    leaves: walked.leaves,
    blockingFailures:
      servers === undefined
        ? []
        : blockingFailures(servers, batches, (index, failure) => walked.judges[index]?.(failure) ?? []),
  });
}

/** Returns the preview of a rollout whose `when` is false on all hosts. */
export function emptyRollout({ name, rolling }: FoundRollout, leaves: readonly Assumption[]): RolloutPreview {
  const guards = rolling.guards.map((guard) => guard.name);
  const none = { hosts: [], asked: [], begin: [], batches: [], untouched: [], blockingFailures: [] };
  return { name, place: rolling.at, guards, maxFailed: 0, refused: false, leaves, ...none };
}

type Judge = (failure: Assumption) => readonly Judged[];

interface Walking {
  readonly guarding: Guarding;
  readonly snapshot: Snapshot;
  readonly prediction: Prediction;
  readonly supposed: readonly Assumption[];
  readonly cluster: ApiCluster | undefined;
}

/** Judges the batches in order. Each batch supposes the server lists that the earlier ones loaded. */
function walk(
  asked: readonly (readonly string[])[],
  { guarding, snapshot, prediction, supposed, cluster }: Walking,
): {
  readonly batches: readonly BatchPreview[];
  /** For each batch: judges it again with a further failure. */
  readonly judges: readonly Judge[];
  readonly leaves: readonly Assumption[];
} {
  const pending = [...asked];
  const batches: BatchPreview[] = [];
  const judges: Judge[] = [];
  let now = supposed;
  for (let wanted = pending.shift(); wanted !== undefined; wanted = pending.shift()) {
    const [work, assumed] = [withHosts(wanted, disruptionBy(wanted, prediction)), now];
    const near = batches.length === 0 ? guarding : guarding.around(work, snapshot);
    const most = largestAllowedBatch(wanted, (some) =>
      near.judge(snapshot, disruptionBy(some, prediction), 'batch', assumed),
    );
    const size = Math.max(1, most.size);
    const names = wanted.slice(0, size);
    const disruptions = disruptionBy(names, prediction);
    const note =
      most.size > 0 && most.size < wanted.length ? batchLimitNote(wanted.length, most.size, most.refusals) : '';
    batches.push({
      hosts: names,
      asked: wanted.length,
      ...(note === '' ? {} : { note }),
      work: [...disruptions].map(([host, one]) => workOf(host, one, cluster)),
      judged: most.judged,
      refused: most.size === 0,
    });
    judges.push((failure) => near.judge(snapshot, disruptions, 'batch', [...assumed, failure]));
    if (most.size === 0) break;
    if (size < wanted.length) pending.unshift(wanted.slice(size));
    now = [...now, ...[...disruptions].flatMap(([host, one]) => loadedBy(host, one, cluster))];
  }
  return { batches, judges, leaves: now };
}

function workOf(host: string, { disrupts, lists }: Disruption, cluster: ApiCluster | undefined): HostPreview {
  return {
    host,
    disrupts: [...disrupts].filter((one) => one !== 'nothing'),
    lists: lists.map((list) => (typeof list === 'string' ? 'unknown' : namesOf(list, cluster))),
  };
}

function loadedBy(host: string, { lists }: Disruption, cluster: ApiCluster | undefined): readonly Assumption[] {
  const last = lists.at(-1);
  return last === undefined || typeof last === 'string'
    ? []
    : [{ kind: 'loaded', host, servers: namesOf(last, cluster) }];
}

function namesOf(servers: readonly ListedServer[], cluster: ApiCluster | undefined): readonly string[] {
  return servers.map((one) => apiServerAt(cluster?.apiServers ?? [], one)?.name ?? one.name);
}

/** Marks hosts that are assumed to be down as unreachable in the snapshot. */
function withoutDown(snapshot: Snapshot, supposed: readonly Assumption[]): Snapshot {
  const reason = 'supposed to be down';
  const down = supposed.filter((one) => one.kind === 'unasked').map((one) => one.host);
  return new Map([...snapshot, ...down.map((host) => [host, { kind: 'unreachable', reason }] as const)]);
}
