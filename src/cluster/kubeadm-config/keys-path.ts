import { posix } from 'node:path';
import { z } from 'zod';
import type { Json } from '../../core/value.ts';
import type { Fields } from '../model/differences.ts';
import type { ClusterModel } from '../model/settings/model.ts';
import { fieldsOf, pathOf, podEntries, podIn } from './fields.ts';

// The encryption keys are state of the cluster. A project names their file, and never has its content.

export const encryptionFlag = 'encryption-provider-config';

const Volume = z.object({ mountPath: z.string(), hostPath: z.string() });

export const mountsIn = (volumes: readonly Json[]) => volumes.flatMap((one) => Volume.safeParse(one).data ?? []);

/** Returns the file of the host from which an API server reads its keys, by its manifest or by a ClusterConfiguration. */
export function keysPathIn(fields: Fields): string | undefined {
  const valuesAt = (name: RegExp): readonly Json[] =>
    [...fields].flatMap(([field, value]) => (name.test(pathOf(field).join(' ')) ? value : []));
  const flag = valuesAt(new RegExp(`^(flag|field apiServer extraArgs) ${encryptionFlag}$`)).at(-1);
  if (typeof flag !== 'string' || flag === '') return undefined;
  return pathOnHost(flag, mountsIn(valuesAt(/^volume |^field apiServer extraVolumes$/)));
}

export function keysPathOfManifest(manifest: string | undefined): string | undefined {
  const pod = podIn(manifest ?? '');
  return pod && keysPathIn(fieldsOf(podEntries(pod)));
}

/** The API server also accepts the older name of the kind. */
export const isEncryptionConfiguration = (text: string): boolean =>
  /\bkind["']?\s*:\s*["']?EncryptionConfig(uration)?\b/.test(text);

/** Returns the path on the host of a path in a container with these mounts. */
export function pathOnHost(
  path: string,
  mounts: readonly { readonly mountPath: string; readonly hostPath: string }[],
): string {
  const [deepest] = mounts
    .filter(({ mountPath }) => `${path}/`.startsWith(posix.join(mountPath, '/')))
    .toSorted((one, other) => other.mountPath.length - one.mountPath.length);
  return deepest === undefined ? path : posix.resolve(deepest.hostPath, posix.relative(deepest.mountPath, path));
}

/** Returns where a control plane of this inventory has its encryption keys. */
export function keysFileOf({
  kubeadm_config: { apiServer },
  encryption_file,
}: Pick<ClusterModel, 'encryption_file' | 'kubeadm_config'>): string {
  const flag = apiServer?.extraArgs?.findLast(({ name }) => name === 'encryption-provider-config')?.value;
  return flag !== undefined ? pathOnHost(flag, apiServer?.extraVolumes ?? []) : encryption_file;
}
