import { isMemberAt } from '../../ha/etcd-status.ts';
import type { Etcd } from '../state.ts';
import type { RuleCluster } from './rule.ts';

type Member = Etcd['members'][number];

const titleOf = ({ name, id }: Member): string => name || id;

export const membersWithoutVote = ({ members }: Etcd): readonly Member[] =>
  members.filter(({ healthy, learner }) => !healthy || learner);

/** A control plane may go out of service only if all other members vote. Its own member may be what is repaired. */
export function otherMembersObstacle(etcd: Etcd, nodeName: string): string | undefined {
  const names = membersWithoutVote(etcd)
    .filter(({ name }) => name !== nodeName)
    .map(titleOf);
  return names.length === 0
    ? undefined
    : `etcd has members that do not vote: ${names.join(', ')}. Bring them back, or remove them`;
}

const addressesOf = (cluster: RuleCluster, hosts: readonly string[]): readonly string[] =>
  cluster.control_planes.filter(({ name }) => hosts.includes(name)).map(({ address }) => address);

/** kubeadm adds a member only if all others are healthy. The former member of a reinstalled host is removed before. */
export function joinObstacle(cluster: RuleCluster, etcd: Etcd, joining: readonly string[]): string | undefined {
  const addresses = addressesOf(cluster, joining);
  const down = etcd.members
    .filter((member) => !member.healthy && !isMemberAt(member, addresses))
    .map((member) => `${titleOf(member)}: ${member.problem}`);
  if (joining.length === 0 || down.length === 0) return undefined;
  return `etcd has ${etcd.healthy} healthy of ${etcd.voting} voting members, and a new one can only join when all are healthy: ${down.join(', ')}. Bring them back, see "hlb status", or remove a machine that is gone: remove-control-plane.yml --limit NAME --allow host/lost=NAME`;
}

/** With an even number of members, the new one has already joined in an interrupted run. */
export function replacementObstacle(
  cluster: RuleCluster,
  etcd: Etcd,
  { joining, leaving }: { readonly joining: readonly string[]; readonly leaving: readonly string[] },
): string | undefined {
  const addresses = addressesOf(cluster, leaving);
  const isMember = etcd.members.some((member) => isMemberAt(member, addresses));
  if (joining.length > 0 || etcd.voting % 2 === 0 || !isMember) return undefined;
  return `Every other control plane of the inventory is one of the ${etcd.voting} members of etcd, so nobody would take the place of ${leaving.join(', ')}. Put the new host into the group "control_plane", or run remove-control-plane.yml`;
}
