import { z } from 'zod';
import { NodeModel } from '../../cluster/model.ts';
import { RuleCluster, RuleNode } from '../../cluster/rules/rule.ts';
import { NodeService, surveyOf } from '../../cluster/rules/survey.ts';
import { Unreachable } from '../../cluster/state.ts';
import { defineModule } from '../../module/define.ts';
import { required } from '../../module/params.ts';
import { plan } from '../../module/plan.ts';
import { apiParam, clusterParam, computed } from '../lib/cluster-params.ts';

const Answer = z.union([Unreachable, NodeService]);
const Node = RuleNode.extend({ api_server: NodeModel.shape.api_server });

const params = z.strictObject({
  hosts: required(
    computed(z.array(z.object({ node: Node, state: Answer }))),
    'For each node its `hlb_node` as `node`, and the result of `node_service` as `state`',
  ),
  balancers: required(
    computed(z.array(Answer))
      .optional()
      .transform((answers) => answers ?? []),
    'The results of `node_service` on the other hosts that run a balancer',
  ),
  api: apiParam('The result of `cluster_info`, with all Nodes'),
  cluster: clusterParam(RuleCluster.pick({ lb_placement: true })),
});

/** Sends nothing to the host. Run it once, so that the work grows only in proportion to the number of hosts. */
export default defineModule({
  name: 'cluster_survey',
  summary: 'Finds the nodes that an interrupted run may have left out of service, and the zone of each node',
  examples: ['cluster_survey:\n  hosts: "{{ hosts }}"\n  api: "{{ cluster }}"\nrun_once: true\nregister: survey'],
  params,
  returns: z.object({
    out_of_service: z
      .record(z.string(), z.string())
      .meta({ description: 'The hosts that may be out of service, by name, with the reason' }),
    zones: z.record(z.string(), z.string()).meta({
      description:
        'The label topology.kubernetes.io/zone of each host, from `node_labels` or its Node; empty without one',
    }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: () => plan([], { why: 'rules change nothing' }),
  result: (p) => ({ ...surveyOf(p) }),
});
