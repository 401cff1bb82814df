import { z } from 'zod';
import { choice, required } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { unlistedUpdates, UpdateAccess } from '../host/updates.ts';
import { askManager, managerOf, noManager } from '../package-manager/detect.ts';

const params = z.strictObject({
  state: required(choice(['downloaded', 'installed']), 'What to do with the updates'),
  cluster: clusterParam(UpdateAccess),
});

export default defineStep({
  name: 'package_updates',
  summary: "Downloads or installs the updates of a node's packages with apt or dnf, except those of Kubernetes",
  params,
  downloads: true,
  convergence: () => 'converges',
  observe: (p, seen) => askManager(p.cluster, seen, (manager) => manager.updates.ask),
  plan: (p, seen) => {
    const manager = managerOf(p.cluster, seen);
    if (manager === undefined) return noManager;
    const updates = manager.updates.read(seen);
    if (!updates.answered) {
      const { reason, advice } = unlistedUpdates(updates.reason);
      return refuse(reason, { help: advice });
    }
    if (updates.value.length === 0) return plan([], { why: 'no package has an update' });
    const onlyDownload = p.state === 'downloaded';
    return plan([{ ...manager.upgrade(updates.value, { onlyDownload }), quiet: onlyDownload }]);
  },
  // The scripts of any package may restart its services, or the network.
  disrupts: (p, planned) =>
    p.state === 'installed' && planned.kind === 'plan' && planned.changes.length > 0 ? ['node'] : ['nothing'],
  mayDisrupt: (p) => (p === undefined || p.state === 'installed' ? ['node'] : ['nothing']),
});
