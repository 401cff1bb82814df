import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { verbs } from '../../src/cli/verbs/table.ts';
import { lines, setupHlb } from '../rig/hlb.ts';
import { skipFor } from '../rig/selection.ts';
import { noSshd, startSshd } from '../rig/sshd.ts';

/** Creates folders for two operators who work on the same host. */
async function twoOperators(playbook: string) {
  const sshd = await startSshd();
  onTestFinished(() => sshd[Symbol.asyncDispose]());
  const host = [
    'w1 ansible_host=127.0.0.1',
    `ansible_port=${sshd.port}`,
    `ansible_user=${sshd.user}`,
    `ansible_ssh_private_key_file=${sshd.keyFile}`,
    `ansible_ssh_common_args="-o UserKnownHostsFile=${sshd.knownHosts}"`,
  ].join(' ');
  const files = { 'site.yml': playbook, hosts: `${host}\n` };
  return { first: await setupHlb(files), second: await setupHlb(files) };
}

const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];

/** Changes something, then waits for the file "go" beside the first operator's playbook. */
const slow = (dir: string): string =>
  lines(
    '- hosts: all',
    '  gather_facts: false',
    '  tasks:',
    '    - name: First change',
    `      shell: echo one >> ${dir}`,
    '    - name: Long work',
    `      shell: until test -e ${dir}.go || ! test -e ${dir}; do sleep 0.1; done; echo two >> ${dir}`,
    '    - name: After it',
    `      shell: echo three >> ${dir}`,
  );

it.each(['play', 'run', 'apply', ...verbs.map(({ name }) => name)])(
  'hlb %s takes --lock-timeout, which the refusal by a lock advises',
  async (name) => {
    const { hlb } = await setupHlb({});
    expect((await hlb([...name.split(' '), '--help'])).stdout).toContain('--lock-timeout');
  },
);

