import type { EtcdStorage, NodeState } from '../state.ts';
import { membersWithoutVote } from './etcd-obstacles.ts';
import type { Work } from './finding.ts';
import type { NodeView, Rule } from './rule.ts';

/** How etcd and its database end at the start if the data directory is damaged or emptied. */
const damage =
  /crc mismatch|invalid database|checksum error|assertion failed|invalid page type|already freed|freepages|already been bootstrapped|failed to recover v3 backend|tocommit\(\d+\) is out of range/;

export const hasDamagedEtcd = ({ health }: NodeState): boolean => damage.test(health?.crashes['etcd'] ?? '');

/** Advises to replace the member of etcd, if the API server of another host shows that etcd works without it. */
export function replacingMember({ node, contact }: NodeView, reason: string): Work {
  if (contact === undefined || contact === node.name) return { kind: 'broken', reason };
  return {
    kind: 'broken',
    playbook: 'remove-control-plane.yml',
    limit: node.name,
    reason: `${reason}. The other members have all data, so you can take the host out of the cluster; add-control-plane.yml joins it again`,
  };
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
  if (!etcd.answered || etcd.value.healthy > etcd.value.voting / 2) return undefined;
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
