import { z } from 'zod';
import { type Answer, ClusterState, notAsked, unanswered } from '../../cluster/state.ts';
import { etcdQuery } from '../../ha/etcd-status.ts';
import { attempt } from '../../host/ask.ts';
import type { CommandFact } from '../../host/observation.ts';
import { defineModule } from '../../module/define.ts';
import { adminKubeconfig } from '../../module/kubernetes.ts';
import { choice, filledText, list, optional, withDefault } from '../../module/params.ts';
import { plan } from '../../module/plan.ts';
import { clusterVersionOf, clusterVersionQuery, etcdOf, kubeNodesOf, kubeNodesQuery } from '../lib/cluster-state.ts';

const parts = ['version', 'nodes', 'etcd'] as const;
type Part = (typeof parts)[number];

const params = z.strictObject({
  gather: withDefault(list(choice(parts)), [...parts], 'What to ask for'),
  node_name: optional(filledText(), 'Ask only for this Node; by default for all'),
});
type Params = z.output<typeof params>;

const queryOf = (p: Params, part: Part) =>
  attempt({ version: clusterVersionQuery(adminKubeconfig), nodes: kubeNodesQuery(p.node_name), etcd: etcdQuery }[part]);

/** Does not fail if the API or etcd is silent: the rules that need the answer decide what that means. */
export default defineModule({
  name: 'cluster_info',
  summary: 'Reports the version, the Nodes and the members of etcd of a cluster, as this control plane sees them',
  examples: [
    'cluster_info: {}\ndelegate_to: cp1\nrun_once: true\nregister: cluster',
    'cluster_info:\n  gather: [version, nodes]\n  node_name: worker1\ndelegate_to: cp1',
  ],
  params,
  returns: ClusterState,
  convergence: () => 'reads',
  observe: (p) => p.gather.map((part) => queryOf(p, part)),
  plan: () => plan([], { why: 'asking changes nothing' }),
  result: (p, seen): ClusterState => {
    const read = <T>(part: Part, decode: (fact: CommandFact) => Answer<T>): Answer<T> => {
      if (!p.gather.includes(part)) return notAsked;
      const found = seen(queryOf(p, part));
      return found.answered ? decode(found.fact) : unanswered(found.reason);
    };
    return {
      version: read('version', clusterVersionOf),
      nodes: read('nodes', (fact) => kubeNodesOf(fact, p.node_name)),
      etcd: read('etcd', etcdOf),
    };
  },
  mayDisrupt: () => ['nothing'],
});
