import { err, ok, type Result } from '../../core/result.ts';
import { componentsToRestart } from '../certificates/rules.ts';
import { manifestObstacle } from '../control-plane/rules.ts';
import { deletedNodeText } from '../kubelet/rules.ts';
import { obstacle, type Work } from '../model/finding.ts';
import type { ClusterState, NodeState } from '../model/snapshot.ts';
import { isOlder, sameVersion } from '../model/versions.ts';
import { needsUpgrade } from '../upgrade/rules.ts';

// What is pending on one node, by the rules of `hlb plan`. Planners decide by the survey, and `node_operation` by a fresh look.

/** Returns the static pods that must restart, or with `all` every one. */
export function pendingRestarts(
  { components, api_ready }: Pick<NodeState, 'components' | 'api_ready'>,
  all: boolean,
): Result<readonly string[], Work> {
  if (!components.answered) return err(obstacle('host/unreadable', components.reason));
  const missing = manifestObstacle(components.value);
  if (missing !== undefined) return err(obstacle('manifest/invalid', missing));
  const due = [...componentsToRestart(components.value), ...(api_ready ? [] : ['kube-apiserver'])];
  return ok(components.value.map(({ name }) => name).filter((name) => all || due.includes(name)));
}

export function pendingUpgrade(
  wanted: string,
  nodeName: string,
  versions: NodeState['versions'],
  { version, nodes }: ClusterState,
) {
  if (!version.answered) return err(obstacle('host/unreadable', version.reason));
  if (!versions.answered) return err(obstacle('host/unreadable', versions.reason));
  if (!nodes.answered) return err(obstacle('host/unreadable', nodes.reason));
  const running = nodes.value[nodeName]?.version;
  if (running === undefined) return err(obstacle('node/deleted', deletedNodeText(nodeName)));
  // A host that has rolled itself back while hlb was gone runs the new kubelet with the old API server.
  const server = versions.value.emulated ? version.value : (versions.value.pods?.['kube-apiserver'] ?? running);
  return ok({
    versions: versions.value,
    due: needsUpgrade(wanted, version.value, versions.value, running),
    cluster_version: version.value,
    kubelet_version: isOlder(server, running) || sameVersion(running, wanted) ? server : running,
    // "apply", on the first control plane, also upgrades the configuration of the cluster.
    command: sameVersion(version.value, wanted) ? 'node' : 'apply',
  });
}

export const notJoined = obstacle(
  'node/unfinished',
  'it has not joined the cluster',
  'Join it with "hlb apply", or leave it out with --limit',
);
