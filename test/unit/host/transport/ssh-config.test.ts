import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createSshConfigReader } from '../../../../src/host/transport/ssh-config.ts';
import { requires } from '../../../rig/selection.ts';

const dir = mkdtempSync(join(tmpdir(), 'hlb-ssh-config-'));
afterAll(() => rmSync(dir, { recursive: true }));

interface Controller {
  readonly PATH: string | undefined;
  readonly hasConfig: boolean;
}

/** Returns the user or the error for each address, and the warnings. */
async function users(addresses: readonly string[], sshArgs: readonly string[], { PATH, hasConfig }: Controller) {
  const warnings: string[] = [];
  const reader = createSshConfigReader(
    { PATH },
    (message) => warnings.push(message),
    () => hasConfig,
  );
  const answers = await Promise.all(
    addresses.map(async (address) => {
      const found = await reader.read({ name: address, connection: 'ssh', address, sshArgs, connectTimeoutMs: 1000 });
      return found.ok ? found.value?.get('user')?.[0] : found.error;
    }),
  );
  return { answers, warnings };
}

describe('the configuration of ssh', () => {
  it('is read for each host, and an error for one host leaves the others', requires('ssh'), async () => {
    const file = join(dir, 'config');
    writeFileSync(file, 'Host web*\n  User web\nHost bad\n  Hostname %z\nHost *\n  User ops\n');
    const controller = { PATH: process.env['PATH'], hasConfig: true };
    expect(await users(['web1', 'bad', 'db1', 'ann@db1'], ['-F', file], controller)).toEqual({
      answers: ['web', expect.stringMatching(/^ssh -G failed: .*%z/), 'ops', 'ann'],
      warnings: [],
    });
  });
});

describe('a controller without ssh', () => {
  it('uses the inventory alone, and warns once if it has a ~/.ssh/config', async () => {
    const answers = [undefined, undefined];
    expect(await users(['a', 'b'], [], { PATH: dir, hasConfig: false })).toEqual({ answers, warnings: [] });
    expect(await users(['a', 'b'], [], { PATH: dir, hasConfig: true })).toEqual({
      answers,
      warnings: ["ssh is not installed here, so ~/.ssh/config is not read. Install OpenSSH's client"],
    });
  });

  it('refuses options of ssh instead of ignoring them', async () => {
    expect((await users(['a'], ['-J', 'gate'], { PATH: dir, hasConfig: false })).answers).toEqual([
      "ssh is not installed here, and only it reads ansible_ssh_common_args and ansible_ssh_extra_args. Install OpenSSH's client",
    ]);
  });

  it('accepts the two options that hlb reads itself', async () => {
    const options = ['-o', 'StrictHostKeyChecking=no', '-oUserKnownHostsFile /tmp/hosts'];
    expect((await users(['a'], options, { PATH: dir, hasConfig: false })).answers).toEqual([undefined]);
  });
});
