import type { Finding } from '../model/finding.ts';
import type { AskedHost, NodeView } from '../model/rule.ts';
import type { NodeState, ProjectState } from '../model/snapshot.ts';

const shutDown = (host: string, reason: string): Finding => ({
  host,
  kind: 'broken',
  code: 'cluster/shut-down',
  playbook: 'start.yml',
  reason,
});

export const hasStoppedEtcd = ({ components }: NodeState): boolean =>
  components.answered && components.value.some(({ name, manifest }) => name === 'etcd' && manifest === 'stopped');

/** Recognizes a cluster that this controller has powered off. Once a control plane answers, its own record counts. */
export function poweredOff(hosts: readonly AskedHost[], { poweredOffAt }: ProjectState): readonly Finding[] {
  const controlPlanes = hosts.filter(({ node }) => node.is_control_plane);
  const isOff = ({ state }: AskedHost): boolean => 'unreachable' in state && !state.logged_in && !state.rejected;
  if (poweredOffAt === undefined || !controlPlanes.every(isOff)) return [];
  const reason = `it does not answer, and "hlb shutdown" has powered the cluster off at ${poweredOffAt}. Switch all machines on`;
  return controlPlanes.map(({ node }) => shutDown(node.name, reason));
}

/** What a shutdown or a boot causes until the end of the start. */
const ofStoppedNodes = /^(pods\/|node\/not-ready|api\/no-leader|host\/unreachable|(kubelet|containerd|balancer)\/down)/;
const ofStoppedEtcd = /^(api|etcd|balancer)\/|^host\/(unproven|unreadable)/;

/**
 * Replaces the effects of a shutdown with its cause. Other faults, such as a clock that has lost its time, stay before it, so
 * that the gate admits their repairs.
 */
export function withShutdown(
  controlPlanes: readonly Pick<NodeView, 'node' | 'state'>[],
  findings: readonly Finding[],
): readonly Finding[] {
  const marked = controlPlanes.filter(({ state }) => state.open_operation?.kind === 'shutdown');
  if (marked.length === 0) return findings;
  const isStopped = controlPlanes.some(({ state }) => hasStoppedEtcd(state));
  const isEffect = ({ code = '', playbook = '' }: Finding): boolean =>
    ofStoppedNodes.test(code) ||
    (isStopped && ofStoppedEtcd.test(code)) ||
    ['return-to-service.yml', 'restart-control-plane.yml'].includes(playbook);
  const reason = isStopped
    ? '"hlb shutdown" has stopped its control plane'
    : 'a shutdown or a start has not finished. "hlb shutdown" finishes the shutdown, and a start brings everything back';
  return [
    ...findings.filter((one) => one.kind === 'broken' && !isEffect(one)),
    ...marked.map(({ node }) => shutDown(node.name, reason)),
  ];
}
