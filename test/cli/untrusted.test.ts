import { existsSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';
import { requires } from '../rig/selection.ts';

const play = (...tasks: readonly string[]): string =>
  lines('- hosts: all', '  gather_facts: false', '  tasks:', ...tasks.map((task) => `    - ${task}`));

describe('hlb check --untrusted in an untrusted project', () => {
  it.each([
    ['hlb.yml', 'inventory: inv.sh\nvault_password_file: pw.sh\n'],
    ['ansible.cfg', '[defaults]\ninventory = inv.sh\nvault_password_file = pw.sh\n'],
  ])('executes no module and no program that %s names, unlike hlb check', async (name, settings) => {
    const { hlb, write, dir } = await setupHlb({
      [name]: settings,
      'modules/x.mjs': "import { writeFileSync } from 'node:fs'; writeFileSync('ran-module', '');",
      'p.yml': play('{x: {}, register: own}', `debug: {msg: "{{ own }} {{ lookup('pipe', 'touch ran-lookup') }}"}`),
    });
    for (const one of ['inv', 'pw']) await write(`${one}.sh`, `#!/bin/sh\ntouch ran-${one}; echo {}`, 0o755);
    const ran = () => readdirSync(dir).filter((file) => file.startsWith('ran-'));
    const { code, stdout } = await hlb(['check', '--untrusted', 'p.yml']);
    expect([code, ran()], stdout).toEqual([0, []]);
    expect(stdout).toContain('leaves this unchecked');
    await hlb(['check', 'p.yml']);
    expect(ran()).toEqual(['ran-inv', 'ran-module', 'ran-pw']);
  });

  it('still finds mistakes, and takes a closed vault for none', async () => {
    const { hlb } = await setupHlb({
      'hosts.yml': 'all: {hosts: {a: {word: !vault "$ANSIBLE_VAULT;1.1;AES256\\n00"}}}',
      'p.yml': play('debug: {msg: "{{ word }}"}', 'pign:'),
    });
    const { code, stdout } = await hlb(['check', '--untrusted', 'p.yml', '-i', 'hosts.yml']);
    expect([code, stdout]).toEqual([5, expect.stringMatching(/pign[^]*\n1 \w+.* 1 warning/)]);
    expect(stdout).toContain('leaves this unchecked');
  });
});

describe('Text of a host', () => {
  const hosts = 'a ansible_connection=local';

  it('brings no control character into the output of hlb plan', async () => {
    const text = String.raw`"x\e]52;c;eA==\a\e[2J\e[8m\x9b"`;
    const { hlb } = await setupHlb({
      hosts,
      'due.yml': play(`due: {kind: optional, reason: ${text}, command: ${text}}`),
    });
    const { stdout } = await hlb(['plan', '-i', 'hosts', '--no-color']);
    expect(stdout).toContain('52;c;eA==');
    expect(stdout).not.toMatch(/(?!\n)\p{Cc}/u);
  });

  it.each([
    ['fetch: {src: "/../..{{ playbook_dir }}/hosts", dest: out/saved}', 'would be saved outside'],
    ['synchronize: {mode: pull, src: "{{ playbook_dir }}/from/a/..", dest: out}', 'would be saved outside'],
    ['synchronize: {mode: pull, src: "{{ playbook_dir }}/link", dest: out}', 'is a link, which must not replace'],
  ])('leads to no path outside the folder in %s', async (task, refusal) => {
    const { hlb, dir } = await setupHlb({ hosts, 'from/a/file': '', 'p.yml': play(task) });
    symlinkSync('from', join(dir, 'link'));
    expect((await hlb(['play', 'p.yml', '-i', 'hosts'])).stdout).toContain(refusal);
    expect(existsSync(join(dir, 'out'))).toBe(false);
  });

  it('is no option of a program on a different host, as a former endpoint', requires('ss'), async () => {
    const own = 'cluster: {api_port: 6443}, node: {is_control_plane: true, node_address: 192.0.2.11}';
    const task = `endpoint_users: {endpoints: ["-D{{ playbook_dir }}/key"], ${own}}`;
    const { hlb, read } = await setupHlb({ hosts, key: 'kept', 'p.yml': play(task) });
    expect(await hlb(['play', 'p.yml', '-i', 'hosts'])).toMatchObject({ code: 0 });
    expect(await read('key')).toBe('kept');
  });
});
