import { createPrivateKey, createPublicKey, sign, verify, X509Certificate } from 'node:crypto';
import { z } from 'zod';
import { err, ok, type Result, tried } from '../../core/result.ts';
import { someOf } from '../../core/some-of.ts';
import type { Content } from '../../host/change.ts';
import { hashOf } from '../../host/content.ts';
import { parseGoJson } from '../../host/go-json.ts';
import type { Refusal } from '../membership/create-or-join.ts';
import { trustedFile } from '../model/backup-places.ts';
import { certificateFingerprints, clusterCa } from '../model/certificate.ts';
import { authorityFiles, BackupManifest, backupFormat, type OpenedBackup, timeInName } from './contents.ts';

/**
 * Whether a backup is whole and authentic. Anyone can encrypt a file to a public key, but age seals a file as a whole. So a
 * backup that contains the private key of the cluster's CA was made by somebody who had that key.
 */

export const trustedIn = (text: string, cluster: string): readonly string[] =>
  [...text.matchAll(/^[ \t]*(\w{64})[^\S\r\n]+(.*?)\s*$/gm)].flatMap(([, fingerprint = '', name]) =>
    name === cluster ? fingerprint.toLowerCase() : [],
  );

/** Precedes the creation of a cluster. The CAs above it still vouch for backups, but they belong to former clusters. */
const newClusterLine = (cluster: string): string => `# A new cluster ${cluster} begins here.\n`;

/** Returns the CAs by which the project recognizes its cluster. None is known until the newest cluster has its own line. */
export function ownCasIn(text: string, cluster: string): readonly string[] {
  const newest = text.split(newClusterLine(cluster).trimEnd()).at(-1) ?? '';
  // A restore can bring a former cluster back.
  return trustedIn(newest, cluster).length === 0 ? [] : trustedIn(text, cluster);
}

/** Returns what must be appended to the text of that file before a cluster is created. */
export const newClusterText = (text: string, cluster: string): string =>
  ownCasIn(text, cluster).length === 0 ? '' : (text.endsWith('\n') ? '' : '\n') + newClusterLine(cluster);

/** Returns what must be appended to the text of that file so that it lists these CAs. */
export const trustingText = (text: string, cluster: string, pem: string): string =>
  trustingLines(text, cluster, certificateFingerprints(pem));

export function trustingLines(text: string, cluster: string, fingerprints: readonly string[]): string {
  const missing = fingerprints.filter((one) => !ownCasIn(text, cluster).includes(one));
  if (missing.length === 0) return '';
  const head = '# hlb recognizes the cluster and its backups by these CAs. Commit this file; it has no secret.\n';
  return (text === '' ? head : text.endsWith('\n') ? '' : '\n') + missing.map((one) => `${one} ${cluster}\n`).join('');
}

/** The files of a decrypted backup, by their names in the archive. */
export type Archive = ReadonlyMap<string, { readonly content: Content; readonly mode: number }>;

/** The fingerprints of the CAs that are known apart from the backup. */
export interface Owner {
  readonly cluster_name: string;
  readonly project: readonly string[];
  /** The CA of the cluster, and that of etcd, on the control plane that gets the backup. Both are empty on a new machine. */
  readonly controlPlane: readonly string[];
  readonly etcd: readonly string[];
  /** The public key of ServiceAccount tokens on that control plane. It vouches for the backups of a cluster with an external CA. */
  readonly accountKey?: string;
  /** After the loss of all control planes: the CA of each host. */
  readonly nodes: Readonly<Record<string, readonly string[]>>;
}

function bytesOf(archive: Archive, name: string): Uint8Array {
  const content = archive.get(name)?.content;
  return content?.kind === 'bytes' ? content.bytes : new Uint8Array();
}

const textOf = (archive: Archive, name: string): string => new TextDecoder().decode(bytesOf(archive, name));

/** Returns the files that a cluster with an external CA or etcd does without, and that the backup has never had. */
const absentIn = (archive: Archive): string[] =>
  authorityFiles.filter(
    (path) =>
      /ca\.key$|\/etcd\//.test(path) && !archive.has(`files${path}`) && !textOf(archive, 'SHA256SUMS').includes(path),
  );

function damageOf(archive: Archive, { encryption_file }: BackupManifest): string | undefined {
  const sums = [...textOf(archive, 'SHA256SUMS').matchAll(/^(\w{64}) {2}\.\/(.+)$/gm)].map(([, sum, name = '']) => ({
    sum,
    name,
  }));
  const files = [...authorityFiles, encryption_file]
    .filter((path) => path !== '' && !absentIn(archive).includes(path))
    .map((path) => `files${path}`);
  const needed = new Set(['SHA256SUMS', 'etcd.db', ...files, ...sums.map(({ name }) => name)]);
  const missing = [...needed].filter((name) => !archive.has(name));
  if (missing.length > 0) return `it is incomplete: it lacks ${someOf(missing)}`;
  const damaged = sums.filter(({ name, sum }) => archive.get(name)?.content.sha256 !== sum).map(({ name }) => name);
  if (damaged.length > 0) return `it is damaged: the checksum of ${someOf(damaged)} is wrong`;
  const snapshot = bytesOf(archive, 'etcd.db');
  const isWhole = hashOf('sha256', snapshot.subarray(0, -32)) === Buffer.from(snapshot.subarray(-32)).toString('hex');
  return isWhole ? undefined : 'it is damaged: its snapshot does not end with its sha256 checksum';
}

