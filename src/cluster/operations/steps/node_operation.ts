import { z } from 'zod';
import { decideOperation, Decision, operations } from '../pending.ts';
import { RuleCluster, RuleNode } from '../../model/rule.ts';
import { notAsked } from '../../model/snapshot.ts';
import { endpointText } from '../../../core/address.ts';
import { ofThisCluster } from '../../model/certificate.ts';
import { http } from '../../../host/ask.ts';
import type { Context, Seen } from '../../../modules/contract/define.ts';
import { bool, choice, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { apiParam, clusterParam, nodeParam } from '../../model/params.ts';
import { certificatesOf, componentQueries, componentsOf } from '../../survey/host/node-state.ts';
import { versionQueries, versionsOf } from '../../upgrade/host/versions.ts';
import { needsReboot, rebootQuery } from '../../machine/host/reboot-required.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  operation: required(choice(operations), 'The operation to check'),
  all: withDefault(bool(), false, 'Restart all components, or reboot, whatever the state of the node'),
  api: apiParam('For `upgrade`: the result of `cluster_info`, with the version and this Node'),
  cluster: clusterParam(RuleCluster),
  node: nodeParam(RuleNode),
});
type Params = z.output<typeof params>;

const restarts = ({ operation }: Params): boolean => operation === 'restart' || operation === 'renew_certificates';

const readyQuery = ({ cluster, node }: Params) =>
  http(`https://${endpointText(node.node_address, cluster.api_port)}/readyz`, { ...ofThisCluster, timeoutMs: 10_000 });

function queriesOf(p: Params) {
  if (restarts(p)) return [...componentQueries(), readyQuery(p)];
  return p.operation === 'upgrade' ? versionQueries : [rebootQuery];
}

function decide(p: Params, seen: Seen, { now }: Context) {
  const state = {
    api_ready: restarts(p) && seen(readyQuery(p)).status === 200,
    certificates: restarts(p) ? certificatesOf(seen, now) : notAsked,
    components: restarts(p) ? componentsOf(seen) : notAsked,
    versions: p.operation === 'upgrade' ? versionsOf(seen) : notAsked,
    reboot_required: p.operation === 'reboot' && needsReboot(seen),
  };
  return decideOperation(p.operation, { ...p, state });
}

export default defineStep({
  name: 'node_operation',
  summary:
    'Reports whether a renewal, a restart, an upgrade or a reboot is due on this node, by the rules of `hlb plan`',
  params,
  returns: Decision,
  observe: queriesOf,
  plan: (p, seen, _inputs, context) => {
    const decision = decide(p, seen, context);
    if (!decision.ok) return refuse(decision.error);
    return plan([], { why: decision.value.due ? 'the operation is pending' : 'the operation is not pending' });
  },
  result: (p, seen, _plan, _done, _inputs, context) => {
    const decision = decide(p, seen, context);
    return decision.ok ? decision.value : {};
  },
});
