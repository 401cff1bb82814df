import { advised } from '../advised.ts';
import { repairing } from './finding.ts';
import { hasForeignBalancer } from './foreign-balancer.ts';
import { balancerMoves, endpointMoves } from './moved-balancer.ts';
import type { NodeView, Rule } from './rule.ts';

/** What keeps any host from working, in the order in which one causes the next. */

export const fullDisk: Rule = ({ state: { health } }) => {
  if (!health?.full_disk) return undefined;
  const { path, free_mb: free } = health.full_disk;
  return {
    kind: 'broken',
    reason: `its disk is full: ${path} has ${free} MB free. Make room there, see "${advised`du -xhd1 ${path} | sort -h`}"`,
  };
};

export const containerdDown: Rule = ({ node, state: { health } }) =>
  node.is_node && health?.containerd_stopped === true
    ? repairing('containerd', 'its containerd does not run. "journalctl -u containerd" shows why it stopped')
    : undefined;

/** kubelet renews its certificate with the old one, so it cannot after the end of that. */
export const expiredKubelet: Rule = ({ node, state: { health } }) =>
  node.is_node && health?.kubelet_expired
    ? repairing('kubelet_certificate', `the certificate of its kubelet has expired on ${health.kubelet_expired}`)
    : undefined;

export const kubeletDown: Rule = ({ node, state }) =>
  node.is_node && !state.kubelet_healthy
    ? repairing('kubelet', 'its kubelet does not run. "journalctl -u kubelet" shows why it stopped')
    : undefined;

export const deadBalancer: Rule = (view) => {
  const { node, state, isEndpointUsed } = view;
  if (!node.runs_balancer || state.health?.balancer_stopped !== true) return undefined;
  // migrate-balancers.yml finishes the replacement that has left a stand-in.
  if (state.stand_in === true) return undefined;
  // A balancer that has to move is not where the inventory says.
  if (!isEndpointUsed || endpointMoves(view) || balancerMoves(view) || hasForeignBalancer(view)) return undefined;
  return repairing('balancer', 'its balancer does not run');
};

/** due.yml compares a node's own balancer with the inventory, and finds the API servers that are drained there. */
export const silentEndpoint: Rule = ({ cluster, node, state }) => {
  if (node.runs_balancer || state.health?.endpoint_silent !== true) return undefined;
  const reason = `it reaches no API server at ${cluster.endpoint}, although one is ready`;
  if (cluster.lb_placement === 'none') return { kind: 'broken', reason: `${reason}. Repair what serves that address` };
  return { kind: 'broken', playbook: 'return-to-service.yml', reason };
};

/** A kube-vip that was killed leaves its address behind, and the nodes reach whichever host answers ARP last. */
export function contestedAddress(views: readonly NodeView[]): Rule {
  const holders = views.filter(({ state }) => state.health?.holds_vip === true).map(({ node }) => node.name);
  return ({ node }) =>
    holders.length > 1 && holders.includes(node.name)
      ? {
          kind: 'broken',
          reason: `the address of kube-vip is on ${holders.join(', ')}. Remove it with "ip address delete" from each host that does not hold this lease`,
          command: 'kubectl --namespace=kube-system get lease plndr-cp-lock',
        }
      : undefined;
}
