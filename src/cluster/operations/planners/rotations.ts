import { nextRotation, restartsOfRotation } from '../../encryption/keys.ts';
import { emptyPlan } from '../plan.ts';
import type { Planner } from '../planner.ts';
import { noAnswerFrom, planRollout } from '../rollout.ts';

// The records of a rotation on the hosts decide which of its rounds are left. These planners check the restarts that it needs.

export const rotateCa: Planner = (situation) =>
  planRollout(situation, { nodes: situation.controlPlanes, workOn: () => ({ due: true, stops_api: true }) });

/** configure.yml sees that the API servers must restart only after the file of the keys was written, which would be too late. */
export const rotateEncryptionKey: Planner = (situation) => {
  const { cluster, controlPlanes, read, now } = situation;
  const answers = controlPlanes.map((node) => ({ node, keys: read.keys(node) }));
  const findings = answers.flatMap(({ node, keys }) => (keys.answered ? [] : noAnswerFrom(node, keys)));
  const states = answers.flatMap(({ keys }) => (keys.answered ? keys.value : []));
  // The step `encryption_rotation` refuses a control plane with a problem.
  if (findings.length > 0 || states.some(({ problem }) => problem !== '')) return { ...emptyPlan, findings };
  const isDue = nextRotation(states, now, cluster.rotate_after).next !== 'nothing';
  const { needs_flags, was_plain } = restartsOfRotation(states, isDue);
  if (!needs_flags) return emptyPlan;
  return planRollout(situation, {
    nodes: controlPlanes,
    workOn: () => ({ due: true, stops_api: true, stops_etcd: was_plain }),
  });
};
