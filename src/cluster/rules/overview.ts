import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { NodeState } from '../model/snapshot.ts';
import type { Judged } from './judge.ts';
import { workOf } from './work.ts';

export type Overview = ReturnType<typeof overviewOf>;

/** During an upgrade, the API server has another version than kubelet and than kubeadm's configuration. */
function apiServerOf(state: NodeState | undefined) {
  const { pods, emulated = null } = state?.versions.answered ? state.versions.value : {};
  const version = pods?.['kube-apiserver'];
  return version === undefined ? null : { version, emulated };
}

/** What `hlb status` shows of the survey. It is also the field `cluster` of its JSON. */
export function overviewOf(
  described: readonly { readonly cluster: ClusterModel; readonly node: NodeModel }[],
  { hosts, api, findings, reversible }: Judged,
  localBackup: string | undefined,
) {
  const cluster = described[0]?.cluster;
  const certificates = Object.entries(hosts).flatMap(([host, { state }]) => {
    const { leaves = [], authorities = [] } = state?.certificates.answered ? state.certificates.value : {};
    return [...leaves, ...authorities].map(({ name, days }) => ({ host, name, days }));
  });
  return {
    name: cluster?.cluster_name ?? '',
    version: api.version.answered ? api.version.value : null,
    reversible_upgrade: reversible ?? null,
    nodes: described.map(({ node }) => {
      const found = api.nodes.answered ? api.nodes.value[node.node_name] : undefined;
      const otherwise = hosts[node.name]?.state?.joined === false ? 'NotJoined' : 'Unknown';
      const isCordoned = found?.taints.some(({ key }) => key === 'node.kubernetes.io/unschedulable') === true;
      const readiness = found === undefined ? otherwise : found.ready ? 'Ready' : 'NotReady';
      return {
        name: node.name,
        role: node.is_control_plane ? 'control plane' : node.is_node ? 'worker' : 'load balancer',
        version: found?.version ?? null,
        api_server: apiServerOf(hosts[node.name]?.state),
        // The words of "kubectl get nodes".
        status: node.is_node ? readiness + (isCordoned ? ',SchedulingDisabled' : '') : '',
      };
    }),
    certificates,
    next_expiry: certificates.toSorted((one, other) => one.days - other.days)[0] ?? null,
    local_backup: localBackup ?? null,
    notices: workOf(findings.filter(({ kind }) => kind !== 'broken')),
  };
}
