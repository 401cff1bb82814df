import { withoutLogin } from '../kubeadm-config/secrets.ts';
import type { PlannedSetting } from '../model/finding.ts';
import { wantedTaints } from '../model/labels-and-taints.ts';
import type { NodeView } from '../model/rule.ts';

// What `hlb plan` shows of a cluster or a node that does not exist yet.

type View = Pick<NodeView, 'cluster' | 'node' | 'clusterExists'>;

function ofCluster({ cluster }: View): readonly PlannedSetting[] {
  const { network_plugin: plugin, kubeadm_config: config } = cluster;
  const all: readonly Omit<PlannedSetting, 'of'>[] = [
    { name: 'Kubernetes', value: cluster.kubernetes_version },
    { name: 'API endpoint', value: `${cluster.endpoint} (lb_placement: ${cluster.lb_placement})` },
    { name: 'API port', value: String(cluster.api_port), is_fixed: true },
    { name: 'etcd', value: cluster.external_etcd === null ? 'on the control planes' : 'external', is_fixed: true },
    { name: 'network plugin', value: withoutLogin(plugin) },
    { name: 'pod subnet', value: cluster.pod_subnet || 'that of the network plugin', is_fixed: true },
    { name: 'service subnet', value: cluster.service_subnet, is_fixed: true },
    { name: 'DNS domain', value: config.networking?.dnsDomain ?? 'cluster.local', is_fixed: true },
    { name: 'cgroup driver', value: cluster.cgroup_driver, is_fixed: true },
  ];
  return all.map((one) => ({ of: 'cluster', ...one }));
}

function ofNode({ cluster, node, clusterExists }: View): readonly PlannedSetting[] {
  const labels = Object.entries(node.node_labels).map(([key, value]) => `${key}=${value}`);
  const taints = wantedTaints(cluster, node).map(
    ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`,
  );
  const all: readonly Omit<PlannedSetting, 'of'>[] = [
    { name: 'role', value: node.is_control_plane ? 'control plane' : 'worker' },
    ...(clusterExists
      ? [
          { name: 'Kubernetes', value: cluster.kubernetes_version },
          { name: 'API endpoint', value: cluster.endpoint },
        ]
      : []),
    { name: 'labels', value: labels.join(', ') || 'none' },
    { name: 'taints', value: taints.join(', ') || 'none' },
    { name: 'Node', value: `${node.node_name} at ${node.node_address}`, is_fixed: true },
  ];
  return all.map((one) => ({ of: 'node', ...one }));
}

/** Only the control planes report the settings of a new cluster, since they determine them. */
export const plannedSettings = (view: View): PlannedSetting[] => [
  ...(view.clusterExists || !view.node.is_control_plane ? [] : ofCluster(view)),
  ...ofNode(view),
];
