import { z } from 'zod';
import { RotatingHost, Rotation, rotationOf } from '../rotation.ts';
import { ClusterModel } from '../../model/settings/model.ts';
import type { Refusal } from '../../membership/create-or-join.ts';
import { required } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { apiParam, clusterParam, computed } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  hosts: required(
    computed(z.array(RotatingHost)),
    'For each host: `node` is its `hlb_node`, `state` the result of `node_info`, and `found` that of `cluster_ca`',
  ),
  api: apiParam('The result of `cluster_info`, with the Nodes'),
  cluster: clusterParam(ClusterModel.pick({ balancer_hosts: true, control_planes: true, workers: true })),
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
  returns: Rotation,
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
