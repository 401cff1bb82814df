import type { Failure } from '../../core/failure.ts';
import { expectedWait, type Pause, pausePoints, waitOf } from '../../core/pause.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Location } from '../../core/source.ts';
import { isList, type Json, toJson, type Value } from '../../core/value.ts';
import { toText } from '../../language/expr/runtime/text.ts';
import type { Entry, Rolling } from '../../project/playbook/tree.ts';
import type { Term } from '../../language/vars/term.ts';
import type { BatchContext } from '../context.ts';
import { awaitsHandlers, type HostState } from '../host-state.ts';
import { differing, type SomeHosts } from '../play/same-for-all.ts';
import { refused, templateFailure } from '../failures.ts';
import { holds } from '../task/conditions.ts';
import { optional } from '../task/keyword.ts';
import { answererFor } from '../controller/answerer.ts';
import { createAnswers } from '../controller/ask.ts';
import { environmentOf } from '../variables/variables.ts';
import { type Batches, batchesByGroup, isSize } from './batches.ts';
import type { Rollout } from './find-rollouts.ts';
import { spreadBatches, withinZones } from './spread.ts';

/** The evaluated settings of a rollout. */
export interface RolloutSettings {
  /** The requested batches; guards may make them smaller. */
  readonly batches: Batches;
  /** The number of hosts that may fail during the whole rollout. */
  readonly maxFailed: number;
  /** Undefined if the rollout does not pause. */
  readonly pause: Pause | undefined;
}

const hasInclude = (entries: readonly Entry[]): boolean =>
  entries.some((one) =>
    one.kind === 'block' ? hasInclude([...one.entries, ...one.rescue, ...one.always]) : one.kind === 'include',
  );

/**
 * Returns the hosts for which `when` of the rollout holds, and those with handlers to run. In check mode, a host for which
 * that is unknown takes part.
 */
export async function dueHosts(
  { rolling, entries }: Rollout,
  hosts: readonly HostState[],
  batch: BatchContext,
): Promise<Result<readonly HostState[], Failure>> {
  if (rolling.when.length === 0) return ok(hosts);
  // The condition of "import_playbook" has also skipped the tasks that set what the rollout's own condition reads.
  const conditions = [...batch.play.play.keywords.when, ...rolling.when];
  // The play has taken up the pending handlers that it defines. The others are of another play, unless an include has them.
  // A host that a planner has not chosen has no `hlb_visit`, so the handlers of another play must not bring it in.
  const mayDefineMore = hasInclude(entries) && batch.play.play.declared?.planner === undefined;
  const hasHandlers = (host: HostState): boolean => awaitsHandlers(mayDefineMore ? host : { ...host, pending: [] });
  const due: HostState[] = [];
  for (const host of hosts) {
    const answers = createAnswers(answererFor(batch.play, { file: rolling.at.source.path }));
    const verdict = await holds(conditions, environmentOf(batch, host, {}, answers), answers);
    if (verdict.kind === 'failed' && verdict.error.reason !== 'unknown') return err(templateFailure(verdict.error));
    if (verdict.kind !== 'false' || hasHandlers(host)) due.push(host);
  }
  return ok(due);
}

/**
 * Evaluates the settings for every host. All must be the same for all hosts, except `zone` and `spread`, which are
 * evaluated per host.
 */
export async function rolloutSettings(
  rolling: Rolling,
  hosts: SomeHosts,
  batch: BatchContext,
): Promise<Result<RolloutSettings, Failure>> {
  const [first] = hosts;
  for (const [keyword, term] of [
    ...rolling.batch.map((size) => ['batch', size] as const),
    ['max_failed', rolling.maxFailed] as const,
    ['groups', rolling.groups] as const,
    ['pause', rolling.pause] as const,
    ['pause_after', rolling.pauseAfter] as const,
  ]) {
    const differs =
      term === undefined ? ok(undefined) : await differing(term, hosts, (host) => jsonOf(term, host, batch, rolling));
    if (!differs.ok) return differs;
    if (differs.value !== undefined)
      return err(
        refused(
          `Expected "${keyword}" of rolling to be the same for all hosts, found ${differs.value}`,
          term?.at ?? rolling.at,
        ),
      );
  }
  const read = (term: Term | undefined, host = first) => valueOf(term, host, batch, rolling);
  const sizes: Value[] = [];
  for (const term of rolling.batch) {
    const value = await read(term);
    if (!value.ok) return value;
    const some = value.value === undefined ? [] : isList(value.value) ? value.value : [value.value];
    const bad = some.find((size) => !isSize(size));
    if (bad !== undefined) return fail(term.at, 'batch', 'at least one host, or a percentage', bad);
    sizes.push(...some);
  }
  const groups = await read(rolling.groups);
  if (!groups.ok) return groups;
  const asked = batchesByGroup(hosts, sizes, groups.value ?? [], batch.play.run.inventory);
  if (!asked.ok) return err(refused(asked.error, rolling.groups?.at ?? rolling.at));
  const batches: Batches[] = [];
  for (const ofGroup of asked.value) {
    const zoned = await byZone(ofGroup, batch, rolling);
    if (!zoned.ok) return zoned;
    batches.push(zoned.value);
  }
  const most = await read(rolling.maxFailed);
  if (!most.ok) return most;
  const maxFailed = countOf(most.value ?? 0n, hosts.length);
  if (maxFailed === undefined)
    return fail(rolling.maxFailed?.at ?? rolling.at, 'max_failed', 'a number of hosts, or a percentage', most.value);
  const pause = await pauseOf(rolling, first, batch);
  if (!pause.ok) return pause;
  const zones = new Map<HostState, string>();
  for (const host of rolling.spread === undefined ? [] : hosts) {
    const name = await read(rolling.spread, host);
    if (!name.ok) return name;
    const zone = typeof name.value === 'string' ? zoneOf(name.value, host, batch, rolling) : undefined;
    if (zone !== undefined) zones.set(host, zone);
  }
  return ok({ batches: spreadBatches(batches.flat(), (host) => zones.get(host)), maxFailed, pause: pause.value });
}

