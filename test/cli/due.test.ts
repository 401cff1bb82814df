import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type HlbRig, lines, setupHlb } from '../rig/hlb.ts';
import { requires } from '../rig/selection.ts';

const hosts = lines('[all]', 'a', 'b', '[all:vars]', 'ansible_connection=local');
/** In this project a file is due on each host, then one on host a that needs a variable. */
const due = lines(
  '- hosts: all',
  '  gather_facts: false',
  '  check_mode: true',
  '  tasks:',
  '    - stat: {path: "{{ playbook_dir }}/{{ inventory_hostname }}"}',
  '      register: own',
  '    - due: {playbook: files.yml, reason: it has no file}',
  '      when: not own.stat.exists',
  '    - stat: {path: "{{ playbook_dir }}/note"}',
  '      register: note',
  '    - due: {playbook: note.yml, reason: there is no note, vars: {text: "two words"}}',
  "      when: inventory_hostname == 'a' and not note.stat.exists",
  '    - due: {kind: optional, playbook: clean.yml, reason: it has two files}',
  "      when: inventory_hostname == 'b' and own.stat.exists",
  '    - due: {kind: broken, reason: its disk is full}',
  '      when: full is defined',
);
const play = (task: string): string => lines('- hosts: all', '  gather_facts: false', '  tasks:', `    - ${task}`);

const cluster = (): Promise<HlbRig> =>
  setupHlb({
    hosts,
    'due.yml': due,
    'files.yml': play('copy: {dest: "{{ playbook_dir }}/{{ inventory_hostname }}", content: x}'),
    'note.yml': play('copy: {dest: "{{ playbook_dir }}/note", content: "{{ text }}"}'),
    'clean.yml': play('ping:'),
  });

