import { chmodSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runProgram } from '../../src/system/run-program.ts';
import { playOf } from '../rig/dry-run.ts';
import { setupHlb } from '../rig/hlb.ts';
import { hostsWithStepsLeft } from '../rig/journals.ts';
import { requires, skipFor } from '../rig/selection.ts';
import { beginRecording, masked, packRecording, readCuts } from '../rig/simulation/cuts.ts';
import { dryRunAt, replayRun } from '../rig/simulation/replay-cuts.ts';
import { buildProgram } from '../rig/simulation/runs.ts';
import { noSshd, type Sshd, startSshd } from '../rig/sshd.ts';
import { traceOf } from '../rig/trace.ts';

/** Like a restart: each host leaves all lists at once, does its work, and enters them again. */
const playbook = `
- hosts: all
  gather_facts: false
  serial: 1
  tasks:
    - copy: {dest: "{{ state }}/list-of-{{ item }}", content: "without {{ inventory_hostname }}"}
      delegate_to: "{{ item }}"
      loop: "{{ groups.all }}"
      loop_control: {parallel: true}
    - command: touch {{ state }}/done-{{ inventory_hostname }}
    - pause: {seconds: "{{ pause | default(0) }}"}
    - copy: {dest: "{{ state }}/list-of-{{ item }}", content: complete}
      delegate_to: "{{ item }}"
      loop: "{{ groups.all }}"
      loop_control: {parallel: true}
`;

const entryOf = (name: string, { port, user, keyFile, knownHosts }: Sshd): string => `    ${name}:
      ansible_host: 127.0.0.1
      ansible_port: ${port}
      ansible_user: ${user}
      ansible_ssh_private_key_file: ${keyFile}
      ansible_ssh_common_args: -o UserKnownHostsFile=${knownHosts}
`;

// Only root can give each host its own user, and so its own lock.
const withTwoHosts = { ...skipFor(noSshd), ...requires('root') };

it('records the cut points of a run over SSH, and replays them without the hosts', withTwoHosts, async () => {
  await using first = await startSshd();
  await using second = await startSshd();
  const { dir } = await setupHlb({
    'play.yml': playbook,
    'project/key.txt': 'AGE-SECRET-KEY-1EXAMPLE\n',
    'project/inventory.yml': `all:\n  hosts:\n${entryOf('cp1', first)}${entryOf('cp2', second)}`,
  });
  const [project, folder, archive] = [join(dir, 'project'), join(dir, 'recording'), join(dir, 'cuts.json.br')] as const;
  const state = join(first.dir, 'state');
  mkdirSync(state);
  chmodSync(state, 0o777);
  const command = [join(dir, 'play.yml'), '-e', `state=${state}`];
  const points = [
    { host: 'cp2', after: 'run touch' },
    { host: 'cp2', after: 'reboot' },
  ];
  const job = beginRecording(folder, project, { command, points, keepsRun: true });
  const args = [buildProgram('recorder'), job, ...playOf(command, 'inventory.yml')];
  const ran = await runProgram(process.execPath, args, {
    cwd: project,
    env: { PATH: process.env['PATH'], HOME: project },
  });
  expect(ran.code, JSON.stringify(ran)).toBe(0);
  packRecording(folder, archive, []);

  const recorded = readCuts(archive);
  expect(recorded.cuts.map(({ name, records }) => [name, hostsWithStepsLeft(recorded.journal, records)])).toEqual([
    ['before the run', ['cp1', 'cp2']],
    ['after "run touch" on cp2', ['cp2']],
    ['after the run', []],
  ]);
  expect(recorded.project).toEqual({ 'inventory.yml': expect.not.stringContaining(first.dir) });
  for (const { tape } of recorded.cuts) expect((await dryRunAt(recorded, tape)).text).toMatch(/^exit code 0/);
  await expect(dryRunAt(recorded, [])).rejects.toThrow('HLB_RECORD_CUTS=1');

  // The replay would time out if it waited for these pauses.
  const { code, journal } = await replayRun({ ...recorded, command: [...command, '-e', 'pause=200'] });
  expect([code, traceOf([journal])]).toEqual([0, traceOf([recorded.journal])]);
});

it.each([
  ['-----BEGIN RSA PRIVATE KEY-----\\nMIIE\\n-----END', '-----BEGIN RSA PRIVATE KEY-----\\nxxxx\\n-----END'],
  ['client-key-data: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBL', 'client-key-data: xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx'],
  ['secret: c2VjcmV0IGlzIHNlY3VyZQ==', 'secret: xxxxxxxxxxxxxxxxxxxxxx=='],
  ['--token abcdef.0123456789abcdef', '--token xxxxxx.xxxxxxxxxxxxxxxx'],
  ['/home/ann/hlb on /etc/kubernetes', '/xxxx/xxx/hlb on /etc/kubernetes'],
])('masks %s, and keeps its length', (text, expected) => {
  expect(masked(text, ['/home/ann'])).toBe(expected);
});
