import { nodePlacements } from './migration.ts';
import type { NodeView, Rule } from '../model/rule.ts';

export const hasForeignBalancer = ({ node, state }: NodeView): boolean =>
  node.runs_balancer && state.foreign_balancer === true;

/** hlb can neither drain an API server in such a balancer nor change its list. */
export const foreignBalancer: Rule = (view) =>
  hasForeignBalancer(view)
    ? {
        playbook: 'migrate-balancers.yml',
        reason: 'hlb has not taken over its balancer yet. The takeover ends long-lived connections',
      }
    : undefined;

/** The guards read the balancer, while the stand-in may get all new connections and never learns of other API servers. */
export const leftStandIn: Rule = (view) =>
  view.node.runs_balancer && view.state.stand_in === true && !hasForeignBalancer(view)
    ? {
        playbook: 'migrate-balancers.yml',
        reason: 'the replacement of its balancer has not ended, and a stand-in may serve the node',
      }
    : undefined;

const endpointDiffers = ({ cluster, state }: NodeView): boolean =>
  state.endpoint !== '' && state.endpoint !== cluster.endpoint;

/** Reports whether move-endpoint.yml has work on a node. */
export const endpointMoves = (view: NodeView): boolean =>
  view.node.is_node && (endpointDiffers(view) || view.state.moving);

/** Reports whether migrate-balancers.yml has to move the balancer between a static pod and a service. */
export function balancerMoves({ cluster, node, state }: NodeView): boolean {
  const staysOnNodes = nodePlacements.some((one) => one === cluster.lb_placement);
  return node.is_node && state.balancer !== '' && staysOnNodes && state.balancer !== cluster.lb_placement;
}

/** After an interrupted migration, or with a new value in the inventory. */
export const movedBalancer: Rule = (view) => {
  if (!balancerMoves(view)) return undefined;
  const reason = `its balancer runs as ${view.state.balancer}, and the inventory says ${view.cluster.lb_placement} (lb_placement)`;
  return { playbook: 'migrate-balancers.yml', reason };
};

export const movedEndpoint: Rule = (view) => {
  if (!endpointMoves(view)) return undefined;
  const { cluster, state } = view;
  const reason = endpointDiffers(view)
    ? `it reaches the API at ${state.endpoint}, and the inventory says ${cluster.endpoint}`
    : `the move to ${cluster.endpoint} has not ended`;
  return { playbook: 'move-endpoint.yml', reason };
};
