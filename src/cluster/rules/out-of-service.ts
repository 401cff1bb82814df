import { endpointMoves } from './moved-balancer.ts';
import type { Rule } from './rule.ts';

/** Finds what an interrupted run has left out of service. due.yml asks the balancers for drained API servers itself. */
export const outOfService: Rule = (view) => {
  const { cluster, node, state, kubeNode } = view;
  return [
    ...(kubeNode?.cordoned_by_hlb === true ? ['hlb has left it cordoned'] : []),
    ...(cluster.lb_placement === 'kube_vip' && node.is_control_plane && !state.kube_vip && !endpointMoves(view)
      ? ['kube-vip does not run there']
      : []),
  ].map((reason) => ({ playbook: 'return-to-service.yml', reason }));
};