describe('the lock of a host', skipFor(noSshd), () => {
  it('stops the second run until the lock is broken, and then the first one', async () => {
    const at = `/tmp/hlb-lock-${process.pid}`;
    onTestFinished(() => {
      for (const path of [at, `${at}.go`]) rmSync(path, { force: true });
    });
    const { first, second } = await twoOperators(slow(at));
    const running = first.start(args);
    await expect.poll(() => existsSync(at), { timeout: 60_000 }).toBe(true);

    const refused = await second.hlb([...args, '--lock-timeout', '1']);
    expect(refused.code).toBe(3);
    expect(refused.stdout + refused.stderr).toMatch(/Another run has the lock of w1: .*@.* since .* at "\w+ \w+"/);
    expect((await second.hlb([...args, '--check'])).code).toBe(0);
    const listed = await second.hlb(['lock', 'list', '-i', 'hosts']);
    expect(listed.stdout).toMatch(/^the lock of w1: .*"(First change|Long work)"/);

    const broken = await second.hlb(['lock', 'break', 'w1', '-i', 'hosts', '--reason', 'the laptop sleeps']);
    expect(broken).toMatchObject({ code: 0 });
    expect((await second.hlb(['lock', 'list', '-i', 'hosts'])).stdout).toBe('w1 has no lock\n');
    writeFileSync(`${at}.go`, '');
    expect((await running.ended).code).not.toBe(0);
    expect(readFileSync(at, 'utf8')).toBe('one\ntwo\n');
  });

  it('lasts after the connection was replaced for a reboot', async () => {
    const { first, second } = await twoOperators(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        '    - reboot: {reboot_command: /bin/true, boot_time_command: date +%s%N}',
        '    - shell: cd {{ playbook_dir }}; touch back; while test -e back; do sleep 0.1; done',
        '      delegate_to: localhost',
      ),
    );
    first.start(args);
    await expect.poll(() => existsSync(`${first.dir}/back`), { timeout: 60_000 }).toBe(true);
    expect((await second.hlb(['lock', 'list', '-i', 'hosts'])).stdout).toMatch(/^the lock of w1: /);
  });

  it('takes no extra round trip if a command follows the observations', async () => {
    const { first } = await twoOperators(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        '    - file: {path: /, state: directory}',
        '    - command: "true"',
      ),
    );
    const run = await first.hlb(['play', 'site.yml', '-i', 'hosts', '--json']);
    const end: unknown = JSON.parse(run.stdout.trim().split('\n').at(-1) ?? '');
    expect(end).toMatchObject({ type: 'run-end', hosts: { w1: { changed: 1, roundTrips: 2 } } });
  });

  it('lasts while a detached step of a killed run goes on, and the next run waits for its result', async () => {
    const at = `/tmp/hlb-lock-detached-${process.pid}`;
    onTestFinished(() => {
      for (const path of [at, `${at}.go`]) rmSync(path, { force: true });
    });
    const { first, second } = await twoOperators(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        '    - name: Long work',
        `      shell: echo begins >> ${at}; until test -e ${at}.go || ! test -e ${at}; do sleep 0.1; done; echo ends >> ${at}`,
        '      async: 100',
      ),
    );
    const killed = first.start(args);
    await expect.poll(() => existsSync(at), { timeout: 60_000 }).toBe(true);
    killed.child.kill('SIGKILL');
    await killed.ended;

    const next = second.start(args);
    let printed = '';
    for (const stream of [next.child.stdout, next.child.stderr])
      stream?.on('data', (text) => (printed += String(text)));
    await expect.poll(() => printed, { timeout: 60_000 }).toContain('Waiting for "Long work", which still runs on w1');
    expect((await second.hlb(['lock', 'list', '-i', 'hosts'])).stdout).toMatch(/^the lock of w1: .*"Long work"/);
    expect(readFileSync(at, 'utf8')).toBe('begins\n');

    writeFileSync(`${at}.go`, '');
    expect(await next.ended).toMatchObject({ code: 0 });
    expect(printed).toContain('"Long work" of the interrupted run has ended on w1 with exit code 0');
    expect(readFileSync(at, 'utf8')).toBe('begins\nends\nbegins\nends\n');
  });

  it('is released at the end of the run, even if that was killed', async () => {
    const at = `/tmp/hlb-lock-killed-${process.pid}`;
    onTestFinished(() => rmSync(at, { force: true }));
    const { first, second } = await twoOperators(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  rolling: {batch: 1}',
        '  tasks:',
        '    - copy: {dest: "~/conf", content: new}',
        '      notify: restart',
        `    - shell: touch ${at}; sleep 2`,
        '  handlers: [{name: restart, command: "true"}]',
      ),
    );
    const killed = first.start(args);
    await expect.poll(() => existsSync(at), { timeout: 60_000 }).toBe(true);
    killed.child.kill('SIGKILL');
    await killed.ended;
    expect(await second.hlb(args)).toMatchObject({ code: 0 });
    expect(await first.hlb([...args, '--lock-timeout', '0'])).toMatchObject({ code: 0 });
  });
});

/** Writes the list of the operator's own inventory. The first one stays in the middle until the file "go" is there. */
const rollout = (at: string): string =>
  lines(
    '- hosts: all',
    '  gather_facts: false',
    '  rolling: {batch: 1}',
    '  tasks:',
    `    - copy: {dest: ${at}, content: "{{ servers }} half"}`,
    `    - shell: until test -e ${at}.go || ! test -e ${at}; do sleep 0.1; done`,
    '      changed_when: false',
    `    - copy: {dest: ${at}, content: "{{ servers }}"}`,
  );

