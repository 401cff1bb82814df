import type { NodeView, Rule } from './rule.ts';

export const hasForeignBalancer = ({ node, state }: NodeView): boolean =>
  node.runs_balancer && state.foreign_balancer === true;

/** hlb can neither drain an API server in such a balancer nor change its list. */
export const foreignBalancer: Rule = (view) =>
  hasForeignBalancer(view)
    ? {
        playbook: 'migrate-balancers.yml',
        reason: 'hlb has not taken over its balancer yet. The port stays open meanwhile',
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
