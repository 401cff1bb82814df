import { z } from 'zod';
import { planOr } from '../../../modules/contract/plan.ts';
import { managerOf } from '../package-manager/detect.ts';
import { managerQueries } from '../../../modules/lib/manager-name.ts';
import { defineStep } from '../../model/step.ts';
import { restartGuardQueries, writeRestartGuards } from '../host/restart-guards.ts';

export default defineStep({
  name: 'package_restarts',
  summary: 'Keeps installations and unattended upgrades from restarting containerd, kubelet and the balancer',
  params: z.strictObject({}),
  convergence: () => 'converges',
  observe: () => [...managerQueries, ...restartGuardQueries],
  plan: (_p, seen) =>
    planOr(
      writeRestartGuards(managerOf({ proxy_environment: {} }, seen)?.format, seen),
      'no installation restarts them',
    ),
});
