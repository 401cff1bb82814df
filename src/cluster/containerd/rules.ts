import type { Result } from '../../core/result.ts';
import type { Decision } from './decide.ts';
import type { NodeModel } from '../model/settings/model.ts';
import { containerdDiffs } from './diffs.ts';
import { type Work, withDiffs } from '../model/finding.ts';
import { refusedIntrusions } from '../model/machine/intrusion.ts';

type Node = Pick<NodeModel, 'allow' | 'is_control_plane'>;

/** Returns what forbids a change of containerd, in whole sentences. */
export function containerdObstacles(node: Node, decision: Result<Decision, string>): readonly string[] {
  if (!decision.ok) return [decision.error];
  return refusedIntrusions(node, decision.value.intrusions).map(({ reason, advice }) => `${reason}; ${advice}`);
}

/** Returns what `hlb plan` lists for the containerd of a joined node. */
export function containerdWork(node: Node, decision: Result<Decision, string>, showsDiffs = false): readonly Work[] {
  const obstacles = containerdObstacles(node, decision);
  if (obstacles.length > 0 || !decision.ok) return obstacles.map((reason) => ({ kind: 'refused', reason }));
  const { restarts, updates, evicts, files } = decision.value;
  const work = (reason: string, effect: string): Work => ({
    playbook: 'configure.yml',
    reason,
    change: { of: node.is_control_plane ? 'control plane' : 'worker', effect },
  });
  const all = [
    ...restarts.map((reason) =>
      work(reason, evicts ? 'drains the node and restarts containerd' : 'restarts containerd'),
    ),
    ...updates.map((reason) => work(reason, 'restarts nothing')),
  ];
  return withDiffs(all, showsDiffs ? containerdDiffs(files) : undefined);
}
