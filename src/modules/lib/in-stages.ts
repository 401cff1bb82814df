import type { Change } from '../../host/change.ts';
import type { Plan, Stage } from '../../module/define.ts';
import { plan } from '../../module/plan.ts';

/** The engine allows eight stages, and callers add some of their own. */
const mostStages = 5;

/**
 * Spreads units of work over several stages, and then goes on with `last`. The engine uploads all large files of a stage
 * to /tmp before its first change, and /tmp may be in memory.
 */
export function inStages(units: readonly (readonly Change[])[], last?: Stage): Plan {
  const size = Math.ceil(units.length / mostStages);
  const from = (start: number): Plan => {
    const then = start + size < units.length ? { observe: () => [], plan: () => from(start + size) } : last;
    return plan(units.slice(start, start + size).flat(), then === undefined ? {} : { then });
  };
  return from(0);
}
