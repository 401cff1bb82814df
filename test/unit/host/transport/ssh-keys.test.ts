import { generateKeyPairSync } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { createSshKeys } from '../../../../src/host/transport/ssh-keys.ts';
import { folder } from '../../../rig/run-play.ts';

const pem = generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ type: 'sec1', format: 'pem' });
const { dir, remove } = folder({ pasted: pem.toString().replaceAll('\n', '  \r\n'), other: 'no key\n' });
afterAll(remove);
const load = (name: string) => createSshKeys(undefined).load(join(dir, name), undefined);

it('reads a private key whose lines end with spaces, as after a copy from a terminal', async () => {
  expect(await load('pasted')).toMatchObject({ value: { type: 'ecdsa-sha2-nistp256' } });
});

it('says what a key file must contain', async () => {
  expect(await load('other')).toMatchObject({ error: expect.stringContaining('BEGIN OPENSSH PRIVATE KEY') });
});
