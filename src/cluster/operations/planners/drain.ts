import type { Planner } from '../planner.ts';
import { planDrains } from '../rollout.ts';

/** Drains the named nodes, which stay cordoned. A worker that is skipped takes part in no play. */
export const drain: Planner = (situation) =>
  planDrains(
    situation,
    situation.named.filter((node) => node.is_control_plane || !node.skipped),
    'cordoned',
  );
