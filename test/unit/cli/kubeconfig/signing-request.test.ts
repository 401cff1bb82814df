import { execFileSync, spawnSync } from 'node:child_process';
import { createPublicKey } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { newSigningRequest } from '../../../../src/cli/kubeconfig/signing-request.ts';

describe('a signing request', () => {
  it.each([
    { user: 'a', groups: [] },
    { user: 'zoë@example.org', groups: ['hlb:admin:zoë', 'viewers'] },
    // DER writes lengths from 128 and from 256 in other ways.
    ...[127, 128, 255, 256].map((length) => ({ user: 'a', groups: ['g'.repeat(length)] })),
  ])('is one that openssl verifies, with the user and the groups (%#)', ({ user, groups }) => {
    const { request } = newSigningRequest(user, groups);
    const args = 'req -noout -verify -subject -nameopt utf8,sep_comma_plus'.split(' ');
    const { stdout, stderr } = spawnSync('openssl', args, { input: request, encoding: 'utf8' });
    expect(stdout + stderr).toContain('verify OK');
    expect(stdout).toContain(`subject=${[...groups.map((group) => `O=${group}`), `CN=${user}`].join(',')}\n`);
  });

  it('asks for a certificate of its own key', () => {
    const { key, request } = newSigningRequest('alice', []);
    expect(execFileSync('openssl', ['req', '-noout', '-pubkey'], { input: request, encoding: 'utf8' })).toBe(
      createPublicKey(key).export({ type: 'spki', format: 'pem' }),
    );
  });
});
