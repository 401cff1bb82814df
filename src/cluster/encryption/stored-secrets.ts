import { createDecipheriv } from 'node:crypto';
import { xsalsa20poly1305 } from '@noble/ciphers/salsa.js';
import { z } from 'zod';
import { tried } from '../../core/result.ts';

/** Whether an API server could read what etcd stores: https://github.com/kubernetes/apiserver/tree/v0.34.0/pkg/storage/value/encrypt */

/** An object as etcd has it, under a key such as /registry/secrets/default/name. */
export interface Stored {
  readonly key: string;
  readonly value: Buffer;
}

export const isEncrypted = ({ value }: Stored): boolean => value.toString('latin1').startsWith('k8s:enc:');

const Provider = z.object({
  name: z.string().optional(),
  keys: z.array(z.object({ name: z.string(), secret: z.string() })).default([]),
});
const Configuration = z.object({
  resources: z.array(z.object({ resources: z.array(z.string()), providers: z.array(z.record(z.string(), Provider)) })),
});

/** Throws if the key is wrong. aescbc may return noise instead, since it has no authentication. */
function decrypt(kind: string, secret: Buffer, { key, value }: Stored): Uint8Array {
  if (kind === 'secretbox') return xsalsa20poly1305(secret, value.subarray(0, 24)).decrypt(value.subarray(24));
  const bits = secret.length === 16 ? 128 : secret.length === 24 ? 192 : 256;
  const decipher =
    kind === 'aescbc'
      ? createDecipheriv(`aes-${bits}-cbc`, secret, value.subarray(0, 16))
      : createDecipheriv(`aes-${bits}-gcm`, secret, value.subarray(0, 12))
          .setAAD(Buffer.from(key))
          .setAuthTag(value.subarray(-16));
  const data = kind === 'aescbc' ? value.subarray(16) : value.subarray(12, -16);
  return Buffer.concat([decipher.update(data), decipher.final()]);
}

function decrypts(kind: string, secret: string, stored: Stored): boolean {
  const plain = tried(() => decrypt(kind, Buffer.from(secret, 'base64'), stored));
  // An object is stored as protobuf with this magic number, or as JSON.
  return plain !== undefined && /^(k8s|\{")/.test(Buffer.from(plain).toString('latin1', 0, 3));
}

/**
 * Returns why an API server with this EncryptionConfiguration, or with none, cannot read an object of the core group;
 * undefined if it can. Only a KMS can try its keys, so its name must do. The reason contains no key and no value.
 */
export function unreadable({ key, value }: Stored, configuration: unknown): string | undefined {
  const resource = key.split('/').at(-3) ?? '';
  const entry = Configuration.safeParse(configuration).data?.resources.find(({ resources }) =>
    resources.some((one) => [resource, '*.', '*.*'].includes(one)),
  );
  const [prefix = '', kind = 'identity', name] = /^k8s:enc:(\w+):v\d:([^:]+):/.exec(value.toString('latin1')) ?? [];
  const providers = entry?.providers.flatMap((one) => one[kind] ?? []) ?? [];
  if (kind === 'identity')
    return entry === undefined || providers.length > 0
      ? undefined
      : `${key} is not encrypted, and needs the provider "identity"`;
  const data = { key, value: value.subarray(prefix.length) };
  const isReadable = providers.some((provider) =>
    kind === 'kms'
      ? provider.name === name
      : provider.keys.some((one) => one.name === name && decrypts(kind, one.secret, data)),
  );
  return isReadable ? undefined : `${key} needs the ${kind} key "${name}" as it was at the time of the backup`;
}