/** Only a signature shows that: a key file can contain the public numbers of any certificate beside made-up private ones. */
function isKeyOf(certificateOrPublicKey: string, key: string): boolean {
  const message = Buffer.from('hlb backup');
  const signature = () => sign(null, message, createPrivateKey(key));
  return tried(() => verify(null, message, createPublicKey(certificateOrPublicKey), signature())) === true;
}

const anotherBackup = 'Name another backup with "-e snapshot=FILE"';

/** `held` are the CAs whose key the backup contains, and `etcd` is its CA of etcd. */
function ownerRefusal(held: readonly string[], etcd: readonly string[], owner: Owner): Refusal | undefined {
  const isAmong = (known: readonly string[]): boolean => held.some((one) => known.includes(one));
  if (held.length === 0) {
    const message = 'it is forged or damaged: its ca.key is not the key of its certificate authority';
    return { message, help: `Check who can write to its folder. ${anotherBackup}` };
  }
  const nodes = Object.entries(owner.nodes).filter(([, ca]) => ca.length > 0);
  const others = nodes.filter(([, ca]) => !isAmong(ca)).map(([host]) => host);
  // A rotation keeps the CA of etcd, so that CA tells a former CA from that of an earlier cluster with the same name.
  const isOtherEtcd = owner.etcd.length > 0 && !etcd.some((one) => owner.etcd.includes(one));
  if (isOtherEtcd && !isAmong(owner.controlPlane)) others.push('this control plane');
  if (others.length > 0)
    return {
      message: `it belongs to another cluster: its certificate authority is not that of ${someOf(others)}`,
      help: anotherBackup,
    };
  // Workers are not trusted, so they vouch only all together, and only if the project knows no CA.
  if (isAmong([...owner.controlPlane, ...owner.project]) || (owner.project.length === 0 && nodes.length > 0))
    return undefined;
  return {
    message: 'it may be forged: neither the cluster nor the project knows its certificate authority',
    help: `Compare the fingerprint with that of the CA in a kubeconfig of yours. If they are equal, add the line "${held[0]} ${owner.cluster_name}" to ${trustedFile} beside the inventory`,
  };
}

/** The newest backup is chosen by its name, which a writer of the folder can give to an old one. */
function renamingRefusal(name: string, { created }: BackupManifest): Refusal | undefined {
  if (!(timeInName(name) - Date.parse(created) > 3_600_000)) return undefined;
  const named = new Date(timeInName(name)).toISOString().replace('.000', '');
  return {
    message: `its name has the time ${named}, but it was made at ${created}`,
    help: 'If you want this backup, remove the time from its name, and pass it with "-e snapshot=FILE"',
  };
}

/** Judges the decrypted backup with this file name. */
export function judgeBackup(name: string, archive: Archive, owner: Owner): Result<Omit<OpenedBackup, 'path'>, Refusal> {
  const json = parseGoJson(textOf(archive, 'manifest.json'));
  const format = z.object({ format: z.number() }).safeParse(json).data?.format ?? backupFormat;
  if (format !== backupFormat)
    return err({ message: `it has the format ${format}, expected ${backupFormat}`, help: 'Use a newer hlb' });
  const manifest = BackupManifest.safeParse(json).data;
  if (manifest === undefined) return err({ message: 'it has no readable manifest.json', help: anotherBackup });
  const damage = damageOf(archive, manifest);
  if (damage !== undefined) return err({ message: damage, help: anotherBackup });
  const inFile = (path: string): string => textOf(archive, `files/etc/kubernetes/${path}`);
  const authorities =
    textOf(archive, `files${clusterCa}`).match(/-----BEGIN CERTIFICATE-----[\w+/=\s]+-----END CERTIFICATE-----/g) ?? [];
  const absent = absentIn(archive);
  const hasExternalCa = absent.includes('/etc/kubernetes/pki/ca.key');
  if (hasExternalCa && !isKeyOf(owner.accountKey ?? '', inFile('pki/sa.key')))
    return err({
      message: 'it has no ca.key, as with an external CA, and its sa.key is not that of this control plane',
      help: 'Such a backup restores only the etcd of control planes that still have their certificates',
    });
  const held = authorities
    .filter((one) => hasExternalCa || isKeyOf(one, inFile('pki/ca.key')))
    .flatMap((one) => hashOf('sha256', new X509Certificate(one).raw));
  const refusal =
    ownerRefusal(held, certificateFingerprints(inFile('pki/etcd/ca.crt')), owner) ?? renamingRefusal(name, manifest);
  if (refusal !== undefined) return err(refusal);
  return ok({
    id: archive.get('SHA256SUMS')?.content.sha256 ?? '',
    endpoint: /^ +server: https:\/\/(\S+)/m.exec(inFile('admin.conf'))?.[1] ?? '',
    authorities: authorities.length,
    absent,
    manifest,
  });
}
