import { describe, expect, it } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';

const play = (tasks: string): string => `- {hosts: localhost, gather_facts: false, tasks: [${tasks}]}`;

describe('A tree that was written for Ansible', () => {
  it('reads files below ~ of the controller', async () => {
    const rig = await setupHlb({
      'key.pub': 'from home',
      'tree/site.yml': play(`
        {copy: {src: ~/key.pub, dest: ~/copied}},
        {debug: {msg: "{{ lookup('file', '~/copied') }}"}}`),
    });
    const { code, stdout } = await rig.hlb(['play', 'tree/site.yml', '-i', 'other,']);
    expect(stdout).toContain('from home');
    expect(code).toBe(0);
  });

  it('fails a task whose computed mode is decimal, unless it is a usual mode', async () => {
    const copy = (name: string, mode: number) => `{copy: {content: a, dest: ~/${name}, mode: "{{ ${mode} }}"}}`;
    const rig = await setupHlb({ 'site.yml': play(`${copy('usual', 420)}, ${copy('mistaken', 666)}`) });
    const { code, stdout, stderr } = await rig.hlb(['play', 'site.yml', '-i', 'other,']);
    expect(stdout + stderr).toContain('666 would give the mode 1232 (-w--wx-w-), which lets everyone write');
    expect(code).toBe(2);
    expect(await rig.read('usual')).toBe('a');
    await expect(rig.read('mistaken')).rejects.toThrow('ENOENT');
  });

  it('may have a play for the former name of a group, if it puts those hosts into the present one', async () => {
    const rig = await setupHlb({
      'hosts.yml': 'web_servers: {hosts: {a: {}}}',
      'alias.yml': '- {hosts: web-servers, tasks: [{group_by: {key: web_servers}}]}',
      'typo.yml': '- {hosts: web-servers, tasks: [{group_by: {key: other}}]}',
    });
    expect((await rig.hlb(['check', 'alias.yml', '-i', 'hosts.yml'])).code).toBe(0);
    expect((await rig.hlb(['check', 'typo.yml', '-i', 'hosts.yml'])).code).toBe(5);
  });

  it('may repeat a key in its inventory, unless that describes a cluster', async () => {
    const rig = await setupHlb({
      'web.yml': 'web: {hosts: {a: {}, a: {}}}',
      'cluster.yml': 'control_plane: {hosts: {a: {}, a: {}}}',
    });
    expect((await rig.hlb(['inventory', '--list', '-i', 'web.yml'])).code).toBe(0);
    expect((await rig.hlb(['inventory', '--list', '-i', 'cluster.yml'])).code).toBe(5);
  });
});
