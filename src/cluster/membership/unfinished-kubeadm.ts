import type { Rule } from '../model/rule.ts';

/** Returns the playbook that completes a host on which `kubeadm init` or `join` has not finished. */
export function completingPlaybook(command: 'init' | 'join', isControlPlane: boolean): string {
  if (command === 'init') return 'bootstrap.yml';
  return isControlPlane ? 'add-control-plane.yml' : 'add-worker.yml';
}

export const unfinishedKubeadm: Rule = ({ node, state: { unfinished }, clusterExists }) => {
  if (!node.is_node || unfinished === '') return undefined;
  return {
    playbook: clusterExists ? completingPlaybook(unfinished, node.is_control_plane) : 'bootstrap.yml',
    reason: `"kubeadm ${unfinished}" has begun there and has not finished`,
  };
};

/** A kubeadm that only reads, as for a second survey, ends sooner. */
const leastSeconds = 10;

export const runningKubeadm: Rule = ({ state: { health } }) => {
  const seconds = health?.kubeadm_seconds ?? 0;
  if (seconds < leastSeconds) return undefined;
  const reason = `kubeadm has been running there for ${seconds} s, and may hold up the next operation`;
  return { kind: 'warning', reason, command: 'pgrep -a kubeadm' };
};
