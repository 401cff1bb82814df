import { componentsIn } from '../../model/components.ts';
import { notJoined, pendingRestarts } from '../pending.ts';
import { emptyPlan, type Plan, Visit } from '../plan.ts';
import type { Planner, Situation } from '../planner.ts';
import { planRollout } from '../rollout.ts';

/** Restarts the components that do not run or are older than their certificates, or with `restart_all` every one. */
export const restart: Planner = (situation) => {
  const { controlPlanes, survey, flags } = situation;
  if (survey.is_down) return restartAtOnce(situation);
  return planRollout(situation, {
    nodes: controlPlanes,
    workOn: (_node, state) => {
      if (!state.joined) return { findings: [notJoined] };
      const pending = pendingRestarts(state, flags.has('restart_all'));
      if (!pending.ok) return { findings: [pending.error] };
      const components = pending.value;
      return {
        due: components.length > 0,
        components,
        stops_api: components.includes('kube-apiserver'),
        stops_etcd: components.includes('etcd'),
      };
    },
  });
};

/** The guards would find no API server to protect, and each member of etcd needs the others for its quorum. */
function restartAtOnce({ cluster, controlPlanes, survey }: Situation): Plan {
  const components = componentsIn(cluster);
  return {
    ...emptyPlan,
    visits: controlPlanes
      .filter(({ name }) => survey.joined.includes(name))
      .map(({ name }) => Visit.parse({ host: name, due: true, components })),
    work: { at_once: true },
    report: ['No API server is ready, so all control planes restart at once'],
  };
}
