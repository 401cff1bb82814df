import { describe, expect, it } from 'vitest';
import { keyName } from '../../../../src/cluster/encryption/keys.ts';
import { answered, unanswered } from '../../../../src/cluster/model/snapshot.ts';
import { now, planned, refusalsOf, type Scene } from './rig.ts';

const plain = [{ own_key: '', digest: 'identity' }];
const keyOfAge = (days: number) => [{ own_key: keyName(now - days * 86_400), digest: 'a' }, ...plain];

const rotated = (providers: typeof plain, { reloads = false, problem = '' } = {}, scene: Scene = {}) =>
  planned('rotate-encryption-key', {
    read: { keys: ({ name }) => answered({ host: name, providers, reloads, problem }) },
    ...scene,
  });

describe('a rotation of the encryption key', () => {
  it.each([
    ['the API servers reload the file', keyOfAge(100), { reloads: true }],
    ['the key is young', keyOfAge(10), {}],
    ['its first step will refuse the file', plain, { problem: 'it is not valid' }],
  ])('restarts nothing if %s', async (_, providers, more) => {
    expect(await rotated(providers, more)).toMatchObject({ findings: [], visits: [] });
  });

  it.each([
    ['only the API servers for an old key', keyOfAge(100), false],
    ['etcd too after plain Secrets', plain, true],
  ])('that needs new flags stops %s', async (_, providers, stops_etcd) => {
    expect((await rotated(providers)).visits).toMatchObject(
      ['cp1', 'cp2', 'cp3'].map((host) => ({ host, stops_api: true, stops_etcd })),
    );
  });

  it('is refused before the file is written if the restart has a downtime', async () => {
    expect(refusalsOf(await rotated(plain, {}, { hosts: ['cp1', 'w1'] }))).toEqual(['api/downtime']);
  });

  it('is refused if keys cannot be read', async () => {
    const plan = await planned('rotate-encryption-key', { limit: ['cp2'], read: { keys: () => unanswered('denied') } });
    expect(refusalsOf(plan)).toEqual(['cp2 host/unreadable']);
  });
});
