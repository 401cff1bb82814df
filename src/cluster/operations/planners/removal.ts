import { obstacle, onCluster, onHost } from '../../model/finding.ts';
import { allows } from '../../model/finding-codes.ts';
import { emptyPlan } from '../plan.ts';
import type { Planner } from '../planner.ts';
import { planDrains } from '../rollout.ts';

/** Drains the nodes that leave the cluster, except those whose machine is lost. */
export const removal: Planner = (situation) => {
  const { named, contact, survey } = situation;
  if (!survey.has_api || named.some(({ name }) => name === contact.name)) {
    const advice = 'See "hlb plan". To delete the cluster, run "hlb reset"';
    return {
      ...emptyPlan,
      findings: onCluster([obstacle('api/unavailable', 'No control plane with a ready API server would stay', advice)]),
    };
  }
  const present = named.filter((node) => !allows(node, 'host/lost'));
  const silent = present
    .filter(({ name, skipped }) => !skipped && survey.hosts[name]?.unreachable && survey.hosts[name].logged_in !== true)
    .flatMap(({ name }) =>
      onHost(name, [
        obstacle(
          'host/lost',
          'it cannot be reached',
          `Bring it back. If its machine will never come back, add "--allow host/lost=${name}"`,
        ),
      ]),
    );
  const plan = planDrains(situation, present, 'removed');
  return { ...plan, findings: [...silent, ...plan.findings] };
};
