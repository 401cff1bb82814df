import type { NodeView, Rule } from './rule.ts';

const endpointDiffers = ({ cluster, node, state }: NodeView): boolean =>
  node.is_node && state.endpoint !== '' && state.endpoint !== cluster.endpoint;

/** Reports whether migrate-balancers.yml has to move the balancer, to another port or between a static pod and a service. */
export function balancerMoves(view: NodeView): boolean {
  const { cluster, node, state } = view;
  if (!node.is_node || state.balancer === '' || !['static_pod', 'service'].includes(cluster.lb_placement)) return false;
  return endpointDiffers(view) || state.balancer !== cluster.lb_placement;
}

/** After an interrupted migration, or with a new value in the inventory. */
export const movedBalancer: Rule = (view) => {
  if (!balancerMoves(view)) return undefined;
  const { cluster, state } = view;
  const reason = endpointDiffers(view)
    ? `its balancer runs at ${state.endpoint}, and the inventory says ${cluster.endpoint} (lb_port)`
    : `its balancer runs as ${state.balancer}, and the inventory says ${cluster.lb_placement} (lb_placement)`;
  return { playbook: 'migrate-balancers.yml', reason };
};

/** No playbook makes this move, and the playbooks would look for the balancers where there are none. */
export const otherEndpoint: Rule = (view) => {
  if (!endpointDiffers(view) || balancerMoves(view)) return undefined;
  return {
    kind: 'broken',
    reason: `it reaches the cluster at ${view.state.endpoint}, and the inventory says ${view.cluster.endpoint}. Set "lb_placement" and the addresses to what runs, as another address needs a new cluster`,
  };
};
