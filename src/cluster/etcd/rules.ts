import { etcdPeerPort } from '../model/components.ts';
import { advised } from '../model/advised.ts';
import { trustedFile } from '../model/backup-places.ts';
import type { Finding, Work } from '../model/finding.ts';
import { replacingMember, restoring } from '../model/remedies.ts';
import type { NodeView, Rule, RuleCluster } from '../model/rule.ts';
import type { ApiServer } from '../model/settings/model.ts';
import type { Etcd, EtcdStorage, NodeState } from '../model/snapshot.ts';
import { isMemberAt } from './etcd-status.ts';
import { majorityOf } from './quorum.ts';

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
  return `Every other control plane of the inventory is one of the ${etcd.voting} members of etcd, so nobody would take the place of ${leaving.join(', ')}. Put the new host into the group "control_plane", or run "hlb remove NAME"`;
}

/** How etcd and its database end at the start if the data directory is damaged or emptied. */
const damage =
  /crc mismatch|invalid database|checksum error|assertion failed|invalid page type|already freed|freepages|already been bootstrapped|cannot fetch cluster info from peer urls|member count is unequal|failed to recover v3 backend|tocommit\(\d+\) is out of range|failed to (open|read) WAL|failed to find database snapshot|unexpected fault address/;

/** etcd reports these with the same words as damage, although its data may be whole. */
const noAccess = /permission denied|already locked|read-only file system|no space left|too many open files/i;

export function hasDamagedEtcd({ health }: NodeState): boolean {
  const message = health?.crashes['etcd'] ?? '';
  return damage.test(message) && !noAccess.test(message);
}

export const damagedEtcd: Rule = (view) =>
  hasDamagedEtcd(view.state)
    ? replacingMember(view, `the data of its etcd is damaged: ${view.state.health?.crashes['etcd']}`)
    : undefined;

/** Which member has the right data is the operator's decision. */
export const corruptionAlarm: Rule = ({ state: { health } }) =>
  health?.etcd_problem.includes('CORRUPT') === true
    ? {
        kind: 'broken',
        reason:
          'etcd has the alarm CORRUPT and serves nothing, because the data of its members differs. See https://etcd.io/docs/v3.6/op-guide/data_corruption/',
      }
    : undefined;

const mebibyte = 2 ** 20;
export const sizeText = (bytes: number): string => `${Math.round(bytes / mebibyte)} MiB`;

const largest = ({ members }: EtcdStorage, field: 'size' | 'used'): number =>
  Math.max(...members.map((member) => member[field]));
const isNearQuota = (storage: EtcdStorage): boolean => largest(storage, 'size') >= 0.8 * storage.quota;

/** Returns why etcd needs a defragmentation; undefined if it needs none, or if that would not help. */
export function defragmentationReason(storage: EtcdStorage): string | undefined {
  const [size, used] = [largest(storage, 'size'), largest(storage, 'used')];
  const numbers = `its database has ${sizeText(size)} of a quota of ${sizeText(storage.quota)}, and uses ${sizeText(used)}`;
  if (storage.no_space) return `etcd has the alarm NOSPACE and refuses all writes: ${numbers}`;
  if (isNearQuota(storage) && used < 0.7 * storage.quota) return `etcd is near its quota: ${numbers}`;
  // etcd uses free pages again, so a small gain is not worth blocking the members.
  const isWasteful = storage.members.some((one) => one.size - one.used >= Math.max(100 * mebibyte, one.size / 2));
  return isWasteful ? `etcd is fragmented: ${numbers}` : undefined;
}

const moreRoom =
  'Delete objects, such as Events, or raise "quota-backend-bytes" in kubeadm_config.etcd.local.extraArgs';

/** A ready API server proves only that etcd answers reads. */
export function etcdRefusesWrites(
  { cluster, node, contact, api: { etcd, storage } }: NodeView,
  { isDegraded }: { readonly isDegraded: boolean },
): Work | undefined {
  if (node.name !== contact) return undefined;
  if (storage?.answered === true && storage.value.no_space) {
    // The guards would refuse to block a member, and the repair of other faults may need writes.
    const needsDowntime = isDegraded || cluster.control_planes.length < 3;
    return {
      kind: 'broken',
      playbook: 'defragment-etcd.yml',
      ...(needsDowntime && { allow: 'api/downtime' }),
      reason: defragmentationReason(storage.value) ?? '',
    };
  }
  if (!etcd.answered || etcd.value.healthy >= majorityOf(etcd.value.voting)) return undefined;
  const problems = membersWithoutVote(etcd.value).map(({ name, problem }) => `${name}: ${problem.trim()}`);
  return {
    kind: 'broken',
    reason: `etcd has only ${etcd.value.healthy} healthy of ${etcd.value.voting} voting members: ${problems.join(', ')}`,
  };
}

