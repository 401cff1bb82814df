import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import type { ChangeOutcome } from '../../host/change.ts';
import type { Observation } from '../../host/observation.ts';
import { cacheQueries, cacheTime, updateCache, updateTimes } from './apt.ts';
import { type AptParams, updatesCache } from './apt-params.ts';
import { aptEdit, aptMayDisrupt, aptQueries, editDisrupts } from './apt-work.ts';
import type { Context, Disrupts, Plan, Seen } from '../contract/define.ts';
import { outcomeFields, outputReturns } from '../contract/output.ts';
import { plan, staged } from '../contract/plan.ts';

export const aptReturns = {
  cache_updated: z.boolean().optional().meta({ description: 'Whether the package index changed' }),
  cache_update_time: z.int().optional().meta({ description: 'When the index changed, seconds since the epoch' }),
  ...outputReturns,
};

/** Returns the observations for `apt`, and for `package` on hosts with apt. */
export function aptObservations(p: AptParams, seen: Seen): readonly Observation[] {
  return [...(p.update_cache || p.cache_valid_time > 0 ? cacheQueries : []), ...aptQueries(p, seen)];
}

/**
 * Updates the package index if the task requests it and it is old. Everything that depends on the index is planned
 * after that.
 */
export function planApt(p: AptParams, seen: Seen, context: Context): Plan {
  if (!updatesCache(p, cacheTime(seen), context.now)) return aptEdit(p, seen, context);
  // Ansible's check mode does not update the index either.
  if (context.check && !onlyUpdates(p)) return aptEdit(p, seen, context);
  const update = updateCache(p.update_cache_retries, p.update_cache_retry_max_delay, p.lock_timeout, !onlyUpdates(p));
  if (onlyUpdates(p)) return plan([update]);
  return staged([update], { observe: (now) => aptQueries(p, now), plan: (now) => aptEdit(p, now, context) });
}

/** Reports whether the task only updates the index. */
function onlyUpdates(p: AptParams): boolean {
  return p.package.length === 0 && p.deb === undefined && p.upgrade === 'no' && !p.autoremove && !p.clean;
}

/** Returns the fields for `register`. As in Ansible, an update counts as a change only if the index is another one then. */
export function aptResult(p: AptParams, seen: Seen, done: readonly ChangeOutcome[], context: Context): JsonObject {
  const updates = updatesCache(p, cacheTime(seen), context.now);
  const times = updates ? updateTimes(done[0]) : undefined;
  const cache = {
    cache_updated: times === undefined ? updates && context.check : times.after !== times.before,
    cache_update_time: times?.after ?? cacheTime(seen),
  };
  const own = times === undefined ? done : done.slice(1);
  return {
    ...outcomeFields(own.at(-1)),
    ...cache,
    ...(times !== undefined && onlyUpdates(p) ? { changed: cache.cache_updated } : {}),
  };
}

/**
 * Returns what the plan disrupts. In check mode the index is not updated, so there may be newer packages than known.
 */
export function aptDisrupts(p: AptParams, planned: Plan, seen: Seen, context: Context): readonly Disrupts[] {
  const isOld = updatesCache(p, cacheTime(seen), context.now) && (p.state === 'latest' || p.upgrade !== 'no');
  return [...editDisrupts(p, planned, seen), ...(isOld ? aptMayDisrupt(p) : [])];
}
