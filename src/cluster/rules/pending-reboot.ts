import type { Rule } from './rule.ts';

export const pendingReboot: Rule = ({ node, state }) =>
  node.is_node && state.reboot_required
    ? { kind: 'optional', playbook: 'reboot-nodes.yml', reason: 'its packages ask for a reboot' }
    : undefined;