describe('two operators who load different lists of servers', skipFor(noSshd), () => {
  it('take turns: the second waits or is refused, sees the name of the first, and the lists are not mixed', async () => {
    const at = `/tmp/hlb-lists-${process.pid}`;
    onTestFinished(() => {
      for (const path of [at, `${at}.go`]) rmSync(path, { force: true });
    });
    const { first, second } = await twoOperators(rollout(at));
    const running = first.start([...args, '-e', 'servers=old']);
    await expect.poll(() => existsSync(at), { timeout: 60_000 }).toBe(true);

    const refused = await second.hlb([...args, '-e', 'servers=new', '--lock-timeout', '0']);
    expect(refused.code).toBe(3);
    expect(refused.stdout + refused.stderr).toMatch(/Another run has the lock of w1: \S+@\S+ since .* UTC, at "/);
    expect(readFileSync(at, 'utf8')).toBe('old half');

    const waiting = second.start([...args, '-e', 'servers=new']);
    await waiting.said('Waiting for the lock of w1');
    expect(readFileSync(at, 'utf8')).toBe('old half');
    writeFileSync(`${at}.go`, '');
    expect((await running.ended).code).toBe(0);
    expect((await waiting.ended).code).toBe(0);
    expect(readFileSync(at, 'utf8')).toBe('new');
  });
});

describe('a handler of a run that was killed', skipFor(noSshd), () => {
  it('keeps its mark after the end of a run that had lost its lock to the killed one', async () => {
    const at = `/tmp/hlb-lost-mark-${process.pid}`;
    onTestFinished(() => {
      for (const path of [`${at}.conf`, `${at}.old`, `${at}.new`, `${at}.go`]) rmSync(path, { force: true });
    });
    const { first, second } = await twoOperators(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        `    - copy: {dest: ${at}.conf, content: "{{ version }}"}`,
        '      notify: Restart the service',
        '    - meta: flush_handlers',
        '      when: version == "old"',
        `    - shell: touch ${at}.{{ version }}; until test -e ${at}.go || ! test -e ${at}.conf; do sleep 0.1; done`,
        '      changed_when: false',
        '      register: waited',
        '    - command: echo {{ waited.rc }}',
        '  handlers: [{name: Restart the service, command: "true"}]',
      ),
    );
    const asleep = first.start([...args, '-e', 'version=old']);
    await expect.poll(() => existsSync(`${at}.old`), { timeout: 60_000 }).toBe(true);
    expect(await second.hlb(['lock', 'break', 'w1', '-i', 'hosts', '--reason', 'asleep'])).toMatchObject({ code: 0 });
    const killed = second.start([...args, '-e', 'version=new']);
    await expect.poll(() => existsSync(`${at}.new`), { timeout: 60_000 }).toBe(true);
    killed.child.kill('SIGKILL');
    await killed.ended;
    writeFileSync(`${at}.go`, '');
    await asleep.ended;
    const next = await first.hlb([...args, '-e', 'version=new']);
    expect(next.stdout + next.stderr).toContain('never run: handler "Restart the service"');
  });

  it('is run once by the next run of another operator, who finds its mark on the host', async () => {
    const at = `/tmp/hlb-mark-${process.pid}`;
    onTestFinished(() => {
      for (const path of [at, `${at}.conf`, `${at}.began`]) rmSync(path, { force: true });
    });
    const { first, second } = await twoOperators(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        `    - copy: {dest: ${at}.conf, content: new}`,
        '      notify: Restart the service',
        `    - shell: touch ${at}.began; sleep 1`,
        '      changed_when: false',
        '  handlers:',
        '    - name: Restart the service',
        `      shell: echo restarted >> ${at}`,
      ),
    );
    const killed = first.start(args);
    await expect.poll(() => existsSync(`${at}.began`), { timeout: 60_000 }).toBe(true);
    killed.child.kill('SIGKILL');
    await killed.ended;
    const next = await second.hlb(args);
    expect(next).toMatchObject({ code: 0 });
    expect(next.stdout + next.stderr).toContain(
      'Notified on w1 by an interrupted run and never run: handler "Restart the service"',
    );
    expect(readFileSync(at, 'utf8')).toBe('restarted\n');
    const last = await second.hlb(args);
    expect(last.stdout + last.stderr).not.toContain('never run');
    expect(readFileSync(at, 'utf8')).toBe('restarted\n');
  });
});