/** Returns the pause of a rollout. That of its operation overrides its own, unless its own asks for a confirmation. */
export async function pauseOf(
  rolling: Rolling,
  host: HostState,
  batch: BatchContext,
): Promise<Result<Pause | undefined, Failure>> {
  const read = async ({ pause, pauseAfter }: Pick<Rolling, 'pause' | 'pauseAfter'>) => {
    const [time, point] = [await valueOf(pause, host, batch, rolling), await valueOf(pauseAfter, host, batch, rolling)];
    if (!time.ok) return time;
    if (!point.ok) return point;
    const wait = waitOf(toText(time.value ?? 0n));
    if (wait === undefined) return fail(pause?.at ?? rolling.at, 'pause', expectedWait, time.value);
    const after = pausePoints.find((one) => one === (point.value ?? 'each'));
    if (after === undefined) return fail(pauseAfter?.at ?? rolling.at, 'pause_after', 'each or first', point.value);
    return ok(wait === 0 ? undefined : { wait, after });
  };
  const own = await read(rolling);
  if (!own.ok || own.value?.wait === 'confirm') return own;
  const ofOperation = await read(rolling.operationPause ?? {});
  return ofOperation.ok && ofOperation.value === undefined ? own : ofOperation;
}

async function byZone(batches: Batches, batch: BatchContext, rolling: Rolling): Promise<Result<Batches, Failure>> {
  if (rolling.zone === undefined) return ok(batches);
  const zones = new Map<HostState, string>();
  for (const host of batches.flat()) {
    const zone = await valueOf(rolling.zone, host, batch, rolling);
    if (!zone.ok && zone.error.reason !== 'not-known') return zone;
    zones.set(host, zone.ok ? toText(zone.value ?? '') : '');
  }
  return ok(withinZones(batches, (host) => zones.get(host) ?? ''));
}

async function jsonOf(
  term: Term,
  host: HostState,
  batch: BatchContext,
  rolling: Rolling,
): Promise<Result<Json, Failure>> {
  const value = await valueOf(term, host, batch, rolling);
  return value.ok ? ok(toJson(value.value ?? null)) : value;
}

async function valueOf(
  term: Term | undefined,
  host: HostState,
  batch: BatchContext,
  rolling: Rolling,
): Promise<Result<Value | undefined, Failure>> {
  const answers = createAnswers(answererFor(batch.play, { file: rolling.at.source.path }));
  const value = await optional(term, environmentOf(batch, host, {}, answers), answers);
  return value.ok ? value : err(templateFailure(value.error));
}

/** Returns the value of the variable that `spread` names, such as `zone`. */
function zoneOf(name: string, host: HostState, batch: BatchContext, rolling: Rolling): string | undefined {
  const answers = createAnswers(answererFor(batch.play, { file: rolling.at.source.path }));
  const value = environmentOf(batch, host, {}, answers).resolve(name);
  return value === undefined || (typeof value === 'object' && value !== null && 'kind' in value)
    ? undefined
    : toText(value);
}

function fail(
  at: Location,
  keyword: string,
  expected: string,
  found: Value | undefined,
): { readonly ok: false; readonly error: Failure } {
  const shown = JSON.stringify(toJson(found ?? null));
  return err(refused(`Expected "${keyword}" of rolling to be ${expected}, found ${shown}`, at));
}

/** Converts a value to a number of hosts. Rounds percentages down, so that no more hosts may fail than requested. */
function countOf(value: Value, total: number): number | undefined {
  const text =
    typeof value === 'bigint' || typeof value === 'number' || typeof value === 'string' ? String(value).trim() : '';
  const percent = /^(\d+(?:\.\d+)?)\s*%$/.exec(text)?.[1];
  if (percent !== undefined) return Math.floor((total * Number(percent)) / 100);
  return /^\d+$/.test(text) ? Number(text) : undefined;
}
