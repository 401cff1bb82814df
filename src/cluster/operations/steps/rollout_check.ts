import { z } from 'zod';
import type { Context, Seen } from '../../../modules/contract/define.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import { bool, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { allowancesOf } from '../../model/allowances.ts';
import { refusalText } from '../../model/finding-text.ts';
import { apiParam, clusterParam, computed } from '../../model/params.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { defineStep } from '../../model/step.ts';
import { Announced } from '../../workloads/state.ts';
import { judgeDisruption, questionsFor } from '../disruption.ts';
import { disruptionReading } from '../host/disruption.ts';
import { withAcceptedRisks } from '../plan.ts';

const params = z.strictObject({
  nodes: required(computed(z.array(NodeModel)), 'The `hlb_node` of each host of the rollout'),
  evicts: withDefault(bool(), false, 'Whether the rollout drains them'),
  stops_etcd: withDefault(bool(), false, 'Whether it stops their members of etcd'),
  begun: withDefault(
    bool(),
    false,
    'Whether hlb has just drained nodes. A budget whose pods are not all ready is no obstacle then',
  ),
  api: apiParam('The result of `cluster_info`, with all Nodes'),
  cluster: clusterParam(ClusterModel),
});
type Params = z.output<typeof params>;

const rolloutOf = ({ nodes, evicts, stops_etcd }: Params) => ({
  hosts: nodes.map((node) => ({ node, evicts, stops_etcd, stops_api: false })),
  steps: [],
});
const readingOf = (p: Params) => disruptionReading(p.cluster, questionsFor(rolloutOf(p)));

function judge(p: Params, seen: Seen, inputs: Inputs, context: Context) {
  const facts = readingOf(p).read(seen, inputs, context);
  const judged = judgeDisruption({ ...p, ...rolloutOf(p), ...facts, hasBegun: p.begun, afterwards: 'returns' });
  return withAcceptedRisks({ ...judged, findings: judged.obstacles }, allowancesOf(p.cluster, p.nodes));
}

/** For operations without a planner, whose tasks choose the hosts. Run it once, on a control plane. */
export default defineStep({
  name: 'rollout_check',
  summary: 'Fails with everything that would stop a rollout, or reports what clients can notice; changes nothing',
  params,
  returns: z.object({
    report: z
      .array(z.string())
      .meta({ description: 'What the rollout will do, lose and let clients notice, in lines' }),
    impact: z.array(z.string()).meta({ description: 'The lines about workloads' }),
    announced: Announced.optional().meta({ description: 'The same for the module `workloads`' }),
  }),
  observe: (p, ...known) => readingOf(p).observe(...known),
  plan: (p, ...known) => {
    const { findings, impact } = judge(p, ...known);
    const refusal = refusalText(findings);
    if (refusal !== undefined) return refuse([refusal, ...impact].join('\n'));
    return plan([], { why: 'nothing forbids the rollout' });
  },
  result: (p, seen, _plan, _done, inputs, context) => {
    const { report, impact, announced } = judge(p, seen, inputs, context);
    return { report, impact, ...(announced && { announced }) };
  },
});
