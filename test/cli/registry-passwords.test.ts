import { describe, expect, it } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';

describe('the password of a registry', () => {
  it.each([
    ['hunter22', 'registries'],
    [`"{{ 'hunter' ~ 22 }}"`, 'hlb_node.registries'],
  ])('is hidden if it is written as %s, and a task prints %s', async (password, variable) => {
    const rig = await setupHlb({
      'hosts.yml': `control_plane:\n  hosts: {cp1: {ansible_connection: local}}\n  vars: {registries: {r.test: {username: puller, password: ${password}}}}`,
      'play.yml': `- {hosts: all, gather_facts: false, tasks: [debug: {var: ${variable}}]}`,
    });
    const { stdout, stderr } = await rig.hlb(['play', 'play.yml', '-i', 'hosts.yml']);
    expect(stdout).toContain('puller');
    expect(stdout + stderr).not.toContain('hunter22');
  });
});
