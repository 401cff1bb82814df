import { z } from 'zod';
import type { ChangeOutcome } from '../../../host/change.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { refuse } from '../../../modules/contract/plan.ts';
import { managerNameOf, managerQueries } from '../../../modules/lib/manager-name.ts';
import { aptManager } from './apt.ts';
import { dnfManager } from './dnf.ts';
import type { PackageManager } from './manager.ts';

/** The fields of `hlb_cluster` that say how hosts reach their repositories. */
export const PackageAccess = z.object({
  proxy_environment: z.record(z.string(), z.string()).default({}),
  offline_folder: z.string().optional(),
});
export type PackageAccess = z.output<typeof PackageAccess>;

export function managerOf(cluster: PackageAccess, seen: Seen): PackageManager | undefined {
  const name = managerNameOf(seen);
  const access = { env: cluster.proxy_environment, isOffline: Boolean(cluster.offline_folder) };
  return name && (name === 'dnf' ? dnfManager(access) : aptManager(access));
}

/** Returns the observations of a module that has questions for the package manager. */
export function askManager(
  cluster: PackageAccess,
  seen: Seen,
  ask: (manager: PackageManager) => readonly Observation[],
): readonly Observation[] {
  const manager = managerOf(cluster, seen);
  return [...managerQueries, ...(manager === undefined ? [] : ask(manager))];
}

export const noManager = refuse('Expected a host with apt-get or dnf, found neither in /usr/bin', {
  help: 'Install the programs yourself, and set "kubernetes_packages: false" and "node_packages: []"',
});

export const refreshReturns = {
  warnings: z.array(z.string()).optional().meta({ description: 'Names the repositories that did not answer' }),
};

/** Returns a warning if the plan began with `refresh`, and a repository did not answer. */
export function refreshFields(manager: PackageManager | undefined, planned: Plan, done: readonly ChangeOutcome[]) {
  if (manager === undefined || planned.kind !== 'plan') return {};
  const { summary } = manager.refresh;
  const outcome = done[planned.changes.findIndex((change) => change.kind === 'run' && change.summary === summary)];
  const complaint = outcome?.status === 'done' ? manager.complaint(outcome) : '';
  return complaint === '' ? {} : { warnings: [`hlb goes on without the repositories that failed: ${complaint}`] };
}
