import { readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { describe, expect, it, onTestFinished } from 'vitest';
import { exitCodes } from '../../src/core/exit-codes.ts';
import { setupHlb } from '../rig/hlb.ts';
import { noSshd, type Sshd, type SshdOptions, startSshd } from '../rig/sshd.ts';

/** The number of the message with the host's key, its half of the secret and its signature (RFC 5656, section 7.1). */
const keyExchangeReply = 31;

/** Returns the offset of the last byte of each of the three fields of that message; none if it is not in `data`. */
function fieldEnds(data: Buffer): readonly number[] {
  let at = data.toString('latin1', 0, 4) === 'SSH-' ? data.indexOf('\n') + 1 : 0;
  while (at + 5 < data.length && data[at + 5] !== keyExchangeReply) at += 4 + data.readUInt32BE(at);
  if (at + 5 >= data.length) return [];
  at += 6;
  return [0, 1, 2].map(() => {
    at += 4 + data.readUInt32BE(at);
    return at - 1;
  });
}

/** Starts a proxy for sshd that flips a bit in one field of its key exchange. Returns its port. */
async function startForger(sshd: Sshd, field: number): Promise<number> {
  const server = createServer((near) => {
    const far = connect(sshd.port, '127.0.0.1');
    let isForged = false;
    near.pipe(far);
    far.on('data', (data: Buffer) => {
      const at = isForged ? undefined : fieldEnds(data)[field];
      if (at !== undefined) data.writeUInt8(data.readUInt8(at) ^ 1, at);
      isForged ||= at !== undefined;
      near.write(data);
    });
    for (const socket of [near, far]) socket.on('error', () => undefined).on('close', () => near.destroy());
  });
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const address = server.address();
  return typeof address === 'object' && address !== null ? address.port : 0;
}

/** Runs a command with the bundled hlb, directly or through a proxy that forges a field of the key exchange. */
async function runOn(options: SshdOptions, forged?: number) {
  await using sshd = await startSshd(options);
  const port = forged === undefined ? sshd.port : await startForger(sshd, forged);
  writeFileSync(sshd.knownHosts, readFileSync(sshd.knownHosts, 'utf8').replaceAll(`:${sshd.port} `, `:${port} `));
  const host = `w1 ansible_host=127.0.0.1 ansible_port=${port} ansible_user=${sshd.user} ansible_ssh_private_key_file=${sshd.keyFile} ansible_ssh_common_args="-o UserKnownHostsFile=${sshd.knownHosts}"`;
  const { hlb } = await setupHlb({ hosts: `${host}\n` });
  return await hlb(['run', 'all', '-i', 'hosts', '-a', 'expr 40 + 2']);
}

describe.skipIf(noSshd !== undefined)('ssh2 as the bundle has edited it', () => {
  it.for([
    'KexAlgorithms curve25519-sha256',
    'KexAlgorithms ecdh-sha2-nistp256',
    'Ciphers aes256-gcm@openssh.com',
    'Ciphers aes128-ctr',
    'Ciphers chacha20-poly1305@openssh.com',
  ])('logs in to an sshd with %s', async (line) => {
    expect(await runOn({ config: [line] })).toMatchObject({ code: 0, stdout: expect.stringContaining('42') });
  });

  it.for(['ed25519', 'ecdsa', 'rsa'] as const)(
    'accepts a host key of type %s only with its signature',
    async (type) => {
      expect((await runOn({ hostKeys: [type] })).code).toBe(0);
      const { code, stdout } = await runOn({ hostKeys: [type] }, 2);
      expect([code, stdout]).toEqual([
        exitCodes.unreachable,
        expect.stringMatching(/signature\s+verification\s+failed/),
      ]);
    },
  );

  it('refuses a half of the secret that the host has not signed', async () => {
    const { code, stdout } = await runOn({}, 1);
    expect([code, stdout]).toEqual([exitCodes.unreachable, expect.stringMatching(/signature\s+verification\s+failed/)]);
  });
});
