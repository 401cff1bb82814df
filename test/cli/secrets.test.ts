import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';

const secret = 's3cretTok3n-Swordfish';
const hosts = 'w1 ansible_connection=local\n';

/** A folder whose `sec.yml` is a vault with the secret as `health_token`. */
async function vaulted(files: Readonly<Record<string, string>>) {
  const rig = await setupHlb({ hosts, pass: 'open sesame\n', 'sec.yml': `health_token: ${secret}\n`, ...files });
  const { code } = await rig.hlb(['vault', 'encrypt', 'sec.yml', '--vault-password-file', 'pass']);
  expect(code).toBe(0);
  const play = async (...args: readonly string[]) =>
    rig.hlb(['play', 'site.yml', '-i', 'hosts', '--vault-password-file', 'pass', ...args]);
  return { ...rig, play };
}

const leak = /s3cretTok3n|Swordfish|hsifdrowS/i;

describe('a secret is in no event', () => {
  it('whoever makes it: the name of a play, a guard, a batch, the journal', async () => {
    const { play, dir } = await vaulted({
      'site.yml': lines(
        '- hosts: w1',
        '  name: "Play with {{ health_token }}"',
        '  gather_facts: false',
        '  vars_files: [sec.yml]',
        '  tasks:',
        '    - rolling:',
        '        batch: 1',
        '        guard:',
        '          - url: {url: "http://127.0.0.1:9/?token={{ health_token }}", from: w1, patience: 0, timeout: 1}',
        '      block:',
        '        - debug: {msg: "task says {{ health_token }}"}',
      ),
    });
    const ran = await play('--json', '-vvv');
    expect(ran.code).toBe(3);
    expect(ran.stdout).toContain('?token=********');
    expect(ran.stdout + ran.stderr).not.toMatch(leak);
    expect((await play('--view', 'lines')).stdout).not.toMatch(leak);
    const runs = join(dir, '.local/state/hlb/runs');
    const journals = readdirSync(runs).map((run) => readFileSync(join(runs, run, 'journal.ndjson'), 'utf8'));
    expect(journals).toHaveLength(2);
    expect(journals.join('')).not.toMatch(leak);
  });

  it('nor in the name of a file that is included', async () => {
    const { hlb } = await setupHlb({
      hosts,
      'site.yml': lines(
        '- hosts: w1',
        '  gather_facts: false',
        '  vars:',
        `    secret: "{{ lookup('password', 'made length=12') }}"`,
        '  tasks:',
        '    - debug: {msg: "shown {{ secret }}"}',
        '    - include_tasks: "{{ secret }}.yml"',
      ),
      made: 'abcDEF123456\n',
    });
    const ran = await hlb(['play', 'site.yml', '-i', 'hosts', '--json']);
    expect(ran.code).toBe(2);
    expect(ran.stdout).toContain('shown ********');
    expect(ran.stdout).toContain('********.yml');
    expect(ran.stdout).not.toContain('abcDEF123456');
  });

  it('in any form that filters give it', async () => {
    const { play } = await vaulted({
      'site.yml': lines(
        '- hosts: w1',
        '  gather_facts: false',
        '  vars_files: [sec.yml]',
        '  tasks:',
        '    - debug:',
        '        msg:',
        '          - "{{ health_token | upper }}"',
        '          - "{{ health_token | title }}"',
        '          - "{{ health_token | reverse }}"',
        '          - "{{ health_token | b64encode }}"',
        '          - "{{ health_token | urlencode }}"',
        `          - "{{ health_token.split('-')[0] }}"`,
        `          - "{{ ('user:' ~ health_token) | b64encode }}"`,
      ),
    });
    const { code, stdout } = await play('--json');
    expect(code).toBe(0);
    expect(stdout.match(/\*{8}/g)).toHaveLength(7);
  });

  it('nor the password of a URL, at -vvv and in JUnit', async () => {
    const { hlb, read } = await setupHlb({
      hosts,
      'site.yml': lines(
        '- hosts: w1',
        '  gather_facts: false',
        '  vars: {url: "http://u:SECRET@127.0.0.1:9/x"}',
        '  tasks:',
        '    - command: echo {{ url }}',
        '    - uri: {url: "{{ url }}", timeout: 1}',
      ),
    });
    const { code, stdout } = await hlb(['play', 'site.yml', '-i', 'hosts', '-vvv', '--junit', 'out.xml']);
    expect(code).toBe(2);
    expect(stdout).toContain('http://u:********@127.0.0.1:9/x');
    expect(`${stdout}${await read('out.xml')}`).not.toContain('SECRET');
  });
});

describe('a vault that hlb ships to control planes', () => {
  it('hides its secrets, and not the words of Kubernetes around them', async () => {
    const words = 'kubeadm-config, secrets, kube-scheduler';
    const { hlb, play } = await vaulted({
      hosts: '[control_plane]\ncp1 ansible_connection=local node_address=192.0.2.11\n',
      'group_vars/all.yml': 'control_plane_files: [own/hook.conf, own/enc.yaml]\nkubeadm_patches: patches\n',
      'own/hook.conf': lines('kind: Config', 'clusters:', '- cluster:', `    token: ${secret}`),
      'own/enc.yaml': lines('resources:', '- resources:', '  - secrets'),
      'patches/kube-scheduler.yaml': 'spec: {containers: [{name: kube-scheduler, env: [{name: A, value: hunter}]}]}\n',
      'site.yml': lines(
        '- hosts: cp1',
        '  gather_facts: false',
        '  tasks:',
        `    - debug: {msg: "{{ lookup('file', hlb_cluster.control_plane_files[0]) }}"}`,
        `    - debug: {msg: "${words}, hunter"}`,
      ),
    });
    const sealed = ['own/hook.conf', 'own/enc.yaml', 'patches/kube-scheduler.yaml'];
    await hlb(['vault', 'encrypt', ...sealed, '--vault-password-file', 'pass']);
    const { code, stdout, stderr } = await play('--json');
    expect(code, stderr).toBe(0);
    expect(stdout).toContain(`${words}, ********`);
    expect(stdout).not.toMatch(leak);
  });
});

describe('hlb warns of a secret that others could read', () => {
  it('in a ConfigMap or a flag, and names kubeadm_patches', async () => {
    const value = '{{ health_token }}';
    const vars = {
      kubeadm_config: { apiServer: { extraEnvs: [{ name: 'A', value }] }, scheduler: { extraArgs: { master: value } } },
      kubelet_flags: { 'manifest-url-header': `Authorization:${value}` },
    };
    const inventory = { control_plane: { hosts: { cp1: { ansible_host: '192.0.2.11' } }, vars } };
    const { hlb } = await vaulted({ 'hosts.yml': JSON.stringify(inventory, null, 1) });
    const { code, stdout, stderr } = await hlb(
      'check configure.yml -i hosts.yml -e @sec.yml --vault-password-file pass'.split(' '),
    );
    const said = stdout + stderr;
    expect(code, said).toBe(0);
    expect(said.match(/[\w.-]+(?=" has a secret)/g)).toEqual([
      'kubeadm_config.scheduler.extraArgs.0.value',
      'kubelet_flags.manifest-url-header',
    ]);
    for (const text of ['cluster/exposed-secret', 'kubeadm_patches']) expect(said).toContain(text);
    expect(said).not.toMatch(leak);
  });
});
