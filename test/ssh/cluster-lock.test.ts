import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';
import { requires, skipFor } from '../rig/selection.ts';
import { noSshd, startSshd } from '../rig/sshd.ts';

/** Starts an operation on cp1. cp1 and cp2 each have a user, and so a lock, of their own; cp3 is switched off. */
async function twoControllers() {
  const servers = [await startSshd(), await startSshd()] as const;
  for (const sshd of servers) onTestFinished(() => sshd[Symbol.asyncDispose]());
  const folder = join(servers[0].dir, 'work');
  mkdirSync(folder);
  chmodSync(folder, 0o777);
  const operation = lines(
    `- operation: {danger: disruptive, despite: [all]}`,
    '- hosts: control_plane',
    '  gather_facts: false',
    '  tasks:',
    '    - name: Long work',
    `      shell: touch ${folder}/{{ inventory_hostname }}; until test -e ${folder}/{{ until }} || ! test -d ${folder}; do sleep 0.1; done`,
    '      changed_when: false',
    "      vars: {until: \"{{ 'go' if inventory_hostname == 'cp1' else 'cp2' }}\"}",
  );
  const files = {
    hosts: lines(
      '[control_plane]',
      ...servers.map((sshd, index) =>
        [
          `cp${index + 1} ansible_host=127.0.0.1 node_address=127.0.0.${index + 1} ansible_port=${sshd.port}`,
          `ansible_user=${sshd.user} ansible_become=false ansible_ssh_private_key_file=${sshd.keyFile}`,
          `ansible_ssh_common_args="-o UserKnownHostsFile=${sshd.knownHosts}"`,
        ].join(' '),
      ),
      'cp3 ansible_host=127.0.0.1 ansible_port=1 node_address=127.0.0.3',
    ),
    'disruptive.yml': operation,
  };
  const [first, second] = [await setupHlb(files), await setupHlb(files)];
  const has = (name: string): boolean => existsSync(join(folder, name));
  const running = first.start(argsOf('cp1'));
  await Promise.race([
    expect.poll(() => has('cp1'), { timeout: 120_000 }).toBe(true),
    running.ended.then(({ stdout, stderr }) => expect.unreachable(stdout + stderr)),
  ]);
  return { running, second, has, release: () => writeFileSync(join(folder, 'go'), '') };
}

const argsOf = (host: string): string[] => ['play', 'disruptive.yml', '-yi', 'hosts', '--limit', host];

describe(
  'a disruptive operation on one control plane',
  noSshd === undefined ? requires('root') : skipFor(noSshd),
  () => {
    it('keeps a second one off the other control planes until it has ended', async () => {
      const { running, second, has, release } = await twoControllers();
      const args = argsOf('cp2');
      const refused = await second.hlb([...args, '--lock-timeout', '1']);
      expect([refused.code, has('cp2')]).toEqual([3, false]);
      expect((refused.stdout + refused.stderr).replaceAll(/\s+/g, ' ')).toMatch(
        /disruptive.yml has changed nothing\. Another run has the lock of cp1: .*@.*--lock-timeout/,
      );
      expect(await second.hlb([...args, '--check'])).toMatchObject({ code: 0 });

      const waiting = second.start([...args, '--lock-timeout', '600']);
      await waiting.said('Waiting for the lock of cp1');
      release();
      expect([(await running.ended).code, (await waiting.ended).code, has('cp2')]).toEqual([0, 0, true]);
    });

    it('holds nothing after it was killed', async () => {
      const { running, second, has, release } = await twoControllers();
      running.child.kill('SIGKILL');
      await running.ended;
      release();
      expect([(await second.hlb(argsOf('cp2'))).code, has('cp2')]).toEqual([0, true]);
    });
  },
);
