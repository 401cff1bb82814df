import { describe, expect, it } from 'vitest';
import {
  configurationOf,
  encryptionWork,
  hasLoaded,
  keyName,
  mayHavePlainText,
  nextRotation,
  type Provider,
  phases,
  plainText,
  providersFor,
  providersIn,
  summaryOf,
  withLaterKey,
} from '../../../src/cluster/encryption/keys.ts';

const now = Date.parse('2026-06-01T12:00:00Z') / 1000;
const key = { name: keyName(now), secret: 'bmV3' };
const identity = { identity: {} };
const fresh = { secretbox: { keys: [key] } };
const old = { secretbox: { keys: [{ name: keyName(now - 90 * 86_400), secret: 'b2xk' }] } };
const foreign = { aescbc: { keys: [{ name: 'key1', secret: 'aGFuZA==' }] } };

function rotation(days: number, ...files: readonly (readonly Provider[])[]) {
  const controlPlanes = files.map((providers, at) => ({ host: `cp${at + 1}`, providers: providers.map(summaryOf) }));
  return nextRotation(controlPlanes, now, days);
}

describe('the restore of a backup', () => {
  it('makes a later rotation pending again, also when it is repeated', () => {
    const restored = withLaterKey([old, identity], [fresh, identity]) ?? [];
    expect(restored).toEqual([old, identity, fresh]);
    for (const mustEncrypt of [true, undefined])
      expect(encryptionWork(restored.map(summaryOf), mustEncrypt)?.reason).toContain('is unfinished');
    expect(withLaterKey([old, identity], restored)).toEqual(restored);
    expect(withLaterKey([foreign], [fresh, identity])).toEqual([foreign, fresh]);
  });

  it('takes the keys of the backup if there was no rotation since', () => {
    for (const present of [[fresh, identity], [old, identity], [foreign], plainText])
      expect(withLaterKey([fresh, identity], present)).toBeUndefined();
  });
});

describe('a rotation', () => {
  it('starts where no control plane has a key of hlb', () => {
    expect(rotation(90, plainText, plainText).next).toBe('start');
    expect(rotation(90, [foreign, identity]).next).toBe('start');
  });

  it('starts when the key has reached its age, and at once with 0 days', () => {
    expect(rotation(91, [old, identity]).next).toBe('nothing');
    expect(rotation(90, [old, identity])).toEqual({
      next: 'start',
      reason: 'the key hlb-20260303T120000 is at least 90 days old',
    });
    expect(rotation(0, [fresh, identity]).next).toBe('start');
  });

  it.each([[plainText], [[old, identity]], [[foreign]]])('continues with its key after every interruption', (first) => {
    let behind: readonly Provider[] = first;
    for (const phase of phases) {
      const ahead = providersFor(phase, behind, key);
      if (JSON.stringify(behind) !== JSON.stringify(ahead))
        expect(rotation(0, behind, ahead), phase).toMatchObject({ next: 'continue', key: key.name });
      behind = ahead;
    }
    expect(rotation(90, behind, behind).next).toBe('nothing');
  });

  it('takes the key from a control plane that has it', () => {
    expect(rotation(90, [old, identity], [old, identity, fresh])).toMatchObject({ holder: 'cp2' });
  });

  it('is unfinished while control planes have different keys of one name', () => {
    const other = { secretbox: { keys: [{ ...key, secret: 'b3RoZXI=' }] } };
    expect(rotation(90, [fresh, identity], [other, identity]).next).toBe('continue');
  });
});

describe('the phases', () => {
  it('add the key last, move it to the front, and only then remove the others', () => {
    expect(providersFor('decrypt', [old, identity], key)).toEqual([old, identity, fresh]);
    expect(providersFor('encrypt', [old, identity, fresh], key)).toEqual([fresh, old, identity]);
    expect(providersFor('only', [fresh, old, identity], key)).toEqual([fresh, identity]);
  });

  it('never move the key back when they run again', () => {
    expect(providersFor('decrypt', [fresh, old, identity], key)).toEqual([fresh, old, identity]);
  });
});

describe('a configuration', () => {
  it('is read as it was written', () => {
    expect(providersIn(configurationOf([foreign, fresh, identity]))).toMatchObject({
      value: [foreign, fresh, identity],
    });
  });

  it.each([
    ['KMS', [{ resources: ['secrets'], providers: [{ kms: { name: 'vault' } }] }]],
    ['more than Secrets', [{ resources: ['secrets', 'configmaps'], providers: [fresh] }]],
    ['two lists', [1, 2].map(() => ({ resources: ['secrets'], providers: [fresh] }))],
  ])('with %s is refused', (_, resources) => {
    expect(providersIn({ resources }).ok).toBe(false);
  });
});

it('"encrypt_secrets" makes a rotation due until Secrets are encrypted, whatever the age of the key', () => {
  const due = (...providers: readonly Provider[]) => encryptionWork(providers.map(summaryOf), true)?.reason;
  expect(due(identity)).toContain('plain text');
  expect(due(identity, fresh)).toContain('plain text');
  expect(due(fresh, old, identity)).toContain('unfinished');
  expect(due(old, identity)).toBeUndefined();
  expect(due(foreign)).toBeUndefined();
});

it('a cluster that stores plain text is offered the encryption, and "encrypt_secrets: false" is never ignored', () => {
  const work = (wanted: boolean | undefined, ...providers: readonly Provider[]) =>
    encryptionWork(providers.map(summaryOf), wanted);
  expect(work(undefined, identity)).toEqual({
    kind: 'optional',
    reason: expect.any(String),
    advice: expect.stringContaining('encrypt_secrets'),
  });
  expect([work(false, identity), work(undefined, fresh, identity), work(false, foreign)]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
  expect(work(false, fresh, identity)?.kind).toBe('refused');
});

it('the first encryption stays pending, with plain text in etcd, until its last phase', () => {
  let present = plainText;
  for (const phase of ['decrypt', 'encrypt', 'decrypt', 'encrypt'] as const) {
    present = providersFor(phase, present, key);
    expect([rotation(90, present).next, mayHavePlainText(present.map(summaryOf))], phase).toEqual(['continue', true]);
  }
  present = providersFor('only', present, key);
  expect([rotation(90, present).next, mayHavePlainText(present.map(summaryOf))]).toEqual(['nothing', false]);
  expect(mayHavePlainText(providersFor('encrypt', [old, identity], key).map(summaryOf))).toBe(false);
});

describe('an API server has loaded its file', () => {
  const file = { sha256: 'abc123', changedAt: 1000.5 };
  const controller = 'apiserver_encryption_config_controller';
  const started = (at: string): string => `process_start_time_seconds ${at}`;
  const reloaded = (status: string, at: string): string =>
    `${started('900')}\n${controller}_automatic_reload_last_timestamp_seconds{apiserver_id_hash="x",status="${status}"} ${at}`;

  it('if it reports the hash of the file, whenever it started', () => {
    const reports = (hash: string): string =>
      `${started('2000')}\n${controller}_last_config_info{hash="sha256:${hash}"} 1`;
    expect(hasLoaded(reports('abc123'), file)).toBe(true);
    expect(hasLoaded(reports('def456'), file)).toBe(false);
  });

  it('before 1.34, if it has started or reloaded since the change', () => {
    expect(hasLoaded(started('1.0006e+03'), file)).toBe(true);
    expect(hasLoaded(reloaded('success', '1001'), file)).toBe(true);
    expect(hasLoaded(reloaded('success', '1000.4'), file)).toBe(false);
    expect(hasLoaded(reloaded('failure', '1001'), file)).toBe(false);
  });
});
