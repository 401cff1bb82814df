import { z } from 'zod';
import { err, ok, type Result } from '../core/result.ts';
import { someOf } from '../core/some-of.ts';
import { certificateFingerprints } from '../ha/certificate.ts';
import { parseGoJson } from '../host/go-json.ts';
import { filesOfOperator } from './kubeadm-config/needed-files.ts';
import { ClusterModel } from './model.ts';
import { count, text } from './state.ts';

/** What a backup contains, and when it may be restored. docs/guide/backups.md describes the format. */

export const backupFormat = 1;

export const BackupManifest = z.object({
  cluster_name: text('Name of the cluster'),
  host: text('Host name of the control plane that made the backup'),
  created: text('Time at which it was made, such as 2026-01-02T03:04:05Z'),
  kubernetes_version: text('Version of the API server'),
  etcd_image: text('Image of etcd'),
  encryption_file: text('Path of the keys that encrypt the Secrets; empty without them'),
});
export type BackupManifest = z.output<typeof BackupManifest>;

/** A backup that is unpacked on a host, and intact. */
export const OpenedBackup = z.object({
  path: text('With `opened`: its folder on the host'),
  id: text('With `opened`: a checksum of all its content'),
  endpoint: text('With `opened`: the address at which the nodes reached the API'),
  authorities: count('With `opened`: the number of certificates in its ca.crt'),
  manifest: BackupManifest.meta({
    description: `With \`opened\`: ${Object.keys(BackupManifest.shape)
      .map((name) => `\`${name}\``)
      .join(', ')}`,
  }),
});
export type OpenedBackup = z.output<typeof OpenedBackup>;

/** No other file can replace these. kubeadm issues all other certificates from them. */
export const authorityFiles: readonly string[] = [
  ...['ca', 'front-proxy-ca', 'etcd/ca'].flatMap((name) => [`${name}.crt`, `${name}.key`]),
  'sa.key',
  'sa.pub',
].map((name) => `/etc/kubernetes/pki/${name}`);

/** The fields of `hlb_cluster` that a backup depends on. */
export const BackupCluster = z.object(
  ClusterModel.pick({ backup_recipients: true, cluster_name: true, encryption_file: true, kubeadm_config: true }).shape,
);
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

export interface Owner {
  readonly cluster_name: string;
  /** The fingerprints of the cluster's CA by host; none for a host outside the cluster. */
  readonly ca: Readonly<Record<string, readonly string[]>>;
}

/**
 * Judges an unpacked backup by a listing of its manifest, its CA and the output of `sha256sum -c`. The error continues a
 * sentence that begins with the name of the backup.
 */
export function judgeBackup(listing: string, owner: Owner): Result<BackupManifest, string> {
  const lines = listing.split('\n');
  const json = parseGoJson(lines[0] ?? '');
  const format = z.object({ format: z.number() }).safeParse(json).data?.format ?? backupFormat;
  if (format !== backupFormat) return err(`has the format ${format}, expected ${backupFormat}: use a newer hlb`);
  const manifest = BackupManifest.safeParse(json).data;
  if (manifest === undefined) return err('is no backup of hlb: it has no readable manifest.json');
  const checked = (result: RegExp): readonly string[] => lines.flatMap((line) => result.exec(line)?.[1] ?? []);
  const damaged = checked(/^\.\/(.+): FAILED$/);
  if (damaged.length > 0) return err(`is damaged: the checksum of ${someOf(damaged)} is wrong`);
  const files = [...authorityFiles, manifest.encryption_file].filter(Boolean).map((path) => `files${path}`);
  const intact = checked(/^\.\/(.+): OK$/);
  const missing = new Set([...checked(/^\.\/(.+): FAILED .+/), 'manifest.json', 'etcd.db', ...files]);
  for (const name of intact) missing.delete(name);
  if (missing.size > 0) return err(`is incomplete: it lacks ${someOf([...missing])}`);
  const own = certificateFingerprints(listing);
  const members = Object.entries(owner.ca).filter(([, ca]) => ca.length > 0);
  const others = members.filter(([, ca]) => !ca.some((one) => own.includes(one))).map(([host]) => host);
  if (others.length > 0)
    return err(`belongs to another cluster: its certificate authority is not that of ${someOf(others)}`);
  if (members.length === 0 && manifest.cluster_name !== owner.cluster_name)
    return err(`belongs to the cluster "${manifest.cluster_name}", and "cluster_name" is "${owner.cluster_name}"`);
  return ok(manifest);
}
