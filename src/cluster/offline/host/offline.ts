import { join } from 'node:path';
import { z } from 'zod';
import { Selection } from '../../model/machine/offline-selection.ts';
import type { Change } from '../../../host/change.ts';
import type { Plan, Stage } from '../../../modules/contract/define.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import { path, required } from '../../../modules/contract/params.ts';
import { plan, type Refusal, refuse } from '../../../modules/contract/plan.ts';
import type { Stored } from '../contents.ts';

/** What the modules that send parts of the offline folder have in common. */

export const offlineParams = z.strictObject({
  folder: required(path(), 'The offline folder on the controller'),
  selection: required(z.unknown().pipe(Selection), 'The field `offline` of the result of `machine_info`'),
});
export type OfflineParams = z.output<typeof offlineParams>;

export const needOf = ({ folder }: OfflineParams, file: Stored) =>
  ({ kind: 'file', src: join(folder, file.path), decrypt: false }) as const;

/** The role "preflight" has checked the folder, but it may have changed since. */
export function refusalOf(p: OfflineParams, files: readonly Stored[], inputs: Inputs): Refusal | undefined {
  const changed = files.find((file) => inputs(needOf(p, file)).content.sha256 !== file.sha256);
  const reason = p.selection.problems[0] ?? (changed && `${changed.path} has changed during the run`);
  if (reason === undefined) return undefined;
  return refuse(`Cannot use the offline folder ${p.folder}: ${reason}`, {
    help: '"hlb doctor" prints the command that completes it',
  });
}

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
