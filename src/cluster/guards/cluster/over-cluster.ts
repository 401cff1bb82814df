import { clusterOf, clusterVariables } from '../../balancer/api-cluster.ts';
import { clusterGroups } from '../../model/settings/topology.ts';
import { perObject } from '../../../core/memo.ts';
import type { hostQueries } from '../availability/cluster-view.ts';
import type { Disrupts } from '../../../modules/contract/define.ts';
import type { Cluster, GuardDefinition, GuardVerdict, Situation } from '../../../modules/contract/guard.ts';
import { machineVariables, settledWork, unknownHostRefusal } from './machines.ts';
import { clusterQuestions, type Observed, observedCluster } from './observed.ts';
import { refusal } from './refusal.ts';

interface Over<Params> {
  /** Returns the observations for each host. */
  readonly ask: typeof hostQueries;
  /** The disruptions that the guard counts. */
  readonly counts: readonly Disrupts[];
  /** Whether a verdict on this work needs the answers of all workers. */
  readonly needsAll: (params: Params, situation: Omit<Situation, 'moment'>, observed: Observed) => boolean;
  readonly judge: (params: Params, situation: Situation, observed: Observed) => GuardVerdict;
}

/** Returns the hosts that serve other nodes: control planes, other hosts of API servers, and external balancers. */
const servingHosts = perObject(({ hosts }: Cluster): readonly string[] => {
  const described = clusterOf(hosts);
  const servers = new Set(described.ok ? described.value.apiServers.map(({ name }) => name) : []);
  const serving: readonly string[] = [clusterGroups.controlPlane, clusterGroups.balancers];
  return hosts
    .filter(({ name, groups }) => servers.has(name) || groups.some((group) => serving.includes(group)))
    .map(({ name }) => name);
});

/** Returns the common parts of guards that check the cluster as its inventory describes it. */
export function overCluster<Params extends { readonly patience: number }>({
  ask,
  counts,
  needsAll,
  judge,
}: Over<Params>): Pick<GuardDefinition<Params>, 'variables' | 'concerns' | 'observe' | 'verdict' | 'patience'> {
  return {
    variables: [...new Set([...clusterVariables, ...machineVariables])],
    concerns: (p, given) => {
      const { situation } = settledWork({ ...given, moment: 'batch' });
      const observed = observedCluster(situation.cluster, situation.snapshot);
      if (!observed.ok || needsAll(p, situation, observed.value)) return 'all';
      return [...servingHosts(situation.cluster), ...situation.disruptions.keys()];
    },
    observe: (_, cluster, snapshot) => clusterQuestions(cluster, snapshot, ask),
    verdict: (p, given) => {
      const settled = settledWork(given);
      const { situation } = settled;
      const observed = observedCluster(situation.cluster, situation.snapshot, situation.assumed);
      if (!observed.ok) return refusal(`Cannot determine the cluster's topology from the inventory: ${observed.error}`);
      const unknownHost = unknownHostRefusal(settled, counts);
      if (unknownHost !== undefined) return unknownHost;
      return judge(p, situation, observed.value);
    },
    patience: (p) => p.patience,
  };
}
