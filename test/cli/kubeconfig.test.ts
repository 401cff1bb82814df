import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';

// test/k8s/kubeconfig.ts has the cases that need a cluster.

const inventory = 'control_plane: {hosts: {cp1: , cp2: }, vars: {ansible_host: 127.0.0.1, ansible_port: 1}}\n';

describe('hlb kubeconfig', () => {
  it.each([
    ['--group system:masters', 'cannot be revoked'],
    ['--name system:kube-scheduler', 'cli/user-name'],
    ['--valid-for 9m', 'from 10m to 365d'],
    ['--valid-for 8', 'from 10m to 365d'],
    ['--server http://192.0.2.1', 'Expected a URL'],
    ['--server https://192.0.2.1 --tunnel', 'cannot be used with'],
    ['--output -', 'the kubeconfig is printed'],
    ['--context=', 'not empty'],
    ['--merge --output file', 'cannot be used with'],
  ])('refuses %s', async (args, reason) => {
    const { hlb } = await setupHlb({ 'hosts.yml': inventory });
    const ran = await hlb(['kubeconfig', '-i', 'hosts.yml', ...args.split(' ')]);
    expect(ran).toEqual({ code: 5, stdout: '', stderr: expect.stringContaining(reason) });
  });

  it('needs a control plane in the inventory', async () => {
    const { hlb } = await setupHlb({ 'hosts.yml': 'workers: {hosts: {w1: }}\n' });
    const ran = await hlb(['kubeconfig', '-i', 'hosts.yml']);
    expect(ran).toEqual({ code: 5, stdout: '', stderr: expect.stringContaining('control_plane') });
  });

  it('lists why each control plane does not answer, and writes nothing', async () => {
    const { hlb, dir } = await setupHlb({ 'hosts.yml': inventory });
    const { code, stdout, stderr } = await hlb(['kubeconfig', '-i', 'hosts.yml', '--merge', '--timeout', '1']);
    expect({ code, stdout }).toEqual({ code: 4, stdout: '' });
    expect(stderr).toMatch(/cp1: .*refused\n.*cp2: .*refused/);
    expect(existsSync(join(dir, '.kube'))).toBe(false);
  });
});
