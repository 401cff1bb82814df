import { hashOf } from '../../../host/content.ts';
import type { Planner } from '../planner.ts';
import { machineFindings, noAnswer, planRollout, wholeNode } from '../rollout.ts';

/** Reboots the nodes whose packages require it, or with `reboot_all` every one. */
export const reboot: Planner = (situation) => {
  const { nodes, survey, read, flags, limit } = situation;
  // With `reboot_all`, each node has this file until its reboot. The next run on the same hosts then continues with those.
  const mark = `/run/hlb-reboot-${hashOf('sha1', limit || 'all')}`;
  const asked = flags.has('reboot_all') ? nodes.filter(({ name }) => survey.hosts[name]?.state) : [];
  const marks = new Map(asked.map((node) => [node, read.exists(node, mark)]));
  const beginsAll = flags.has('reboot_all') && ![...marks.values()].some((one) => one.answered && one.value);
  return planRollout(situation, {
    nodes,
    findings: machineFindings(situation, 'maintenance'),
    workOn: (node, state) => {
      const marked = marks.get(node);
      if (marked?.answered === false) return { findings: [noAnswer(marked.reason)] };
      return { ...wholeNode(beginsAll || state.reboot_required), reboot_mark: beginsAll ? mark : '' };
    },
  });
};
