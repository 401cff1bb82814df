import type { Planner } from '../planner.ts';
import { machineFindings, noAnswer, planRollout, wholeNode } from '../rollout.ts';

/** Patches the nodes that have updates, or that need a reboot for earlier ones. A dry run uses the index as it is. */
export const patch: Planner = (situation) =>
  planRollout(situation, {
    nodes: situation.nodes,
    findings: machineFindings(situation, 'maintenance'),
    workOn: (node, state) => {
      const updates = situation.read.updates(node, !situation.isDryRun);
      if (!updates.answered) return { findings: [noAnswer(updates.reason)] };
      const { names, findings } = updates.value;
      return { ...wholeNode(names.length > 0 || state.reboot_required), findings };
    },
  });
