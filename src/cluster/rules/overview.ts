import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { Judged } from './judge.ts';
import { workOf } from './work.ts';

export type Overview = ReturnType<typeof overviewOf>;

/** What `hlb status` shows of the survey. It is also the field `cluster` of its JSON. */
export function overviewOf(
  described: readonly { readonly cluster: ClusterModel; readonly node: NodeModel }[],
  { hosts, api, findings }: Judged,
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
    nodes: described.map(({ node }) => {
      const found = api.nodes.answered ? api.nodes.value[node.node_name] : undefined;
      const otherwise = hosts[node.name]?.state?.joined === false ? 'NotJoined' : 'Unknown';
      const isCordoned = found?.taints.some(({ key }) => key === 'node.kubernetes.io/unschedulable') === true;
      const readiness = found === undefined ? otherwise : found.ready ? 'Ready' : 'NotReady';
      return {
        name: node.name,
        role: node.is_control_plane ? 'control plane' : node.is_node ? 'worker' : 'load balancer',
        version: found?.version ?? null,
        // The words of "kubectl get nodes".
        status: node.is_node ? readiness + (isCordoned ? ',SchedulingDisabled' : '') : '',
      };
    }),
    next_expiry: certificates.toSorted((one, other) => one.days - other.days)[0] ?? null,
    local_backup: localBackup ?? null,
    notices: workOf(findings.filter(({ kind }) => kind !== 'broken')),
  };
}
