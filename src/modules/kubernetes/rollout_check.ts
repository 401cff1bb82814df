import { z } from 'zod';
import { drainedHosts, judgeRollout, RolloutCluster, RolloutHost, stoppedHosts } from '../../cluster/rules/rollout.ts';
import { notAsked } from '../../cluster/state.ts';
import type { Seen } from '../../module/define.ts';
import { bool, filledText, list, required, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { apiParam, clusterParam, computed } from '../lib/cluster-params.ts';
import { defineStep } from '../lib/step.ts';
import { abruptServers, requestedOf, requestedQuery, serverPodsQuery } from './rollout_check/api-servers.ts';
import { endpointQueries, waysOfHost } from './rollout_check/endpoint.ts';
import { workloadOf, workloadQueries } from './rollout_check/workload.ts';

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
  api: apiParam('The result of `cluster_info`, with the version and all Nodes'),
  cluster: clusterParam(RolloutCluster),
});
type Params = z.output<typeof params>;

const drains = (p: Params): boolean => drainedHosts(p).length > 0;
const stops = (p: Params): boolean => stoppedHosts(p).length > 0;
const asksEndpoint = (p: Params): boolean =>
  stops(p) && p.cluster.lb_placement === 'none' && p.cluster.api_servers.length > 1;
const askedServers = (p: Params) => (p.steps.length > 0 && stops(p) ? p.cluster.api_servers : []);

const judge = (p: Params, seen: Seen) =>
  judgeRollout({
    ...p,
    hasBegun: p.begun,
    workload: drains(p) ? workloadOf(seen) : notAsked,
    requested: new Map(askedServers(p).map((server) => [server.name, requestedOf(server, seen)])),
    abrupt: stops(p) ? abruptServers(seen) : [],
    ways: asksEndpoint(p) ? waysOfHost(p.cluster, seen) : [],
  });

/** Run it once, on a control plane. It takes one round trip whatever the size of the cluster, and none if no work is due. */
export default defineStep({
  name: 'rollout_check',
  summary:
    'Fails with everything that would stop a rollout, on all nodes, or reports what clients can notice; changes nothing',
  params,
  returns: z.object({
    report: z
      .array(z.string())
      .meta({ description: 'What the rollout will do, lose and let clients notice, in lines' }),
  }),
  convergence: () => 'reads',
  observe: (p, seen) => [
    ...(asksEndpoint(p) ? endpointQueries(p.cluster, seen) : []),
    ...(drains(p) ? workloadQueries : []),
    ...askedServers(p).map(requestedQuery),
    ...(stops(p) ? [serverPodsQuery] : []),
  ],
  plan: (p, seen) => {
    const { summary, obstacles, notices } = judge(p, seen);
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
  result: (p, seen) => {
    const { summary, notices } = judge(p, seen);
    return { report: [...summary, ...notices] };
  },
  mayDisrupt: () => ['nothing'],
});