function storageWork(storage: EtcdStorage): Work | undefined {
  const reason = defragmentationReason(storage);
  if (reason !== undefined) return { playbook: 'defragment-etcd.yml', reason };
  if (!isNearQuota(storage)) return undefined;
  const numbers = `${sizeText(largest(storage, 'used'))} of its quota of ${sizeText(storage.quota)}`;
  return { kind: 'optional', reason: `etcd uses ${numbers}, and refuses writes when that is reached. ${moreRoom}` };
}

/** A member of kubeadm that is down is listed with its host. Those of an external etcd have none. */
export const etcdUpkeep: Rule = ({ cluster, node, contact, api: { etcd, storage } }) => {
  if (node.name !== contact) return undefined;
  if (cluster.external_etcd !== null) {
    if (!etcd.answered) return { kind: 'warning', reason: `the state of etcd cannot be read: ${etcd.reason}` };
    return membersWithoutVote(etcd.value).map(({ name, problem }) => ({
      kind: 'optional',
      reason: `the member ${name} of the external etcd does not vote: ${problem}`,
    }));
  }
  if (storage === undefined) return undefined;
  return storage.answered
    ? storageWork(storage.value)
    : { kind: 'broken', reason: `the state of etcd cannot be read: ${storage.reason}` };
};

export const leftEtcd: Rule = ({ cluster, node, state, api: { etcd } }) => {
  if (!node.is_control_plane || state.api_ready || !etcd.answered || cluster.external_etcd !== null) return undefined;
  if (etcd.value.members.some((member) => isMemberAt(member, [node.node_address]))) return undefined;
  return {
    kind: 'broken',
    playbook: 'remove-control-plane.yml',
    limit: node.name,
    reason:
      'its member has left etcd, so somebody has begun to take it out of the cluster. Finish that; "hlb plan" then shows how it joins again',
  };
};

/** A member that hlb has stopped is not asked, so it reports no problem. */
const isServing = ({ health, components }: NodeState): boolean =>
  !health?.etcd_problem &&
  !(components.answered && components.value.some(({ name, manifest }) => name === 'etcd' && manifest === 'stopped'));

/**
 * Decides, while no API server is ready, whether etcd lacks a quorum because of what was found on other hosts. Returns
 * undefined if not, and no finding if repairing those hosts brings it back. `views` are the hosts that have answered, and
 * `sound` those of them without a finding of their own.
 */
