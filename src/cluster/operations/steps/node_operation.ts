import { z } from 'zod';
import { pendingRestarts, pendingUpgrade } from '../pending.ts';
import { ok } from '../../../core/result.ts';
import { RuleCluster, RuleNode } from '../../model/rule.ts';
import { flag, text } from '../../model/snapshot.ts';
import { endpointText } from '../../../core/address.ts';
import { ofThisCluster } from '../../model/certificate.ts';
import { http } from '../../../host/ask.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { bool, choice, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { apiParam, clusterParam, nodeParam } from '../../model/params.ts';
import { componentQueries, componentsOf } from '../../survey/host/node-state.ts';
import { versionQueries, versionsOf } from '../../upgrade/host/versions.ts';
import { needsReboot, rebootQuery } from '../../machine/host/reboot-required.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  operation: required(choice(['restart', 'upgrade', 'reboot']), 'The operation to check'),
  all: withDefault(bool(), false, 'For `restart`: all components, whatever their state'),
  api: apiParam('For `upgrade`: the result of `cluster_info`, with the version and this Node'),
  cluster: clusterParam(RuleCluster),
  node: nodeParam(RuleNode),
});
type Params = z.output<typeof params>;

const readyQuery = ({ cluster, node }: Params) =>
  http(`https://${endpointText(node.node_address, cluster.api_port)}/readyz`, { ...ofThisCluster, timeoutMs: 10_000 });

function queriesOf(p: Params) {
  if (p.operation === 'restart') return [...componentQueries(), readyQuery(p)];
  return p.operation === 'upgrade' ? versionQueries : [rebootQuery];
}

function decide(p: Params, seen: Seen) {
  if (p.operation === 'reboot') return ok({ due: needsReboot(seen) });
  if (p.operation === 'upgrade') {
    const pending = pendingUpgrade(p.cluster.kubernetes_version, p.node.node_name, versionsOf(seen), p.api);
    if (!pending.ok) return pending;
    const { versions: _, ...decision } = pending.value;
    return ok(decision);
  }
  const state = { components: componentsOf(seen), api_ready: seen(readyQuery(p)).status === 200 };
  const names = pendingRestarts(state, p.all);
  return names.ok ? ok({ due: names.value.length > 0, components: [...names.value] }) : names;
}

/** For work that depends on earlier steps: a renewal decides what restarts, and the first control plane how kubeadm runs. */
export default defineStep({
  name: 'node_operation',
  summary: 'Reports whether a restart, an upgrade or a reboot is pending on this node now, by the rules of `hlb plan`',
  params,
  returns: z.object({
    due: flag('Whether the operation is pending'),
    components: z.array(z.string()).optional().meta({ description: 'For `restart`: the static pods' }),
    cluster_version: text('For `upgrade`: the version in the configuration of the cluster').optional(),
    kubelet_version: text('For `upgrade`: the version of kubelet that a rollback installs').optional(),
    command: text('For `upgrade`: `apply` or `node`, the command of `kubeadm_upgrade`').optional(),
  }),
  observe: queriesOf,
  plan: (p, seen) => {
    const decision = decide(p, seen);
    if (!decision.ok) return refuse(decision.error.reason);
    return plan([], { why: decision.value.due ? 'the operation is pending' : 'the operation is not pending' });
  },
  result: (p, seen) => {
    const decision = decide(p, seen);
    return decision.ok ? decision.value : {};
  },
});
