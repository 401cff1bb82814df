import { z } from 'zod';
import { type ClusterState, flag, type Unreachable } from '../state.ts';
import type { RuleCluster, RuleNode } from './rule.ts';

/** https://kubernetes.io/docs/reference/labels-annotations-taints/#topologykubernetesiozone */
const zoneLabel = 'topology.kubernetes.io/zone';

/** What an interrupted run may have left on a host. */
export const NodeService = z.object({
  kubelet_healthy: flag('Whether kubelet answers 200 to /healthz'),
  api_ready: flag('Whether the host runs an API server that answers 200 to /readyz'),
  stopped: z.array(z.string()).meta({ description: 'The components of the control plane that hlb has stopped' }),
  kube_vip: flag('Whether the host is a control plane with the manifest of kube-vip'),
  drained: z
    .array(z.string())
    .nullable()
    .meta({ description: "The API servers that are out of use in the host's balancer; null if it does not answer" }),
});
export type NodeService = z.output<typeof NodeService>;

export interface SurveyView {
  readonly cluster: Pick<RuleCluster, 'lb_placement'>;
  readonly hosts: readonly {
    readonly node: RuleNode & { readonly api_server: { readonly name: string } | null };
    readonly state: NodeService | Unreachable;
  }[];
  /** The answers of the balancers that are not among `hosts`. */
  readonly balancers: readonly (NodeService | Unreachable)[];
  readonly api: ClusterState;
}

export interface Survey {
  /** Why a node may be out of service, by host. */
  readonly out_of_service: Readonly<Record<string, string>>;
  /** By host; empty without a zone. */
  readonly zones: Readonly<Record<string, string>>;
}

/** Finds the nodes that maintenance must visit although no operation is due there. A missing answer counts as a reason. */
export function surveyOf({ cluster, hosts, balancers, api }: SurveyView): Survey {
  const ofBalancers = [...hosts.filter(({ node }) => node.runs_balancer).map(({ state }) => state), ...balancers];
  const lists = ofBalancers.map((state) => ('unreachable' in state ? null : state.drained));
  const drained = new Set(lists.flatMap((list) => list ?? []));
  const isUncertain = lists.includes(null);
  const kubeNodes = api.nodes.answered ? api.nodes.value : {};
  const reasonOf = ({ node, state }: SurveyView['hosts'][number]): string | undefined => {
    if ('unreachable' in state) return 'it does not answer';
    if (!state.kubelet_healthy) return 'its kubelet is not healthy';
    if (state.stopped.length > 0) return `hlb has left ${state.stopped.join(', ')} stopped`;
    if (node.api_server !== null) {
      if (!state.api_ready) return 'its API server is not ready';
      if (drained.has(node.api_server.name)) return 'its API server is drained in a balancer';
      if (isUncertain) return 'a balancer does not say whether its API server is drained';
      if (cluster.lb_placement === 'kube_vip' && !state.kube_vip) return 'kube-vip does not run there';
    }
    const kubeNode = kubeNodes[node.node_name];
    if (kubeNode === undefined) return api.nodes.answered ? 'the cluster does not have its Node' : api.nodes.reason;
    return kubeNode.cordoned_by_hlb ? 'hlb has left it cordoned' : undefined;
  };
  // The inventory comes first, because configure.yml gives the Node its labels only after the rollout.
  const zoneOf = ({ node_labels: labels, node_name: name }: RuleNode): string =>
    labels[zoneLabel] ?? kubeNodes[name]?.labels[zoneLabel] ?? '';
  return {
    out_of_service: Object.fromEntries(
      hosts.flatMap((host) => {
        const reason = reasonOf(host);
        return reason === undefined ? [] : [[host.node.name, reason]];
      }),
    ),
    zones: Object.fromEntries(hosts.map(({ node }) => [node.name, zoneOf(node)])),
  };
}
