import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { requires } from '../rig/selection.ts';
import { setupHlb } from '../rig/hlb.ts';

const touch = (name: string): string =>
  `[copy: {dest: "{{ playbook_dir }}/${name}-{{ inventory_hostname }}", content: ""}]`;
const local = (number: number): string => `{ansible_connection: local, node_address: 127.0.0.${number}}`;
// These hosts have no API that the usual guards could ask.
const guard = 'guard: {command: {argv: ["true"], from: cp1}}';

async function project() {
  const rig = await setupHlb({
    'hlb.yml': 'inventory: hosts.yml\n',
    'hosts.yml': `control_plane: {hosts: {cp1: ${local(1)}}}\nworkers: {hosts: {w1: ${local(2)}, w2: ${local(3)}}}\n`,
    'site.yml': `- {hosts: cp1, gather_facts: false, tasks: ${touch('done-first')}}
- {hosts: all, gather_facts: false, rolling: {pause: confirm}, tasks: ${touch('done')}}
`,
    'operation.yml': `- operation: {danger: safe, stops: control-plane}
- {hosts: control_plane, rolling: {${guard}}, tasks: ${touch('done')}}
- hosts: workers
  rolling: {batch: 2, ${guard}}
  tasks: [{rolling: {${guard}}, block: ${touch('done')}}]
`,
  });
  const done = (): readonly string[] =>
    readdirSync(rig.dir)
      .flatMap((name) => /^done-(.*)/.exec(name)?.[1] ?? [])
      .sort();
  return { ...rig, done };
}

describe('a pause for a confirmation', () => {
  it.each(['site.yml', 'operation.yml -e rollout_pause=confirm'])(
    'is refused without a terminal before the first change: %s',
    async (words) => {
      const { hlb, done } = await project();
      const { code, stdout, stderr } = await hlb(['play', ...words.split(' '), '--yes']);
      expect([code, stdout + stderr, done()]).toEqual([3, expect.stringContaining('there is no terminal'), []]);
    },
  );

  it('is withdrawn when a guard refuses', requires('script'), async () => {
    const { onTerminal, write, done } = await project();
    const isUp = '{argv: [test, "!", -e, "{{ playbook_dir }}/down"], from: cp1, patience: 0}';
    const rolling = `{pause: confirm, guard: {command: ${isUp}}}`;
    await write('guarded.yml', `- {hosts: all, gather_facts: false, rolling: ${rolling}, tasks: ${touch('done')}}`);
    const { said, ended } = onTerminal(['play', 'guarded.yml']);
    await said('Continue with w1? [y/n]');
    await write('down', '');
    const { code, stdout } = await ended;
    expect([code, stdout, done()]).toEqual([3, expect.stringContaining('Not begun: w1, w2'), ['cp1']]);
  });

  it('is shown in the preview', async () => {
    const { stdout } = await (await project()).hlb(['plan', 'site.yml']);
    expect(stdout).toContain('pauses for a confirmation after each batch');
  });

  it.each([
    ['no', 'n\r', 10],
    ['Ctrl-C', '\x03', 130],
  ])(
    'goes on after yes, and after %s ends with the command that continues',
    requires('script'),
    async (_, keys, code) => {
      const { onTerminal, done } = await project();
      const { said, child, ended } = onTerminal(['play', 'site.yml', '--yes']);
      await said('Continue with w1? [y/n]');
      child.stdin?.write('y\r');
      await said('Continue with w2? [y/n]');
      child.stdin?.write(keys);
      const ran = await ended;
      expect([ran.code, done()], ran.stdout).toEqual([code, ['cp1', 'first-cp1', 'w1']]);
      expect(ran.stdout).toMatch(/Not begun: w2.*Next:.*hlb play site\.yml/s);
    },
  );
});

it('an operation pauses between its rollouts, but neither in an inner one nor at its end', async () => {
  const { hlb, done } = await project();
  const { stdout, stderr } = await hlb(['play', 'operation.yml', '-e', 'rollout_pause=1ms', '--view', 'lines']);
  expect([stdout.match(/Pausing .*/g), done()], stdout + stderr).toEqual([
    ['Pausing for 1ms after cp1. The guards keep watching'],
    ['cp1', 'w1', 'w2'],
  ]);
});

it.each(['upgrade', 'patch', 'reboot', 'restart'])('"hlb %s" has the options', async (verb) => {
  const { hlb } = await project();
  const asked = await hlb([verb, '--pause-after', 'first', '--yes']);
  expect([asked.code, asked.stdout + asked.stderr]).toEqual([3, expect.stringContaining('there is no terminal')]);
  const wrong = await hlb([verb, '--pause', 'soon']);
  expect([wrong.code, wrong.stderr]).toEqual([5, expect.stringContaining('"confirm", or a time')]);
});
