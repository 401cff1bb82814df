import { clusterVariables } from '../../cluster/api-cluster.ts';
import type { hostQueries } from '../../ha/cluster-view.ts';
import type { Disrupts } from '../../module/define.ts';
import type { GuardDefinition, GuardVerdict, Situation } from '../../module/guard.ts';
import { machineVariables, settledWork, unknownHostProblem } from './machines.ts';
import { clusterQuestions, type Observed, observedCluster } from './observed.ts';
import { refusal } from './refusal.ts';

interface Over<Params> {
  /** Returns the observations for each host. */
  readonly ask: typeof hostQueries;
  /** The disruptions that the guard counts. */
  readonly counts: readonly Disrupts[];
  readonly judge: (params: Params, situation: Situation, observed: Observed) => GuardVerdict;
}

/** Returns the common parts of guards that check the whole cluster as its inventory describes it. */
export function overCluster<Params extends { readonly patience: number }>({
  ask,
  counts,
  judge,
}: Over<Params>): Pick<GuardDefinition<Params>, 'variables' | 'observe' | 'verdict' | 'patience'> {
  return {
    variables: [...new Set([...clusterVariables, ...machineVariables])],
    observe: (_, cluster, snapshot) => clusterQuestions(cluster, snapshot, ask),
    verdict: (p, given) => {
      const settled = settledWork(given);
      const { situation } = settled;
      const observed = observedCluster(situation.cluster, situation.snapshot, situation.assumed);
      if (!observed.ok) return refusal(`Cannot determine the cluster's topology from the inventory: ${observed.error}`);
      const unknownHost = unknownHostProblem(settled, counts);
      if (unknownHost !== undefined) return refusal(unknownHost.message, unknownHost.help);
      return judge(p, situation, observed.value);
    },
    patience: (p) => p.patience,
  };
}
