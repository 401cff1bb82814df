import { z } from 'zod';
import { Finding, Repair } from '../../cluster/rules/finding.ts';
import { judgeCluster } from '../../cluster/rules/plan.ts';
import { RuleCluster } from '../../cluster/rules/rule.ts';
import { NodeState, Unreachable } from '../../cluster/state.ts';
import { defineModule } from '../../module/define.ts';
import { required } from '../../module/params.ts';
import { plan } from '../../module/plan.ts';
import { answersOfHosts, apiParam, clusterParam, computed } from '../lib/cluster-params.ts';

const params = z.strictObject({
  hosts: required(
    computed(answersOfHosts(z.union([Unreachable, NodeState]))),
    'For each host its `hlb_node` as `node`, and the result of `node_info` with certificates, versions and health as `state`',
  ),
  api: apiParam('The result of `cluster_info`, if an API server is ready'),
  cluster: clusterParam(RuleCluster),
});

/** Sends nothing to the host. Run it once, so that the work grows only in proportion to the number of hosts. */
export default defineModule({
  name: 'cluster_findings',
  summary: 'Applies the rules of `hlb plan` to the states of all hosts, and returns what is broken and what is due',
  examples: ['cluster_findings:\n  hosts: "{{ hosts }}"\n  api: "{{ cluster }}"\nrun_once: true\nregister: found'],
  params,
  returns: z.object({
    findings: z.array(Finding).meta({ description: 'The findings, for the module `due`' }),
    working: z.record(z.string(), z.object({ compare_balancer: z.boolean(), compare_kube_vip: z.boolean() })).meta({
      description:
        'The hosts that have joined and are not broken, by name, with `compare_balancer` and `compare_kube_vip`',
    }),
    ready: z.array(z.string()).meta({ description: 'The control planes whose API server is ready' }),
    repairs: z.record(z.string(), z.array(Repair)).meta({ description: 'What repair-nodes.yml does, by host' }),
  }),
  convergence: () => 'reads',
  observe: () => [],
  plan: () => plan([], { why: 'rules change nothing' }),
  result: (p) => ({ ...judgeCluster(p.cluster, p.hosts, p.api) }),
});
