import { z } from 'zod';
import type { ChangeOutcome } from '../../../host/change.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Context, Plan, Seen } from '../../../modules/contract/define.ts';
import { bool, choice, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse, staged } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { allows } from '../../model/finding-codes.ts';
import { RuleNode } from '../../model/rule.ts';
import { needsReboot, rebootQuery } from '../host/reboot-required.ts';
import {
  askManager,
  managerOf,
  noManager,
  PackageAccess,
  refreshFields,
  refreshReturns,
} from '../package-manager/detect.ts';
import type { PackageManager } from '../package-manager/manager.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: withDefault(choice(['listed', 'downloaded', 'installed']), 'listed', 'What to do with the updates'),
  update_cache: withDefault(bool(), false, 'Fetch the index first, except in check mode'),
  // The offline folder has no updates, so they come from the repositories of the host.
  cluster: clusterParam(PackageAccess.omit({ offline_folder: true })),
  node: nodeParam(RuleNode.pick({ allow: true })),
});
type Params = z.output<typeof params>;

const refreshes = (p: Params, { check }: Context): boolean => p.update_cache && !check;
const queriesOf = (manager: PackageManager): readonly Observation[] => [...manager.updates.ask, rebootQuery];

const skipsRepositories = (p: Params): boolean => allows(p.node, 'packages/unreachable-repository');

/** A repository that fails may be the one with the security updates. */
function failedRefresh(outcome: ChangeOutcome | undefined): Plan | undefined {
  if (outcome?.status !== 'done' || outcome.code === 0) return undefined;
  return refuse(`Expected every package repository to answer, found: ${outcome.stderr.trim()}`, {
    help: 'Repair or disable the repository on the host. To patch without its updates, add "--allow packages/unreachable-repository"',
  });
}

function planUpdates(p: Params, manager: PackageManager, seen: Seen): Plan {
  const updates = manager.updates.read(seen);
  if (!updates.answered)
    return refuse(`The package manager cannot list the updates: ${updates.reason}`, {
      help: 'Repair it on the host, then run the playbook again',
    });
  if (updates.value.length === 0) return plan([], { why: 'no package has an update' });
  if (p.state === 'listed') return plan([], { why: `updates: ${updates.value.join(', ')}` });
  const onlyDownload = p.state === 'downloaded';
  return plan([{ ...manager.upgrade(updates.value, { onlyDownload }), quiet: onlyDownload }]);
}

export default defineStep({
  name: 'package_updates',
  summary: "Lists or installs the updates of a node's packages with apt or dnf, except those of Kubernetes",
  params,
  returns: z.object({
    updates: z.array(z.string()).meta({ description: 'The packages that had an update, without those on hold' }),
    due: z.boolean().meta({ description: 'Whether the node had updates, or needed a reboot for earlier ones' }),
    ...refreshReturns,
  }),
  downloads: true,
  convergence: () => 'converges',
  observe: (p, seen, _inputs, context) =>
    askManager(p.cluster, seen, (manager) => (refreshes(p, context) ? [] : queriesOf(manager))),
  plan: (p, seen, _inputs, context) => {
    const manager = managerOf(p.cluster, seen);
    if (manager === undefined) return noManager;
    if (!refreshes(p, context)) return planUpdates(p, manager, seen);
    const isStrict = !skipsRepositories(p);
    return staged([isStrict ? manager.refreshAll : manager.refresh], {
      observe: () => queriesOf(manager),
      plan: (now, after) => (isStrict && failedRefresh(after?.outcomes[0])) || planUpdates(p, manager, now),
    });
  },
  result: (p, seen, planned, done) => {
    const manager = managerOf(p.cluster, seen);
    const warnings = skipsRepositories(p) ? refreshFields(manager, planned, done) : {};
    // The stage that asks has not run if the lock was not free.
    if (manager === undefined || queriesOf(manager).some((query) => seen.maybe(query) === undefined)) return warnings;
    const found = manager.updates.read(seen);
    const updates = found.answered ? [...found.value] : [];
    return { updates, due: updates.length > 0 || needsReboot(seen), ...warnings };
  },
  // The scripts of any package may restart its services, or the network.
  disrupts: (p, planned) =>
    p.state === 'installed' && planned.kind === 'plan' && planned.changes.length > 0 ? ['node'] : ['nothing'],
  mayDisrupt: (p) => (p === undefined || p.state === 'installed' ? ['node'] : ['nothing']),
});
