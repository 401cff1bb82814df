import { z } from 'zod';
import { RotatingHost, type Rotation, rotationOf } from '../rotation.ts';
import { ClusterModel } from '../../settings/model.ts';
import type { Refusal } from '../../membership/create-or-join.ts';
import { flag, text } from '../../survey/state.ts';
import { required } from '../../../module/params.ts';
import { plan, refuse } from '../../../module/plan.ts';
import { apiParam, clusterParam, computed } from '../../../modules/lib/cluster-params.ts';
import { defineStep } from '../../../modules/lib/step.ts';

const params = z.strictObject({
  hosts: required(
    computed(z.array(RotatingHost)),
    'For each host: `node` is its `hlb_node`, `state` the result of `node_info`, and `found` that of `cluster_ca`',
  ),
  api: apiParam('The result of `cluster_info`, with the Nodes'),
  cluster: clusterParam(
    z.object(ClusterModel.pick({ balancer_hosts: true, control_planes: true, workers: true }).shape),
  ),
});

function decide({ hosts, api: { nodes }, cluster }: z.output<typeof params>): Rotation | Refusal {
  if (!nodes.answered) return { message: `The API did not list the Nodes: ${nodes.reason}`, help: 'See "hlb plan"' };
  const ofNodes = new Set([...cluster.workers, ...cluster.control_planes.map(({ name }) => name)]);
  const balancers = cluster.balancer_hosts.filter((name) => !ofNodes.has(name));
  return rotationOf({ hosts, nodes: Object.keys(nodes.value), balancers });
}

/** Sends nothing to the host. */
export default defineStep({
  name: 'ca_rotation',
  summary: "Decides whether a rotation of the cluster's CA begins or continues, and on which hosts",
  params,
  returns: z.object({
    begins: flag('False if an earlier run has begun the rotation'),
    holder: text('The control plane that has the new CA, or makes it'),
    hosts: z.array(z.string()).meta({ description: 'The hosts that still take part' }),
  }),
  plan: (p) => {
    const found = decide(p);
    return 'message' in found
      ? refuse(found.message, { help: found.help })
      : plan([], { why: 'deciding changes nothing' });
  },
  result: (p) => {
    const found = decide(p);
    return 'message' in found ? {} : { ...found };
  },
});
