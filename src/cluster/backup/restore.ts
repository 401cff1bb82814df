import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { someOf } from '../../core/some-of.ts';
import type { BackupCluster, OpenedBackup } from './contents.ts';
import { keysFileOf } from '../kubeadm-config/keys-path.ts';
import { ClusterModel } from '../model/settings/model.ts';
import { flag, type RestoreMark, text } from '../model/snapshot.ts';
import { addressesRefusal, settingsRefusal } from '../membership/running-settings.ts';
import type { Refusal } from '../membership/create-or-join.ts';
import type { Finding } from '../model/finding.ts';
import { nodeNamesRefusal } from '../membership/node-names.ts';
import { removedRefusal } from '../kubelet/rules.ts';
import { type NodeView, RuleCluster } from '../model/rule.ts';

/** When restore-cluster.yml may build new control planes from a backup. */

/** The first new control plane has it from the first change to the last. `kubeadm_reset` removes its folder. */
export const restoreMarkFile = '/etc/kubernetes/hlb/restoring.json';

export const RestoreCluster = RuleCluster.extend(ClusterModel.pick({ balancer_hosts: true, workers: true }).shape);

type Host = Pick<NodeView, 'node' | 'state'>;

export const Restore = z.object({
  first: text('The control plane that gets the data. The others join it'),
  file: text('The backup of an interrupted run; empty if none has begun'),
  is_created: flag('Whether `first` has become a control plane'),
});

const markedOf = (hosts: readonly Host[]): Host | undefined => hosts.find(({ state }) => state.restoring !== undefined);

/** A second cluster with the same CA would get the clients of the first, so any sign of life forbids the restore. */
function livingRefusal(cluster: RuleCluster, hosts: readonly Host[], marked: Host | undefined): Refusal | undefined {
  const names = (some: readonly Host[]): string => someOf(some.map(({ node }) => node.name));
  const members = hosts.filter((host) => host !== marked && host.node.is_control_plane && host.state.belongs);
  if (members.length > 0) {
    return {
      message: `Expected control planes without a cluster, found one on ${names(members)}`,
      help: 'Run "hlb plan": "hlb restore" works with the control planes that are left. To give their data up, run "kubeadm reset" there',
    };
  }
  const served = hosts.filter(({ state }) => state.endpoint_answers);
  if (served.length === 0 || marked?.state.control_plane === true) return undefined;
  return {
    message: `A control plane still lives: an API server answers ${names(served)} at ${cluster.endpoint}`,
    help: 'Put it into the group "control_plane" and run "hlb plan", or switch it off for good',
  };
}

/** `hosts` are all hosts of the inventory, in its order. */
export function judgeRestore(
  cluster: z.output<typeof RestoreCluster>,
  hosts: readonly Host[],
): Result<z.output<typeof Restore>, Refusal> {
  const marked = markedOf(hosts);
  const first = marked ?? hosts.find(({ node }) => node.is_control_plane);
  // Only the workers can show a control plane that still lives, and the API evicts the pods of one that does not reach it.
  const all = new Set([
    ...cluster.control_planes.map(({ name }) => name),
    ...cluster.workers,
    ...cluster.balancer_hosts,
  ]);
  const asked = new Set(hosts.map(({ node }) => node.name));
  const unasked = [...all].filter((name) => !asked.has(name));
  if (first === undefined || unasked.length > 0)
    return err({
      message: `Expected an answer of every host, found none of ${someOf(unasked)}`,
      help: 'Run this without --limit',
    });
  const refusal =
    (marked?.state.joined === true ? undefined : livingRefusal(cluster, hosts, marked)) ??
    removedRefusal(hosts) ??
    addressesRefusal(cluster) ??
    nodeNamesRefusal(hosts) ??
    settingsRefusal(cluster, new Map(hosts.map(({ node, state }) => [node.name, state])));
  if (refusal !== undefined) return err(refusal);
  return ok({ first: first.node.name, file: first.state.restoring?.file ?? '', is_created: first.state.joined });
}

type Wanted = Pick<RuleCluster, 'endpoint' | 'kubernetes_version'> &
  Pick<BackupCluster, 'encryption_file' | 'kubeadm_config'>;

/** Returns why an intact backup of this cluster cannot become the control plane that the inventory describes. */
export function backupRefusal(
  cluster: Wanted,
  backup: OpenedBackup,
  begun: RestoreMark | undefined,
): Refusal | undefined {
  const { kubernetes_version: version, encryption_file: keys } = backup.manifest;
  if (begun !== undefined && begun.id !== backup.id) {
    return {
      message: `The restore has begun with another backup, "${begun.file}"`,
      help: 'Go on with that one. To start over, reinstall the new control planes',
    };
  }
  if (backup.absent.length > 0) {
    return {
      message: `The backup lacks ${someOf(backup.absent)}, which the control planes did not have either`,
      help: 'Create one control plane with the certificates of your CA and the files of the backup, then run "hlb restore"',
    };
  }
  if (backup.authorities > 1) {
    return {
      message: `Expected one certificate in ca.crt of the backup, found ${backup.authorities}: it was made during a rotation of the CA`,
      help: 'Name a backup from before or after the rotation with "-e snapshot=FILE"',
    };
  }
  const differing = (what: string, found: string, wanted: string): Refusal => ({
    message: `The backup has ${what} ${found}, and the inventory says ${wanted}`,
    help: 'Restore with the settings of the backup, and change them afterwards',
  });
  if (version !== cluster.kubernetes_version.replace(/[-+].*/, ''))
    return differing('Kubernetes', version, cluster.kubernetes_version);
  if (backup.endpoint !== cluster.endpoint) return differing('the endpoint', backup.endpoint, cluster.endpoint);
  const named = keysFileOf(cluster);
  return keys === '' || keys === named ? undefined : differing('its encryption keys in', keys, named);
}

/** Whatever else is wrong meanwhile follows from it, so it is the only finding. */
export function unfinishedRestore(hosts: readonly Host[]): Finding | undefined {
  const marked = markedOf(hosts);
  if (marked === undefined) return undefined;
  const reason = `all control planes were lost, and the restore of ${marked.state.restoring?.file} has not finished`;
  return { host: marked.node.name, kind: 'broken', playbook: 'restore-cluster.yml', reason };
}
