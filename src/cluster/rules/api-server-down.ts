import type { Rule } from './rule.ts';

export const apiServerDown: Rule = ({ node, state }) => {
  if (!node.is_control_plane || state.api_ready) return undefined;
  const { certificates, problem } = state;
  if (certificates.answered && certificates.value.leaves.some(({ days }) => days < 0)) {
    const reason = 'its API server is not ready, and its certificates have expired';
    return { kind: 'broken', playbook: 'renew-certificates.yml', reason };
  }
  return { kind: 'broken', playbook: 'restart-control-plane.yml', reason: `its API server is not ready: ${problem}` };
};
