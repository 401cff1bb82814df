import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { type ClusterState, flag, type NodeState, text } from '../model/snapshot.ts';
import { isOlder, sameVersion } from '../model/versions.ts';
import { deletedNodeText } from '../kubelet/rules.ts';
import { certificatesToRenew, componentsToRestart } from '../certificates/rules.ts';
import { manifestObstacle } from '../control-plane/rules.ts';
import { needsUpgrade } from '../upgrade/rules.ts';
import type { RuleCluster, RuleNode } from '../model/rule.ts';

export const operations = ['renew_certificates', 'restart', 'upgrade', 'reboot'] as const;
export type NodeOperation = (typeof operations)[number];

export interface OperationView {
  readonly cluster: RuleCluster;
  readonly node: RuleNode;
  readonly state: Pick<NodeState, 'api_ready' | 'certificates' | 'components' | 'versions' | 'reboot_required'>;
  readonly api: ClusterState;
  /** Whether the operator asks for a restart or a reboot regardless of the state. */
  readonly all: boolean;
}

export const Decision = z.object({
  due: flag('Whether the operation is pending'),
  components: z.array(z.string()).meta({ description: 'The static pods whose restart is due now' }),
  cluster_version: text('For `upgrade`: the version in the configuration of the cluster'),
  kubelet_version: text('For `upgrade`: the version of kubelet that a rollback installs'),
  command: text('For `upgrade`: `apply` or `node`, the command of `kubeadm_upgrade`'),
});
export type Decision = z.output<typeof Decision>;

const nothing = { components: [], cluster_version: '', kubelet_version: '', command: '' };

/** Decides whether an operation is due on one node, by the rules of `hlb plan`. The error is why that cannot be decided. */
export function decideOperation(operation: NodeOperation, view: OperationView): Result<Decision, string> {
  if (operation === 'reboot') return ok({ ...nothing, due: view.all || view.state.reboot_required });
  return operation === 'upgrade' ? upgrade(view) : restart(view, { renews: operation === 'renew_certificates' });
}

/** A renewal is also due if only the restart after an earlier one is missing. */
function restart(
  { cluster, state, all }: OperationView,
  { renews }: { readonly renews: boolean },
): Result<Decision, string> {
  const { certificates, components } = state;
  if (!certificates.answered) return err(certificates.reason);
  if (!components.answered) return err(components.reason);
  const obstacle = manifestObstacle(components.value);
  if (obstacle !== undefined) return err(obstacle);
  const due = [...componentsToRestart(components.value), ...(state.api_ready ? [] : ['kube-apiserver'])];
  const names = components.value.map(({ name }) => name).filter((name) => all || due.includes(name));
  return ok({
    ...nothing,
    due: names.length > 0 || (renews && certificatesToRenew(cluster, certificates.value).length > 0),
    components: names,
  });
}

function upgrade({
  cluster,
  node,
  state: { versions },
  api: { version, nodes },
}: OperationView): Result<Decision, string> {
  if (!version.answered) return err(version.reason);
  if (!versions.answered) return err(versions.reason);
  if (!nodes.answered) return err(nodes.reason);
  const running = nodes.value[node.node_name]?.version;
  if (running === undefined) return err(deletedNodeText(node.node_name));
  const wanted = cluster.kubernetes_version;
  // A host that has rolled itself back while hlb was gone runs the new kubelet with the old API server.
  const server = versions.value.emulated ? version.value : (versions.value.pods?.['kube-apiserver'] ?? running);
  return ok({
    ...nothing,
    due: needsUpgrade(wanted, version.value, versions.value, running),
    cluster_version: version.value,
    kubelet_version: isOlder(server, running) || sameVersion(running, wanted) ? server : running,
    // "apply", on the first control plane, also upgrades the configuration of the cluster.
    command: sameVersion(version.value, wanted) ? 'node' : 'apply',
  });
}
