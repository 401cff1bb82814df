import { posix } from 'node:path';
import { z } from 'zod';
import type { Json } from '../../core/value.ts';
import type { Fields } from '../differences.ts';
import type { ClusterModel } from '../model.ts';
import { clusterEntries, fieldsOf, Mapping, pathOf, podEntries, podIn } from './fields.ts';

// The encryption keys are state of the cluster. A project names their file, and never has its content.

export const encryptionFlag = 'encryption-provider-config';

const Volume = z.object({ mountPath: z.string(), hostPath: z.string() });

/** Returns where a path of a container is on its host; undefined if none of these volumes holds it. */
export function pathOnHost(path: string, volumes: readonly Json[]): string | undefined {
  const [volume] = volumes
    .flatMap((one) => Volume.safeParse(one).data ?? [])
    .filter(({ mountPath }) => !posix.relative(mountPath, path).startsWith('..'))
    .toSorted((one, other) => other.mountPath.length - one.mountPath.length);
  return volume && posix.join(volume.hostPath, posix.relative(volume.mountPath, path));
}

/** Returns the file of the host from which an API server reads its keys, by its manifest or by a ClusterConfiguration. */
export function keysPathIn(fields: Fields<Json>): string | undefined {
  const valuesAt = (name: RegExp): readonly Json[] =>
    [...fields].flatMap(([field, value]) => (name.test(pathOf(field).join(' ')) ? value : []));
  const flag = valuesAt(new RegExp(`^(flag|field apiServer extraArgs) ${encryptionFlag}$`)).at(-1);
  if (typeof flag !== 'string' || flag === '') return undefined;
  return pathOnHost(flag, valuesAt(/^volume |^field apiServer extraVolumes$/)) ?? posix.normalize(flag);
}

export function keysPathOfManifest(manifest: string | undefined): string | undefined {
  const pod = podIn(manifest ?? '');
  return pod && keysPathIn(fieldsOf(podEntries(pod)));
}

export const keysPathOfInventory = (cluster: Pick<ClusterModel, 'encryption_file' | 'kubeadm_config'>): string =>
  keysPathIn(fieldsOf(clusterEntries(Mapping.parse(cluster.kubeadm_config)))) ?? cluster.encryption_file;

/** The API server also accepts the older name of the kind. */
export const isEncryptionConfiguration = (text: string): boolean =>
  /\bkind["']?\s*:\s*["']?EncryptionConfig(uration)?\b/.test(text);
