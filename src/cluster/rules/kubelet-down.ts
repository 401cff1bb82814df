import type { Rule } from './rule.ts';

export const kubeletDown: Rule = ({ node, state }) => {
  if (!node.is_node || state.kubelet_healthy) return undefined;
  return {
    kind: 'broken',
    reason:
      'its kubelet does not run. Start it there with "systemctl start kubelet", or see why it stopped with "journalctl -u kubelet"',
  };
};