/** Two operators and three hosts, which are addresses of one sshd. Runs with `--forks 1` leave h2 and h3 early. */
async function threeHosts(playbooks: Readonly<Record<string, string>>) {
  const addresses = [1, 2, 3].map((number) => `127.0.0.${number}`);
  const sshd = await startSshd({
    config: [
      ...addresses.slice(1).map((address) => `ListenAddress ${address}`),
      // Each address gets its own home, since hlb saves the lock of a host there.
      'ForceCommand set -- $SSH_CONNECTION; mkdir -p "$HOME/$3" && HOME="$HOME/$3" exec sh -c "$SSH_ORIGINAL_COMMAND"',
    ],
  });
  onTestFinished(() => sshd[Symbol.asyncDispose]());
  const key = readFileSync(`${sshd.hostKey('ed25519')}.pub`, 'utf8');
  const files = {
    ...playbooks,
    known_hosts: `${addresses.map((address) => `[${address}]:${sshd.port}`).join(',')} ${key}`,
    hosts: lines(
      ...addresses.map((address, index) => `h${index + 1} ansible_host=${address}`),
      '[all:vars]',
      `ansible_port=${sshd.port}`,
      `ansible_user=${sshd.user}`,
      `ansible_ssh_private_key_file=${sshd.keyFile}`,
      'ansible_ssh_common_args="-o UserKnownHostsFile={{ playbook_dir }}/known_hosts"',
    ),
  };
  return { first: await setupHlb(files), second: await setupHlb(files) };
}

describe('a host that a run has left', skipFor(noSshd), () => {
  it('is free for other runs, and its lock is taken again if the run needs the host after all', async () => {
    const at = `/tmp/hlb-left-${process.pid}`;
    onTestFinished(() => {
      for (const path of [`${at}.h3`, `${at}.go`, `${at}.handler`]) rmSync(path, { force: true });
    });
    const { first, second } = await threeHosts({
      'site.yml': lines(
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        '    - command: "true"',
        `    - shell: touch ${at}.h3; until test -e ${at}.go || ! test -e ${at}.h3; do sleep 0.1; done`,
        "      when: inventory_hostname == 'h3'",
        '      notify: Finish on h2',
        `  handlers: [{name: Finish on h2, command: "touch ${at}.handler", delegate_to: h2}]`,
      ),
      'other.yml': lines('- hosts: h2', '  gather_facts: false', '  tasks: [{command: "true"}]'),
    });
    const running = first.start([...args, '--forks', '1']);
    await expect.poll(() => existsSync(`${at}.h3`), { timeout: 60_000 }).toBe(true);
    expect(await second.hlb(['play', 'other.yml', '-i', 'hosts', '--lock-timeout', '20'])).toMatchObject({ code: 0 });
    writeFileSync(`${at}.go`, '');
    expect(await running.ended).toMatchObject({ code: 0 });
    expect(existsSync(`${at}.handler`)).toBe(true);
  });

  it('keeps no mark of a handler that has run', async () => {
    const { first } = await threeHosts({
      'site.yml': lines(
        '- hosts: all',
        '  gather_facts: false',
        '  serial: 1',
        '  tasks: [{copy: {dest: "~/conf", content: new}, notify: restart}]',
        '  handlers: [{name: restart, command: "true"}]',
      ),
    });
    expect(await first.hlb([...args, '--forks', '1'])).toMatchObject({ code: 0 });
    const next = await first.hlb(args);
    expect(next).toMatchObject({ code: 0 });
    expect(next.stdout + next.stderr).not.toContain('never run');
  });
});

describe('a handler that has run', skipFor(noSshd), () => {
  it('does not run again after the connection was closed and opened again, nor in the next run', async () => {
    const at = `/tmp/hlb-reset-mark-${process.pid}`;
    onTestFinished(() => rmSync(at, { force: true }));
    const { first } = await twoOperators(
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        `    - copy: {dest: ${at}, content: "new\\n"}`,
        '      notify: restart',
        '    - meta: flush_handlers',
        '    - meta: reset_connection',
        '    - file: {path: /, state: directory}',
        `  handlers: [{name: restart, shell: "echo restarted >> ${at}"}]`,
      ),
    );
    expect(await first.hlb(args)).toMatchObject({ code: 0 });
    expect(readFileSync(at, 'utf8')).toBe('new\nrestarted\n');
    const next = await first.hlb(args);
    expect(next.stdout + next.stderr).not.toContain('never run');
    expect(readFileSync(at, 'utf8')).toBe('new\nrestarted\n');
  });
});
