import { z } from 'zod';
import { filesOfOperator } from '../kubeadm-config/needed-files.ts';
import { ClusterModel } from '../model/settings/model.ts';
import { count, text } from '../model/snapshot.ts';

/** What a backup contains, and how long it is kept. */

export const backupFormat = 1;

export const BackupManifest = z.object({
  cluster_name: text('Name of the cluster'),
  host: text('Host name of the control plane that made the backup'),
  created: text('Time at which it was made, such as 2026-01-02T03:04:05Z'),
  kubernetes_version: text('Version of the API server'),
  encryption_file: text('Path of the keys that encrypt the Secrets; empty without them'),
});
export type BackupManifest = z.output<typeof BackupManifest>;

/** A backup that is whole and authentic, and whose snapshot is on a host. */
export const OpenedBackup = z.object({
  path: text('With `opened`: its folder on the host'),
  id: text('With `opened`: a checksum of all its content'),
  endpoint: text('With `opened`: the address at which the nodes reached the API'),
  authorities: count('With `opened`: the number of certificates in its ca.crt'),
  absent: z.array(z.string()).default([]).meta({
    description: 'With `opened`: the files of CAs that it lacks, because the cluster has an external CA or etcd',
  }),
  manifest: BackupManifest,
});
export type OpenedBackup = z.output<typeof OpenedBackup>;

/** No other file can replace these. kubeadm issues all other certificates from them. */
export const authorityFiles: readonly string[] = [
  ...['ca', 'front-proxy-ca', 'etcd/ca'].flatMap((name) => [`${name}.crt`, `${name}.key`]),
  'sa.key',
  'sa.pub',
].map((name) => `/etc/kubernetes/pki/${name}`);

/** The fields of `hlb_cluster` that a backup depends on. */
export const BackupCluster = ClusterModel.pick({
  backup_recipients: true,
  cluster_name: true,
  encryption_file: true,
  kubeadm_config: true,
});
export type BackupCluster = z.output<typeof BackupCluster>;

/** Returns the files and folders of a backup. A folder that a component may write to holds its logs, and is left out. */
export function backupPaths({ kubeadm_config: config, encryption_file }: BackupCluster): readonly string[] {
  const volumes = [config.apiServer, config.controllerManager, config.scheduler].flatMap(
    (section) => section?.extraVolumes ?? [],
  );
  const isRead = ({ readOnly, pathType }: (typeof volumes)[number]): boolean =>
    readOnly === true || pathType === 'File';
  const named = filesOfOperator({ control_plane_files: [], encryption_file }, JSON.stringify(config)).filter(
    (path) => !volumes.some(({ hostPath }) => hostPath === path),
  );
  return [...new Set(['/etc/kubernetes', ...volumes.filter(isRead).map(({ hostPath }) => hostPath), ...named])];
}

/** Returns the time in the name of a backup, in milliseconds since the epoch; NaN if it has none. */
export const timeInName = (name: string): number =>
  Date.parse(/\d{8}T\d{6}Z/.exec(name)?.[0].replace(/(....)(..)(..T..)(..)/, '$1-$2-$3:$4:') ?? '');

/** Of hlb's backups, oldest first, returns all but the last `keep`. The newest complete one stays too: only it has the keys. */
export const expiredBackups = (names: readonly string[], keep: number): readonly string[] =>
  names.slice(0, -keep).filter((name) => name !== names.findLast((one) => one.endsWith('.age')));
