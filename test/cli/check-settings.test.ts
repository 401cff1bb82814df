import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';

const hosts = lines('[control_plane]', 'cp1 ansible_host=192.0.2.11', '[workers]', 'w1 ansible_host=192.0.2.21');
const project = (files: Readonly<Record<string, string>>) =>
  setupHlb({ 'hlb.yml': 'inventory: hosts\n', hosts, ...files });
const errorsIn = (stdout: string): readonly string[] => stdout.match(/(?<=\berror )[\w/-]+: .*/g) ?? [];

describe('hlb check --untrusted', () => {
  const value = '!vault "$ANSIBLE_VAULT;1.1;AES256\\n00"';
  const file = '$ANSIBLE_VAULT;1.1;AES256\n00\n';
  const secrets = [
    'lb_port: "{{ vault_port }}"',
    'vip_address: "{{ vault_vip }}"',
    'registries: {docker.io: {username: me, password: "{{ vault_vip }}"}}',
  ];

  it.each([
    ['encrypted values', lines(`vault_port: ${value}`, `vault_vip: ${value}`)],
    ['an encrypted file', file],
  ])('checks every setting that needs no vault, beside %s', async (_, vault) => {
    const { hlb, write } = await project({
      'group_vars/all/vault.yml': vault,
      'group_vars/all/main.yml': lines(...secrets, 'lb_placement: kube_vip'),
    });
    const errors = async (...more: readonly string[]) => {
      await write('group_vars/all/more.yml', lines(...more));
      const { code, stdout } = await hlb(['check', '--untrusted']);
      return [code, ...errorsIn(stdout)];
    };
    expect(await errors()).toEqual([0]);
    expect(await errors('lb_placement: nonsense', 'kubelet_flags: {v: "{{ vault_port }}", node-ip: a}')).toEqual([
      5,
      expect.stringContaining('"nonsense"'),
      expect.stringContaining('"kubelet_flags.node-ip"'),
    ]);
    expect(await errors('ignore_preflight_errors: [all]')).toEqual([5, expect.stringContaining('found "all"')]);
  });

  it('takes a setting that only an encrypted file may have for no mistake', async () => {
    const files = { 'group_vars/all/vault.yml': file, 'group_vars/all/main.yml': 'lb_placement: kube_vip' };
    expect(await (await project(files)).hlb(['check', '--untrusted'])).toMatchObject({ code: 0 });
  });

  it('checks the settings of all hosts beside an inventory program', async () => {
    const { hlb, write } = await setupHlb({ 'group_vars/all.yml': 'lb_placement: nonsense' });
    await write('hosts.sh', '#!/bin/sh\necho {}', 0o755);
    const { stdout } = await hlb(['check', 'etcd-snapshot.yml', '--untrusted', '-i', 'hosts.sh']);
    expect(errorsIn(stdout)).toEqual([expect.stringContaining('"nonsense"')]);
  });
});

describe('A lookup in a setting', () => {
  it('begins at the inventory, in a run and in hlb vars', async () => {
    const { hlb } = await setupHlb({
      'prod/hosts': 'cp1 ansible_connection=local\n[control_plane]\ncp1\n',
      'prod/group_vars/all.yml': `cluster_name: "{{ lookup('file', 'name') }}-{{ lookup('template', 'end.j2') }}"`,
      'prod/name': 'near',
      'prod/templates/end.j2': '{{ 1 + 1 }}',
      'plays/name': 'far',
      'plays/site.yml': '- {hosts: all, gather_facts: false, tasks: [debug: {var: hlb_cluster.cluster_name}]}',
    });
    expect((await hlb(['play', 'plays/site.yml', '-i', 'prod/hosts'])).stdout).toContain('near-2');
    expect((await hlb(['vars', 'cp1', 'hlb_cluster', '-i', 'prod/hosts'])).stdout).toContain('near-2');
  });
});

describe('A lookup of a missing file in a setting', () => {
  it('is found in an operation that writes files on the controller', async () => {
    const { hlb } = await project({ 'group_vars/all.yml': `cluster_name: "{{ lookup('file', 'name') }}"` });
    const { stdout } = await hlb(['check', 'etcd-snapshot.yml']);
    expect(errorsIn(stdout)).toEqual([expect.stringContaining('Cannot find "name"')]);
  });
});

describe('A name that resembles a setting', () => {
  it('is an error until a playbook of the project reads it', async () => {
    const { hlb, write } = await project({
      'group_vars/all.yml': 'db_port: 5432',
      'other/group_vars/all.yml': '# db_port is the same here\ndb_port: 5432',
    });
    expect(errorsIn((await hlb(['check'])).stdout)).toEqual([expect.stringContaining('"db_port"')]);
    await write('roles/db/templates/db.conf.j2', 'port = {{ db_port }}');
    expect(await hlb(['check'])).toMatchObject({ code: 0 });
  });
});

describe('hlb check', () => {
  it('finds the missing files of settings that only some operations read', async () => {
    const all = lines('before_node: /nowhere/before.yml', 'network_plugin: ./plugin.yaml');
    const { hlb } = await project({ 'group_vars/all.yml': all });
    expect(errorsIn((await hlb(['check'])).stdout)).toEqual([
      expect.stringContaining('"network_plugin" names'),
      expect.stringContaining('"before_node" names "/nowhere/before.yml"'),
    ]);
  });
});

describe('hlb.yml', () => {
  it('may have a number or a boolean in quotes', async () => {
    const { hlb } = await project({
      'hlb.yml': 'inventory: hosts\nforks: "7"\nbecome: "false"\n',
      'site.yml': '- {hosts: localhost, gather_facts: false, tasks: [debug: {msg: "<{{ ansible_forks }}>"}]}',
    });
    expect((await hlb(['play', 'site.yml'])).stdout).toContain('<7>');
  });
});

describe('hlb init', () => {
  it.each([
    ['cp1=192.0.2.11,cp1=192.0.2.12', '', 'The host "cp1" is named twice'],
    ['cp1=192.0.2.11', 'w1=192.0.2.11', '"cp1" and "w1" have the same address 192.0.2.11'],
    ['cp1=192.0.2.311', '', 'found "192.0.2.311"'],
    ['cp_1=192.0.2.11', '', 'found "cp_1"'],
  ])('refuses %s %s, and writes nothing', async (controlPlanes, workers, message) => {
    const { hlb, read } = await setupHlb();
    const { code, stderr } = await hlb(['init', '--control-plane', controlPlanes, '--workers', workers]);
    expect([code, stderr]).toEqual([5, expect.stringContaining(message)]);
    await expect(read('hlb.yml')).rejects.toThrow('ENOENT');
  });
});
