import { execSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';
import { skipFor } from '../rig/selection.ts';
import { noSshd, startSshd } from '../rig/sshd.ts';

const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];

/** Notes its name in the log, and waits for the file "go". */
const slow = (name: string): string =>
  `echo ${name} >> {{ folder }}/log; until test -e {{ folder }}/go || ! test -d {{ folder }}; do sleep 0.1; done`;

async function project(connection: string, tasks: readonly string[]) {
  const sshd = await startSshd();
  onTestFinished(() => sshd[Symbol.asyncDispose]());
  const folder = join(sshd.dir, 'work');
  mkdirSync(folder);
  writeFileSync(join(folder, 'log'), '');
  chmodSync(join(folder, 'log'), 0o666);
  const host = [
    `w1 ansible_connection=${connection} ansible_host=127.0.0.1 ansible_port=${sshd.port} folder=${folder}`,
    `ansible_user=${connection === 'local' ? userInfo().username : sshd.user}`,
    `ansible_ssh_private_key_file=${sshd.keyFile} ansible_ssh_common_args="-o UserKnownHostsFile=${sshd.knownHosts}"`,
  ].join(' ');
  const rig = await setupHlb({
    hosts: `${host}\n`,
    'site.yml': lines(
      '- hosts: all',
      '  gather_facts: false',
      '  tasks:',
      ...tasks.map((task) => `    - ${task}`),
      '  handlers:',
      '    - {name: restart, shell: "echo handler >> {{ folder }}/log"}',
    ),
  });
  const log = (): string => readFileSync(join(folder, 'log'), 'utf8').trim().replaceAll('\n', ' ');
  const home = execSync(`echo ~${sshd.user}`).toString().trim();
  const states = [join(rig.dir, '.hlb'), join(home, '.hlb'), ...(userInfo().uid === 0 ? ['/var/lib/hlb'] : [])];
  const stopFiles = (): readonly string[] =>
    states.flatMap((state) => (existsSync(state) ? readdirSync(state) : [])).filter((name) => name.endsWith('.stop'));
  /** Sends the signal while the slow task runs, and lets that end when the request to stop has reached the host. */
  const interrupt = async (signal: NodeJS.Signals) => {
    const before = stopFiles();
    const running = rig.start(args);
    await expect.poll(log, { timeout: 60_000 }).toContain('slow');
    running.child.kill(signal);
    await expect.poll(() => stopFiles().some((name) => !before.includes(name)), { timeout: 30_000 }).toBe(true);
    writeFileSync(join(folder, 'go'), '');
    return running.ended;
  };
  return { ...rig, log, interrupt };
}

describe('an interrupt during tasks that were sent together', skipFor(noSshd), () => {
  it.each([
    ['local', 'SIGINT'],
    ['ssh', 'SIGTERM'],
    ['openssh', 'SIGHUP'],
  ] as const)('begins no further task over %s after %s, and --resume runs each once', async (connection, signal) => {
    const { hlb, log, interrupt } = await project(connection, [
      `shell: ${slow('slow')}`,
      '{name: Never shown, debug: {msg: between}}',
      '{shell: "echo second >> {{ folder }}/log", notify: restart}',
      'shell: echo third >> {{ folder }}/log',
    ]);
    const { code, stdout, stderr } = await interrupt(signal);
    expect([code, log()]).toEqual([130, 'slow']);
    expect(stdout + stderr).not.toMatch(/between|Never shown|w1 stopped/);
    expect((await hlb(['runs', 'show'])).stdout).not.toMatch(/^interrupted {2}w1|restart/m);
    const resumed = await hlb([...args, '--resume']);
    expect([resumed.code, resumed.stdout + resumed.stderr]).toEqual([0, expect.not.stringContaining('never run')]);
    expect(log()).toBe('slow second third handler');
  });

  it('begins no further item of a loop, and keeps the handler that its first item has notified', async () => {
    const { hlb, log, interrupt } = await project('local', [
      `{shell: "${slow('{{ item }}')}", loop: [slow, next], notify: restart}`,
    ]);
    expect([(await interrupt('SIGINT')).code, log()]).toEqual([130, 'slow']);
    expect((await hlb(['runs', 'show'])).stdout).toContain('restart');
    expect(await hlb([...args, '--resume'])).toMatchObject({ code: 0 });
    expect(log()).toBe('slow next handler');
  });
});
