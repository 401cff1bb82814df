import { z } from 'zod';
import { judgeMembership } from '../../cluster/rules/membership.ts';
import { RuleCluster } from '../../cluster/rules/rule.ts';
import { NodeState, Unreachable } from '../../cluster/state.ts';
import { defineModule } from '../../module/define.ts';
import { required } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { answersOfHosts, clusterParam, computed } from '../lib/cluster-params.ts';

const state = z.union([Unreachable, NodeState]);

const params = z.strictObject({
  hosts: required(
    computed(answersOfHosts(state)),
    'For each host of the play its `hlb_node` as `node`, and the result of `node_info` as `state`',
  ),
  others: required(computed(answersOfHosts(state)), 'The same for the control planes that the play leaves out'),
  cluster: clusterParam(RuleCluster),
});

const decide = (p: z.output<typeof params>) => judgeMembership(p.cluster, p.hosts, p.others);

/** Prevents the creation of a second cluster next to a running one. Sends nothing to the host. */
export default defineModule({
  name: 'cluster_membership',
  summary: 'Decides whether a cluster is created or joined, and which control plane the other hosts join through',
  examples: ['cluster_membership:\n  hosts: "{{ hosts }}"\n  others: []\nrun_once: true\nregister: membership'],
  params,
  returns: z.object({
    exists: z.boolean().meta({ description: 'Whether there is a cluster to join' }),
    contact: z.string().meta({
      description: 'The first control plane whose API server is ready; without a cluster, the one that creates it',
    }),
    ready: z.array(z.string()).meta({ description: 'Every control plane whose API server is ready' }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: (p) => {
    const found = decide(p);
    return found.kind === 'refused'
      ? refuse(found.message, { help: found.help })
      : plan([], { why: found.kind === 'new' ? 'no host belongs to a cluster' : 'the cluster lives' });
  },
  result: (p) => {
    const found = decide(p);
    if (found.kind === 'refused') return { exists: false, contact: '', ready: [] };
    return {
      exists: found.kind === 'existing',
      contact: found.contact,
      ready: found.kind === 'existing' ? [...found.ready] : [],
    };
  },
});
