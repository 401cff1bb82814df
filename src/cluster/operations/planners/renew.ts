import { certificatesToRenew } from '../../certificates/rules.ts';
import { notJoined, pendingRestarts } from '../pending.ts';
import { emptyPlan } from '../plan.ts';
import type { Planner } from '../planner.ts';
import { noAnswer, planRollout } from '../rollout.ts';

/** Renews the certificates that expire soon. A control plane is also due if only the restart after a renewal is missing. */
export const renew: Planner = (situation) => {
  const { cluster, controlPlanes, survey, flags, follows } = situation;
  const hasExpired = controlPlanes.some(({ name }) => {
    const certificates = survey.hosts[name]?.state?.certificates;
    return certificates?.answered && certificates.value.leaves.some(({ days, renewable }) => renewable && days <= 0);
  });
  if (hasExpired && follows === 'nothing')
    return {
      ...emptyPlan,
      awaitsRepair: true,
      report: ['Expired certificates are renewed first, and the restarts are planned after that'],
    };
  return planRollout(situation, {
    nodes: controlPlanes,
    workOn: (_node, state) => {
      if (!state.joined) return { findings: [notJoined] };
      if (!state.certificates.answered) return { findings: [noAnswer(state.certificates.reason)] };
      const restarts = pendingRestarts(state, flags.has('restart_all'));
      if (!restarts.ok) return { findings: [restarts.error] };
      const due = restarts.value.length > 0 || certificatesToRenew(cluster, state.certificates.value).length > 0;
      // Only the renewal shows which components restart.
      return { due, stops_api: due, stops_etcd: due };
    },
  });
};