export function lostQuorum(views: readonly NodeView[], sound: readonly NodeView[]): readonly Finding[] | undefined {
  const [joined] = views.filter(({ state }) => state.joined);
  if (joined === undefined) return formerCluster(views);
  if (joined.cluster.external_etcd !== null) return undefined;
  const all = joined.cluster.control_planes.map(({ name }) => name);
  const quorum = majorityOf(all.length);
  const members = views.filter(({ node, state }) => node.is_control_plane && state.joined && !hasDamagedEtcd(state));
  if (members.length === 0) return nothingLeft(views, all);
  const survivors = members.filter((member) => sound.includes(member));
  // A member that serves has a quorum, whatever the inventory lists.
  if (survivors.length >= quorum || survivors.some(({ state }) => isServing(state))) return undefined;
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

/** New machines at the addresses of a lost cluster must not get an empty one, whose backups would displace those with the data. */
function formerCluster(views: readonly NodeView[]): readonly Finding[] | undefined {
  const answering = views.filter(({ node }) => node.is_control_plane);
  const [first] = answering;
  if (first === undefined || first.project.cas.length === 0 || views.some(({ state }) => state.belongs))
    return undefined;
  if (answering.length < first.cluster.control_planes.length) return undefined;
  const reason = `no host belongs to a cluster, but the project has had one, as ${trustedFile} shows. To begin an empty one instead, run "hlb play bootstrap.yml"`;
  return answering.map(({ node }) => ({ host: node.name, kind: 'broken', playbook: 'restore-cluster.yml', reason }));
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
  const [first] = answering;
  if (first !== undefined && !isSilent && answering.every(({ state }) => state.joined))
    return onAll(restoring(first.project, 'no member of etcd has data that it can read'));
  const reason = 'no control plane with the data of etcd answers. Bring them back. If they are lost for good';
  return areNew
    ? onAll({ playbook, reason: `${reason}, replace them in the inventory, and restore a backup` })
    : onAll({ reason: `${reason}, see "hlb doc restore-cluster.yml"` });
}

/** Reports whether a control plane has another etcd than the one that was asked. */
function hasOtherEtcd({ node, state, api: { etcd, version } }: NodeView): boolean {
  if (!node.is_control_plane || !state.joined || !etcd.answered) return false;
  const { members } = etcd.value;
  if (members.some((one) => one.name === node.node_name || isMemberAt(one, [node.node_address]))) return false;
  const mayBeEmpty = members.length === 1 && !version.answered;
  // A removed member also answers "NO LEADER" whenever kubelet restarts it. By then, hlb has removed its API server.
  const awaitsQuorum = state.control_plane && state.health?.etcd_problem.includes('NO LEADER') === true;
  return mayBeEmpty || state.api_ready || awaitsQuorum;
}

/**
 * The first control plane begins an empty cluster if it loses its data, and machines that return after a recovery continue the
 * old one. The answers may then be of the wrong cluster, and other rules would advise to remove the hosts with the data.
 */
export function splitEtcd(views: readonly NodeView[]): Rule {
  return ({ cluster, node, contact, api: { storage } }) => {
    if (node.name !== contact || cluster.external_etcd !== null) return undefined;
    if (!(storage?.answered === true && storage.value.clusters > 1) && !views.some(hasOtherEtcd)) return undefined;
    return {
      kind: 'broken',
      playbook: 'recover-quorum.yml',
      reason:
        'the control planes have more than one cluster of etcd, so clients may get wrong data. The playbook compares them, and asks which one stays',
    };
  };
}

/** With an outdated inventory, update-backends.yml would remove a working control plane from every balancer. */
export const unknownEtcdMembers: Rule = ({ cluster, node, api: { etcd }, contact }) => {
  if (node.name !== contact || !etcd.answered || cluster.external_etcd !== null) return undefined;
  const known = cluster.control_planes.map(({ address }) => address);
  return etcd.value.members
    .filter((member) => !isMemberAt(member, known))
    .map(({ id, addresses, healthy }) => {
      const found = `etcd has a member that is not in the group "control_plane": ${addresses.join(', ')}. If your inventory is out of date, add its host`;
      if (healthy) return { kind: 'broken', reason: found };
      const pki = '/etc/kubernetes/pki/etcd';
      return {
        kind: 'broken',
        reason: `${found}. If its machine is gone, remove the member`,
        command: advised`kubectl -n kube-system exec ${`etcd-${node.node_name}`} -- etcdctl --cacert=${pki}/ca.crt --cert=${pki}/peer.crt --key=${pki}/peer.key member remove ${id}`,
      };
    });
};

/** Lists the ports of the ready control planes that the survey tries from a host. */
export function portsToTry({
  cluster,
  node,
  state,
  ready,
}: Pick<NodeView, 'cluster' | 'node' | 'state' | 'ready'>): readonly ApiServer[] {
  const ports = [
    ...(node.runs_balancer && (state.joined || !node.is_node) ? [cluster.api_port] : []),
    ...(state.health?.etcd_problem ? [etcdPeerPort] : []),
  ];
  return cluster.control_planes
    .filter(({ name }) => name !== node.name && ready.includes(name))
    .flatMap(({ name, address }) => ports.map((port) => ({ name, address, port })));
}

const blockedText = ({ blocked }: NodeView): string =>
  `it cannot connect to ${blocked.map(({ name, port }) => `${name}:${port}`).join(', ')}. Check the firewalls and routes between these hosts`;

export const partitioned: Rule = (view) =>
  view.blocked.some(({ port }) => port === etcdPeerPort)
    ? { kind: 'broken', reason: `a network partition separates its etcd from the quorum: ${blockedText(view)}` }
    : undefined;

export const unreachableServers: Rule = (view) => {
  const { ready, blocked } = view;
  const left = ready.length - blocked.length;
  if (blocked.length === 0) return undefined;
  const reason = `it reaches only ${left} of ${ready.length} ready API servers: ${blockedText(view)}`;
  return { kind: left < 2 ? 'broken' : 'warning', reason };
};
