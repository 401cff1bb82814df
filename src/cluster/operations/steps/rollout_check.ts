import { z } from 'zod';
import { drainedHosts, judgeRollout, RolloutHost, stoppedHosts } from '../rollout.ts';
import { notAsked } from '../../model/snapshot.ts';
import { afterDrain } from '../../workloads/impact.ts';
import { Announced } from '../../workloads/state.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { bool, choice, filledText, list, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { apiParam, clusterParam, computed } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { type Ask, queriesOf, readCluster, readWith } from '../../workloads/host/workloads.ts';
import { abruptServers, requestedOf, requestedQuery, serverPodsQuery } from './rollout_check/api-servers.ts';
import { endpointQueries, waysOfHost } from './rollout_check/endpoint.ts';
import { ClusterModel } from '../../model/settings/model.ts';

const params = z.strictObject({
  hosts: required(
    computed(z.array(RolloutHost)),
    'For each host its `hlb_node` as `node`; whether the rollout `drains` it, `stops_api` and `stops_etcd`; and the `results` of checks with `failed_when: false`',
  ),
  obstacles: withDefault(list(filledText()), [], 'What other tasks have found for the whole cluster'),
  steps: withDefault(list(filledText()), [], 'For an upgrade: the `steps` of `upgrade_steps`'),
  begun: withDefault(
    bool(),
    false,
    'Whether hlb has just drained nodes. A budget whose pods are not all ready is no obstacle then',
  ),
  afterwards: withDefault(choice(afterDrain), 'returns', 'What becomes of the drained nodes'),
  api: apiParam('The result of `cluster_info`, with the version and all Nodes'),
  cluster: clusterParam(ClusterModel),
});
type Params = z.output<typeof params>;

const drains = (p: Params): boolean => drainedHosts(p).length > 0;
const stops = (p: Params): boolean => stoppedHosts(p).length > 0;
const asksEndpoint = (p: Params): boolean =>
  stops(p) && p.cluster.lb_placement === 'none' && p.cluster.api_servers.length > 1;
const askedServers = (p: Params) => (p.steps.length > 0 && stops(p) ? p.cluster.api_servers : []);

const reader =
  ({ cluster, afterwards }: Params, now: number) =>
  (ask: Ask) => ({ ...readCluster(ask, cluster.maintenance_conditions, now), afterwards, now });

const judge = (p: Params, seen: Seen, now: number) =>
  judgeRollout({
    ...p,
    hasBegun: p.begun,
    workload: drains(p) ? readWith(seen, reader(p, now)) : notAsked,
    requested: new Map(askedServers(p).map((server) => [server.name, requestedOf(server, seen)])),
    abrupt: stops(p) ? abruptServers(seen) : [],
    ways: asksEndpoint(p) ? waysOfHost(p.cluster, seen) : [],
  });

/** Run it once, on a control plane. It takes at most two round trips whatever the size of the cluster, and none if no work is due. */
export default defineStep({
  name: 'rollout_check',
  summary:
    'Fails with everything that would stop a rollout, on all nodes, or reports what clients can notice; changes nothing',
  params,
  returns: z.object({
    report: z
      .array(z.string())
      .meta({ description: 'What the rollout will do, lose and let clients notice, in lines' }),
    abrupt: z.array(z.string()).optional().meta({ description: 'Nodes whose API server has no graceful shutdown' }),
    impact: z.array(z.string()).optional().meta({ description: 'The lines about workloads' }),
    announced: Announced.optional().meta({ description: 'The same for the module `workloads`' }),
  }),
  observe: (p, seen, _inputs, { now }) => [
    ...(asksEndpoint(p) ? endpointQueries(p.cluster, seen) : []),
    ...(drains(p) ? queriesOf(seen, reader(p, now)) : []),
    ...askedServers(p).map(requestedQuery),
    ...(stops(p) ? [serverPodsQuery] : []),
  ],
  plan: (p, seen, _inputs, { now }) => {
    const { summary, obstacles, notices } = judge(p, seen, now);
    const all = [...p.obstacles, ...obstacles];
    if (all.length === 0) return plan([], { why: 'nothing forbids the rollout' });
    const lines = [
      `The playbook cannot begin, because of ${all.length === 1 ? 'this obstacle' : `these ${all.length} obstacles`}:`,
      ...all.map((text, index) => `${index + 1}. ${text.replaceAll('\n', '\n ')}`),
      ...(p.steps.length > 1 ? summary.slice(0, 1) : []),
      ...notices,
    ];
    return refuse(lines.join('\n'));
  },
  result: (p, seen, _plan, _done, _inputs, { now }) => {
    const { summary, notices, drains: found } = judge(p, seen, now);
    return { report: [...summary, ...notices], ...found, ...(stops(p) && { abrupt: [...abruptServers(seen)] }) };
  },
});