describe('hlb plan without a playbook', () => {
  it('lists the playbooks that are pending in order, with hosts, reasons and the command for each', async () => {
    const { hlb, dir } = await cluster();
    const { code, stdout, stderr } = await hlb(['plan', '-i', 'hosts', '-f', '5']);
    expect(stderr).toBe('');
    expect(stdout).toBe(
      lines(
        '2 playbooks pending, in this order:',
        '1. files.yml: a, b: it has no file',
        '   hlb play files.yml -i hosts',
        '2. note.yml: a: there is no note',
        '   hlb play note.yml -i hosts -e \'{"text":"two words"}\'',
        '',
        'All of them: hlb apply -i hosts',
      ),
    );
    expect(code).toBe(0);
    expect(existsSync(join(dir, 'note'))).toBe(false);
    expect((await hlb(['plan', '-i', 'hosts', '--exit-code'])).code).toBe(10);
  });

  it('prints a repair whose command has a setting', async () => {
    const { hlb } = await setupHlb({
      hosts: lines('[control_plane]', 'a ansible_connection=local ansible_host=192.0.2.1'),
      'due.yml': play('due: {kind: broken, playbook: defragment-etcd.yml, reason: full, vars: {worker_batch: 2}}'),
    });
    const { code, stdout, stderr } = await hlb(['plan', '-i', 'hosts']);
    expect([code, stdout], stderr).toEqual([3, expect.stringContaining('worker_batch')]);
  });

  it('begins with bootstrap.yml if there is no cluster yet', async () => {
    const { hlb } = await setupHlb({ hosts: lines('[control_plane]', 'cp1 ansible_connection=local', '[workers]') });
    const { code, stdout, stderr } = await hlb(['plan', '-i', 'hosts']);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toContain('1. bootstrap.yml: cp1: it does not belong to the cluster yet\n');
  });

  it('shows what a new cluster and its nodes get, and what can never change', async () => {
    const { hlb } = await setupHlb({
      hosts: lines('[control_plane]', 'cp1 ansible_connection=local', '[workers]', 'w1 ansible_connection=local'),
      'group_vars/workers.yml': 'node_labels: {pool: gpu}\nnode_taints: [{key: gpu, value: "yes", effect: NoSchedule}]',
    });
    const { stdout } = await hlb(['plan', '-i', 'hosts', '-e', 'kubernetes_version=v1.36.1 pod_subnet=10.9.0.0/16']);
    expect(stdout).toMatch(/The cluster gets:\n +Kubernetes +v1\.36\.1\n +API endpoint +127\.0\.0\.1:\d+ /);
    expect(stdout).toMatch(/network plugin +bridge\n +pod subnet +10\.9\.0\.0\/16 +\(can never change\)\n/);
    expect(stdout).toMatch(/w1 gets:\n +role +worker\n +labels +pool=gpu\n +taints +gpu=yes:NoSchedule\n/);
  });

  it('prints the diffs of findings only with --diff, and once for all hosts', async () => {
    const diffs = '[{subject: /etc/motd, before: "a\\n", after: "b\\n"}]';
    const finding = `{host: "{{ inventory_hostname }}", kind: due, playbook: files.yml, reason: old, diffs: ${diffs}}`;
    const { hlb, write } = await cluster();
    await write('due.yml', play(`due: {findings: [${finding}]}`));
    expect((await hlb(['plan', '-i', 'hosts', '--json'])).stdout).not.toContain('/etc/motd');
    expect((await hlb(['plan', '-i', 'hosts', '--diff'])).stdout).toContain(
      lines('   +++ /etc/motd on a, b', '   @@ -1 +1 @@', '   -a', '   +b', '   hlb play files.yml -i hosts'),
    );
  });

  it('names a host whose clock is wrong, instead of what seems to be broken then', requires('root'), async () => {
    const { hlb } = await setupHlb({ hosts: lines('[control_plane]', 'cp1 ansible_connection=local', '[workers]') });
    const ahead = 'data:text/javascript,const{now}=Date;Date.now=()=>now()+3*864e5+6e4';
    const env = { NODE_OPTIONS: `--import=${ahead}` };
    const { code, stdout } = await hlb(['plan', '-i', 'hosts'], env);
    expect(stdout).toMatch(/^ {2}cp1: its clock is 3 days behind this machine's.*\n {2}hlb doctor -i hosts\n$/m);
    expect(code).toBe(3);
    expect((await hlb(['doctor', '-i', 'hosts'], env)).stdout).toContain('cp1: its clock is 3 days behind');
    const refused = await hlb(['play', 'bootstrap.yml', '-i', 'hosts'], env);
    expect(refused).toMatchObject({
      code: 3,
      stderr: expect.stringContaining('Check the clock of this machine first'),
    });
  });

  it('skips a worker that is known to be switched off, which upgrade.yml asks for before it begins', async () => {
    const off = 'w1 ansible_host=127.0.0.1 ansible_port=1';
    const { hlb } = await setupHlb({
      hosts: lines('[control_plane]', 'cp1 ansible_connection=local', '[workers]', off),
    });
    const broken = await hlb(['plan', '-i', 'hosts']);
    expect(broken).toMatchObject({ code: 3, stdout: expect.stringContaining('"--allow host/unreachable=w1"') });
    const upgrade = await hlb(['play', 'upgrade.yml', '-i', 'hosts', '-e', 'kubernetes_version=v1.35.1']);
    expect(upgrade).toMatchObject({ code: 3, stderr: expect.stringContaining('--allow host/unreachable=w1') });
    const { code, stdout } = await hlb(['plan', '-i', 'hosts', '--allow', 'host/unreachable=w1']);
    expect(stdout).toContain('1. bootstrap.yml: cp1: it does not belong to the cluster yet\n');
    expect(code).toBe(0);
  });

  it('lists only the repair while something is broken', async () => {
    const { hlb } = await cluster();
    const { code, stdout } = await hlb(['plan', '-i', 'hosts', '-e', 'full=1']);
    expect(stdout).toBe(
      lines('Broken, repair this first:', '  a, b: its disk is full', '', 'Pending after that: files.yml, note.yml'),
    );
    expect(code).toBe(3);
    expect(await hlb(['apply', '-i', 'hosts', '-e', 'full=1', '--yes'])).toMatchObject({ code: 3 });
  });

  it('fails if a host cannot be checked', async () => {
    const { hlb, write } = await cluster();
    await write('due.yml', play('fail: {msg: no answer}'));
    const { code, stdout, stderr } = await hlb(['plan', '-i', 'hosts']);
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' });
    expect(stderr).toContain('no answer');
  });
});

describe('hlb apply', () => {
  it('runs the playbooks that are pending, each with its variables, and lists again', async () => {
    const { hlb, read } = await cluster();
    const { code, stdout, stderr } = await hlb(['apply', '-i', 'hosts', '--yes']);
    expect(stderr).toBe('');
    expect(await read('note')).toBe('two words');
    expect(stdout.slice(stdout.indexOf('No pending changes.'))).toBe(
      lines(
        'No pending changes.',
        '',
        '"hlb apply" leaves this to you:',
        '- clean.yml: b: it has two files',
        '  hlb play clean.yml -i hosts',
      ),
    );
    expect(code).toBe(0);
  });

  it('succeeds if the inventory gets a mistake during the run, and says that this edit is not applied', async () => {
    const { hlb, write } = await cluster();
    await write('group_vars/all.yml', 'color: red');
    const edit = 'copy: {dest: "{{ playbook_dir }}/group_vars/all.yml", content: "color: ["}';
    await write('note.yml', play('copy: {dest: "{{ playbook_dir }}/note", content: x}') + play(edit));
    const { code, stdout, stderr } = await hlb(['apply', '-i', 'hosts', '--yes']);
    expect([code, stdout], stderr).toEqual([0, expect.stringContaining('No pending changes.')]);
    expect(stderr).toContain('The inventory has changed (group_vars/all.yml) during the run');
  });

  it('runs nothing if the inventory was edited while it asked', async () => {
    const { onTerminal, write, dir } = await cluster();
    const running = onTerminal(['apply', '-i', 'hosts']);
    await running.said('[y/N]');
    await write('group_vars/all.yml', 'color: red');
    running.child.stdin?.write('y\r');
    const { code, stdout } = await running.ended;
    expect([code, stdout]).toEqual([3, expect.stringContaining('The inventory has changed')]);
    expect(existsSync(join(dir, 'a'))).toBe(false);
  });

  it('changes nothing without a terminal for the confirmation', async () => {
    const { hlb, dir } = await cluster();
    const { code, stderr } = await hlb(['apply', '-i', 'hosts']);
    expect(code).toBe(3);
    expect(stderr).toContain('Give --yes');
    expect(existsSync(join(dir, 'a'))).toBe(false);
  });

  it('asks on a terminal, and runs only after "yes"', async () => {
    const { onTerminal, dir } = await cluster();
    const running = onTerminal(['apply', '-i', 'hosts']);
    await running.said('[y/N]');
    running.child.stdin?.write('\r');
    const { code, stdout } = await running.ended;
    expect(stdout).toContain('Nothing was changed');
    expect(code).toBe(3);
    expect(existsSync(join(dir, 'a'))).toBe(false);
  });
});

describe('hlb apply in a pipeline', () => {
  it('runs a saved plan only while the work and the variables are the same', async () => {
    const { hlb, write, dir } = await cluster();
    const save = () => hlb(['plan', '-i', 'hosts', '--out', 'plan.json']);
    const apply = async (...more: string[]) =>
      (await hlb(['apply', '-yi', 'hosts', '--plan', 'plan.json', ...more])).code;
    expect(await apply()).toBe(5);
    await save();
    expect((await hlb(['apply', '-i', 'hosts', '--plan', 'plan.json'])).stdout).toMatch(/^Checking that plan.json/);
    expect(await apply('-e', 'lb_port=1234')).toBe(3);
    await write('a', 'x');
    expect([await apply(), existsSync(join(dir, 'b'))]).toEqual([3, false]);
    await save();
    expect([await apply(), existsSync(join(dir, 'b'))]).toEqual([0, true]);
  });

  it('changes only the hosts of --limit, and prints only JSON with --json', async () => {
    const { hlb, dir } = await cluster();
    expect((await hlb(['plan', '-i', 'hosts', '-l', 'b'])).stdout).toContain('hlb apply -i hosts --limit b');
    const { code, stdout } = await hlb(['apply', '-yi', 'hosts', '--limit', 'b', '--diff', '--json']);
    const events = stdout
      .trim()
      .split('\n')
      .map((line): unknown => JSON.parse(line));
    expect([code, events[0], events.at(-1)]).toMatchObject([0, { type: 'plan' }, { type: 'plan' }]);
    expect(['a', 'b', 'note'].filter((name) => existsSync(join(dir, name)))).toEqual(['b']);
  });
});

describe('hlb doctor', () => {
  it('lists what is missing on a host, and the command that fixes it', requires('root'), async () => {
    const taken = createServer().listen(0, '127.0.0.1');
    await once(taken, 'listening');
    onTestFinished(() => void taken.close());
    const address = taken.address();
    const port = typeof address === 'object' ? (address?.port ?? 0) : 0;
    const { hlb } = await setupHlb({
      hosts: lines(
        '[control_plane]',
        'cp1 ansible_connection=local',
        '[workers]',
        'w1 ansible_host=127.0.0.1 ansible_port=1',
      ),
    });
    const { code, stdout } = await hlb([
      'doctor',
      '-i',
      'hosts',
      '-e',
      `api_port=${port}`,
      '-e',
      'doctor_memory_mb=9999999',
    ]);
    expect(stdout).toMatch(/^w1: no connection: .*\n {2}hlb ping w1 -i hosts .*\n/);
    expect(stdout).toContain(
      `cp1: port ${port} is in use, and bootstrap.yml needs it\n  ss -ltnp 'sport = :${port}'\n`,
    );
    expect(stdout).toMatch(/cp1: it has \d+ processors and \d+ MB, and kubeadm asks for 2 and 9999999\n/);
    expect(code).toBe(3);
  });

  it(
    'names the registry of the balancer only if the host needs it and cannot resolve it',
    requires('root'),
    async () => {
      const { hlb, write, dir } = await setupHlb({
        hosts: lines('[control_plane]', 'cp1 ansible_connection=local', '[workers]'),
      });
      await write('bin/getent', '#!/bin/sh\nexit 2\n', 0o755);
      const env = { PATH: `${join(dir, 'bin')}:${process.env['PATH']}` };
      const said = async (...more: readonly string[]): Promise<string> =>
        /it does not resolve (\S+),/.exec((await hlb(['doctor', '-i', 'hosts', ...more], env)).stdout)?.[1] ??
        'nothing';
      expect(await said()).toBe('registry-1.docker.io');
      expect(await said('-e', 'lb_image=registry.example:5000/haproxy:3.2')).toBe('registry.example');
      expect(await said('-e', 'lb_placement=service')).toBe('nothing');
      await write('bin/crictl', '#!/bin/sh\n[ "$4 $5" = "inspecti docker.io/library/haproxy:3.2.26" ]\n', 0o755);
      expect(await said()).toBe('nothing');
    },
  );
});
