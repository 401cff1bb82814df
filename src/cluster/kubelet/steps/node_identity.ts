import { z } from 'zod';
import { otherNameText } from '../../membership/node-names.ts';
import { RuleNode } from '../../model/rule.ts';
import { completingPlaybook } from '../../membership/unfinished-kubeadm.ts';
import { sameAddress } from '../../../core/address.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletKubeconfigQuery, progressQueries, unfinishedOf } from '../../../modules/contract/kubeadm-progress.ts';
import { bool, choice, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { apiParam, nodeParam } from '../../model/params.ts';
import { kubesprayReason, kubesprayTrace } from '../../membership/kubespray.ts';
import { nodeNameOf, nodeNameQueries } from '../host/node-name.ts';
import { defineStep } from '../../model/step.ts';
import { file } from '../../../host/ask.ts';

const params = z.strictObject({
  source: withDefault(
    choice(['host', 'api']),
    'host',
    '`host` asks its kubelet. `api` is for a host that is gone or was reset: a Node of a different name must not have its address',
  ),
  allow_unfinished: withDefault(bool(), false, 'Accept a host on which `kubeadm init` or `join` has not finished'),
  api: apiParam('With `api`: the result of `cluster_info`'),
  node: nodeParam(
    RuleNode.pick({ name: true, node_name: true, node_address: true, is_control_plane: true, stated: true }),
  ),
});
type Params = z.output<typeof params>;

function claimedName({ source, api, node }: Params, seen: Seen): string {
  if (source === 'host') return seen(kubeletKubeconfigQuery).exists ? nodeNameOf(seen) : node.node_name;
  if (!api.nodes.answered || node.node_name in api.nodes.value || node.stated.includes('node_name'))
    return node.node_name;
  const [found, second] = Object.entries(api.nodes.value).filter(
    ([, { ready, addresses }]) => !ready && addresses.some((one) => sameAddress(one, node.node_address)),
  );
  return found === undefined || second !== undefined ? node.node_name : found[0];
}

/** The name comes from the inventory. What a host or its Node says can only cause a refusal. */
export default defineStep({
  name: 'node_identity',
  summary: 'Checks that a host has the Node that the inventory names; changes nothing',
  params,
  observe: (p, seen) =>
    p.source === 'host' ? [...progressQueries(seen.maybe), ...nodeNameQueries, file(kubesprayTrace)] : [],
  plan: (p, seen) => {
    const { node } = p;
    if (p.source === 'host' && seen(file(kubesprayTrace)).exists)
      return refuse(kubesprayReason, { help: `If Kubespray no longer manages this host, remove ${kubesprayTrace}` });
    const unfinished = p.source === 'host' && !p.allow_unfinished ? unfinishedOf(seen.maybe) : '';
    if (unfinished !== '') {
      return refuse(`"kubeadm ${unfinished}" has begun on ${node.name} and has not finished`, {
        help: `Run ${completingPlaybook(unfinished, node.is_control_plane)} first, which completes it`,
      });
    }
    const name = claimedName(p, seen);
    if (name === node.node_name) return plan([], { why: `its Node is ${name}` });
    if (p.source === 'host') return refuse(`${node.name}: ${otherNameText(node.node_name, name)}`);
    return refuse(
      `The cluster has no Node "${node.node_name}", and the Node "${name}" reports the address of ${node.name}`,
      {
        help: `Set "node_name" of ${node.name} in the inventory: to "${name}" if that is its Node, or else to "${node.node_name}"`,
      },
    );
  },
});
