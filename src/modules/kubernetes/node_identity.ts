import { z } from 'zod';
import { otherNameText } from '../../cluster/rules/node-names.ts';
import { RuleNode } from '../../cluster/rules/rule.ts';
import { completingPlaybook } from '../../cluster/rules/unfinished-kubeadm.ts';
import { sameAddress } from '../../core/address.ts';
import { defineModule, type Seen } from '../../module/define.ts';
import { kubeletKubeconfigQuery, progressQueries, unfinishedOf } from '../../module/kubeadm-progress.ts';
import { bool, choice, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { apiParam, nodeParam } from '../lib/cluster-params.ts';
import { kubesprayQuery, kubesprayRefusal } from '../lib/kubespray.ts';
import { adopting, nodeNameOf, nodeNameQueries } from '../lib/node-name.ts';

const params = z.strictObject({
  source: withDefault(
    choice(['host', 'api']),
    'host',
    '`host` asks its kubelet. `api` is for a host that is gone or was reset: it takes the Node that has its address and is not ready',
  ),
  allow_unfinished: withDefault(bool(), false, 'Accept a host on which `kubeadm init` or `join` has not finished'),
  api: apiParam('With `api`: the result of `cluster_info`'),
  node: nodeParam(
    RuleNode.pick({ name: true, node_name: true, node_address: true, is_control_plane: true, stated: true }),
  ),
});
type Params = z.output<typeof params>;

function nameOf({ source, api, node }: Params, seen: Seen): string {
  if (source === 'host') return seen(kubeletKubeconfigQuery).exists ? nodeNameOf(seen) : node.node_name;
  if (!api.nodes.answered || node.node_name in api.nodes.value || node.stated.includes('node_name'))
    return node.node_name;
  const [found, second] = Object.entries(api.nodes.value).filter(
    ([, { ready, addresses }]) => !ready && addresses.some((one) => sameAddress(one, node.node_address)),
  );
  return found === undefined || second !== undefined ? node.node_name : found[0];
}

/** Later tasks find the name in `hlb_node.node_name`. */
export default defineModule({
  name: 'node_identity',
  summary: 'Finds the Node of a host, also if the inventory does not state its name; changes nothing on the host',
  examples: ['node_identity: {}', 'node_identity:\n  source: api\n  api: "{{ cluster }}"'],
  params,
  returns: z.object({ node_name: z.string().meta({ description: 'Name of the Node' }) }),
  convergence: () => 'reads',
  observe: (p, seen) =>
    p.source === 'host' ? [...progressQueries(seen.maybe), ...nodeNameQueries, kubesprayQuery] : [],
  plan: (p, seen) => {
    const { node } = p;
    const foreign = p.source === 'host' ? kubesprayRefusal(seen) : undefined;
    if (foreign !== undefined) return foreign;
    const unfinished = p.source === 'host' && !p.allow_unfinished ? unfinishedOf(seen.maybe) : '';
    if (unfinished !== '') {
      return refuse(`"kubeadm ${unfinished}" has begun on ${node.name} and has not finished`, {
        help: `Run ${completingPlaybook(unfinished, node.is_control_plane)} first, which completes it`,
      });
    }
    const name = nameOf(p, seen);
    if (name !== node.node_name && node.stated.includes('node_name'))
      return refuse(`${node.name}: ${otherNameText(node.node_name, name)}`);
    return plan([], { effects: adopting(node, name), why: `its Node is ${name}` });
  },
  result: (p, seen) => ({ node_name: nameOf(p, seen) }),
  mayDisrupt: () => ['nothing'],
});
