import { majorityOf } from '../../ha/quorum.ts';
import { hasDamagedEtcd } from './etcd-health.ts';
import type { Finding, Work } from './finding.ts';
import type { NodeView } from './rule.ts';

/**
 * Decides, while no API server is ready, whether etcd lacks a quorum because of what was found on other hosts. Returns
 * undefined if not, and no finding if repairing those hosts brings it back. `views` are the hosts that have answered, and
 * `sound` those of them without a finding of their own.
 */
export function lostQuorum(views: readonly NodeView[], sound: readonly NodeView[]): readonly Finding[] | undefined {
  const [joined] = views.filter(({ state }) => state.joined);
  if (joined === undefined || joined.cluster.external_etcd !== null) return undefined;
  const all = joined.cluster.control_planes.map(({ name }) => name);
  const quorum = majorityOf(all.length);
  const members = views.filter(({ node, state }) => node.is_control_plane && state.joined && !hasDamagedEtcd(state));
  if (members.length === 0) return nothingLeft(views, all);
  const survivors = members.filter((member) => sound.includes(member));
  // A member that serves has a quorum, whatever the inventory lists.
  if (survivors.length >= quorum || survivors.some(({ state }) => !state.health?.etcd_problem)) return undefined;
  if (members.length >= quorum) return [];
  const silent = all.filter((name) => !views.some(({ node }) => node.name === name));
  const left = members.map(({ node }) => node.name).join(', ');
  const reason = `etcd has lost its quorum: it needs ${quorum} of ${all.length} members, and only ${left} still has its data`;
  return survivors.map(({ node }) => ({
    host: node.name,
    kind: 'broken',
    playbook: 'recover-quorum.yml',
    ...(silent.length > 0 && { allow: `host/lost=${silent.join(',')}` }),
    reason: `${reason}. Bring the others back, which loses no write. Only if they are lost for good, rebuild etcd`,
  }));
}

function nothingLeft(views: readonly NodeView[], all: readonly string[]): readonly Finding[] | undefined {
  const answering = views.filter(({ node }) => node.is_control_plane);
  const areNew = answering.every(({ state }) => !state.joined);
  const isSilent = answering.length < all.length;
  const onAll = (work: Work): readonly Finding[] => all.map((host) => ({ host, kind: 'broken', ...work }));
  if (views.some(({ state }) => state.endpoint_answers)) {
    // A worker that still reaches the API shows that only hlb cannot reach the control planes.
    if (isSilent || !areNew) return undefined;
    return onAll({ reason: 'the workers use a control plane that the inventory lacks. Put it into "control_plane"' });
  }
  const playbook = 'restore-cluster.yml';
  if (areNew && !isSilent)
    return onAll({ playbook, reason: 'all control planes are lost: the workers belong to a cluster that none has' });
  const reason = 'no control plane with the data of etcd answers. Bring them back. If they are lost for good';
  return areNew
    ? onAll({ playbook, reason: `${reason}, replace them in the inventory, and restore a backup` })
    : onAll({ reason: `${reason}, see docs/guide/runbook.md#etcd-has-no-quorum` });
}
