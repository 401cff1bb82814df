import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { unreadable } from '../../../src/cluster/encryption/stored-secrets.ts';
import { storedIn } from '../../../src/cluster/backup/steps/etcd_restore/scratch.ts';

/** What `etcdctl get -w json` printed of three objects that kube-apiserver 1.34.3 had encrypted with this key. */
const stored = storedIn(readFileSync(join(import.meta.dirname, '../../fixtures/etcd-encrypted-objects.txt'), 'utf8'));
const key = { name: 'key1', secret: btoa('0123456789abcdef'.repeat(2)) };
const otherSecret = { ...key, secret: btoa('x'.repeat(32)) };

const configuration = (provider: object, resources = ['*.']) => ({ resources: [{ resources, providers: [provider] }] });

describe.each(['aescbc', 'aesgcm', 'secretbox'])('An object that is encrypted with %s', (kind) => {
  const reasons = (given: unknown) =>
    stored.filter(({ value }) => value.includes(kind)).map((one) => unreadable(one, given));

  it('is readable with its key, also behind a newer one', () => {
    expect(reasons(configuration({ [kind]: { keys: [otherSecret, key] } }))).toEqual([undefined]);
  });

  it.each([
    ['a different secret of the same name', configuration({ [kind]: { keys: [otherSecret] } })],
    ['its secret under a different name', configuration({ [kind]: { keys: [{ ...key, name: 'key2' }] } })],
    ['its key for a different resource', configuration({ [kind]: { keys: [key] } }, ['pods'])],
    ['no configuration', undefined],
  ])('is unreadable with %s', (_, given) => {
    expect(reasons(given)).toEqual([expect.stringContaining(`needs the ${kind} key "key1"`)]);
  });
});

const secret = (text: string) => ({ key: '/registry/secrets/default/a', value: Buffer.from(text) });

it('An unencrypted object needs the provider identity once its resource is encrypted', () => {
  expect(unreadable(secret('k8s'), undefined)).toBeUndefined();
  expect(unreadable(secret('k8s'), configuration({ identity: {} }))).toBeUndefined();
  expect(unreadable(secret('k8s'), configuration({ aescbc: { keys: [key] } }))).toContain('"identity"');
});

it('An object of a KMS needs a provider of that name', () => {
  const reason = (name: string) => unreadable(secret('k8s:enc:kms:v2:vault:data'), configuration({ kms: { name } }));
  expect([reason('vault'), reason('other')]).toEqual([undefined, expect.stringContaining('kms key "vault"')]);
});
