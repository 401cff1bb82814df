import { createServer } from 'node:net';
import { once } from 'node:events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Ran, setupHlb } from '../rig/hlb.ts';

async function played(variables: string, tasks: readonly object[], ...args: readonly string[]): Promise<Ran> {
  const { hlb } = await setupHlb({
    hosts: `[control_plane]\ncp1 ${variables}\n`,
    'play.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]),
  });
  return hlb(['play', 'play.yml', '-i', 'hosts', ...args]);
}

describe('timeout_factor', () => {
  const late = [{ shell: '(sleep 4; touch ~/late) >/dev/null 2>&1 &' }, { wait_for: { path: '~/late', timeout: 1 } }];
  const flaky = [{ shell: 'echo >>~/tries; [ $(wc -l <~/tries) -gt 3 ]', retries: 1, delay: 0 }];

  it.each([
    ['a wait', late],
    ['retries', flaky],
  ])('gives %s the time that a slow host needs', async (_, tasks) => {
    const slow = await played('ansible_connection=local', tasks, '-e', 'timeout_factor=20');
    expect(slow.code, slow.stdout + slow.stderr).toBe(0);
  });

  it('gives a login more time', async () => {
    const silent = createServer((socket) => socket.on('error', () => socket.destroy()).resume()).listen(0, '127.0.0.1');
    onTestFinished(() => void silent.close());
    await once(silent, 'listening');
    const address = silent.address();
    const host = `ansible_host=127.0.0.1 ansible_port=${typeof address === 'object' ? address?.port : ''}`;
    const { stdout } = await played(`${host} timeout_factor=2`, [{ ping: {} }], '--timeout', '1');
    expect(stdout).toMatch(/\b2 s\b/);
  });
});
