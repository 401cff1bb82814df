import { z } from 'zod';
import type { Json } from '../../core/value.ts';
import { pathOnHost } from '../backup/contents.ts';
import type { Fields } from './differences.ts';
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
