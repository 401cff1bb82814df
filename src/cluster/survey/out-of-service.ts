import type { z } from 'zod';
import { endpointMoves } from '../balancer/rules.ts';
import { completingPlaybook } from '../membership/unfinished-kubeadm.ts';
import type { AskedHost, Rule, RuleCluster } from '../model/rule.ts';
import type { ClusterState, KubeNode, SurveyedHost } from '../model/snapshot.ts';
import { pendingTaint } from '../workloads/state.ts';

const isTainted = (node: KubeNode | undefined) => node?.taints.some(({ key }) => key === pendingTaint) === true;

/** Finds what an interrupted run has left out of service. */
export const outOfService: Rule = (view) => {
  const { cluster, node, state, kubeNode } = view;
  return [
    ...(kubeNode?.cordoned_by_hlb === true ? ['hlb has left it cordoned'] : []),
    ...(isTainted(kubeNode) ? ['hlb has left it with the taint of a pending drain'] : []),
    ...(cluster.lb_placement === 'kube_vip' && node.is_control_plane && !state.kube_vip && !endpointMoves(view)
      ? ['kube-vip does not run there']
      : []),
  ].map((reason) => ({ playbook: 'return-to-service.yml', reason }));
};

/** https://kubernetes.io/docs/reference/labels-annotations-taints/#topologykubernetesiozone */
const zoneLabel = 'topology.kubernetes.io/zone';

function drainedIn({ node, state }: AskedHost): string[] | null {
  if (!node.runs_balancer || node.skipped) return [];
  return 'unreachable' in state ? null : (state.health?.drained ?? null);
}

export function surveyedHostsOf(cluster: RuleCluster, hosts: readonly AskedHost[], { nodes }: ClusterState) {
  const drainedAnywhere = new Set(hosts.flatMap(drainedIn));
  const summaryOf = (host: AskedHost): z.output<typeof SurveyedHost> => {
    const { node, state } = host;
    const kubeNode = nodes.answered ? nodes.value[node.node_name] : undefined;
    // The inventory comes first, because configure.yml gives the Node its labels only after the rollout.
    const common = { zone: node.node_labels[zoneLabel] ?? kubeNode?.labels[zoneLabel] ?? '', drained: drainedIn(host) };
    if ('unreachable' in state) return { ...common, ...state, out_of_service: true, stopped: [] };
    const { components, unfinished } = state;
    const stopped = components.answered ? components.value.filter(({ manifest }) => manifest === 'stopped') : [];
    const servesApi = (name: string): boolean =>
      state.api_ready &&
      components.answered &&
      !drainedAnywhere.has(name) &&
      !drainedAnywhere.has(null) &&
      (cluster.lb_placement !== 'kube_vip' || state.kube_vip);
    const servesPods = state.kubelet_healthy && kubeNode?.cordoned_by_hlb === false && !isTainted(kubeNode);
    return {
      ...common,
      state,
      unreachable: false,
      ...(unfinished !== '' && {
        msg: `"kubeadm ${unfinished}" has not finished. Run ${completingPlaybook(unfinished, node.is_control_plane)} first`,
      }),
      out_of_service:
        !servesPods || stopped.length > 0 || (node.api_server !== null && !servesApi(node.api_server.name)),
      stopped: stopped.map(({ name }) => name),
    };
  };
  return Object.fromEntries(hosts.map((host) => [host.node.name, summaryOf(host)]));
}
