import type { Unreachable } from '../state.ts';
import type { Work } from './finding.ts';
import type { RuleNode } from './rule.ts';

export function unreachableHost({
  node,
  state,
}: {
  readonly node: RuleNode;
  readonly state: Unreachable;
}): Work | undefined {
  const reason = `it cannot be reached: ${state.msg}. Bring it back, or take it out of the cluster if its machine is gone`;
  const vars = { node: node.name, gone: true };
  if (node.is_control_plane) return { kind: 'broken', playbook: 'remove-control-plane.yml', vars, reason };
  if (node.skipped) return undefined;
  if (!node.is_node) return { kind: 'broken', reason };
  return {
    kind: 'broken',
    playbook: 'remove-worker.yml',
    vars,
    reason: `${reason}. If it stays off for a while, skip it with "-e allow_unknown=${node.name}"`,
  };
}
