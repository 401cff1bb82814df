import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';

const project = {
  'hlb.yml': 'inventory: inventory.yml\n',
  'inventory.yml': lines('control_plane:', '  hosts:', '    cp1: {ansible_host: 127.0.0.1, ansible_port: 1}'),
};
const keyFile = '.config/hlb/backup-key.txt';

describe('The first backup of a project without a key', () => {
  it('makes the key in a terminal, says where it is, and adds its public key to the inventory', async () => {
    const { onTerminal, read } = await setupHlb(project);
    const running = onTerminal(['backup']);
    await running.said('inventory.yml? [Y/n]');
    running.child.stdin?.write('y\r');
    const { stdout } = await running.ended;
    expect(stdout).toContain(keyFile);
    expect(stdout).not.toContain('Expected a public key');
    const [recipient = 'none'] = /age1\w+/.exec(await read(keyFile)) ?? [];
    expect(await read('inventory.yml')).toContain(`backup_recipients: [${recipient}]`);
  });

  it('is refused without a terminal, and makes no key that nobody would keep', async () => {
    const { hlb, dir } = await setupHlb(project);
    const { code, stdout, stderr } = await hlb(['backup']);
    expect([code, existsSync(join(dir, keyFile))], stdout + stderr).toEqual([3, false]);
    expect(stdout + stderr).toContain('Run "hlb backup" once in a terminal');
  });
});
