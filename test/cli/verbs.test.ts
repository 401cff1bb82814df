import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { shippedFolder, shippedPlaybooks } from '../../src/cli/shipped-playbooks.ts';
import { offerEdit, withoutHosts, withVersion } from '../../src/cli/verbs/inventory-edits.ts';
import { workOf } from '../../src/cluster/rules/work.ts';
import { restorationOf } from '../../src/cli/verbs/run.ts';
import { verbs } from '../../src/cli/verbs/table.ts';
import { loadInventory } from '../../src/project/inventory/load.ts';
import { createSystem } from '../../src/system/system.ts';
import { lines, setupHlb } from '../rig/hlb.ts';

/** Nothing listens on port 1, so a command with valid input gets as far as the survey. */
const project = () =>
  setupHlb({
    'hlb.yml': 'inventory: inventory.yml\n',
    'inventory.yml': lines(
      'all: {vars: {ansible_host: 127.0.0.1, ansible_port: 1, ansible_ssh_retries: 0, kubernetes_version: 1.34.9, return_seconds: 1}}',
      'control_plane: {hosts: {cp1: {node_address: 192.0.2.11}, cp2: {node_address: 192.0.2.12}}}',
      'workers: {hosts: {w1: {node_address: 192.0.2.21}}}',
    ),
  });

describe('a verb', () => {
  it('has the inputs that its operation declares', () => {
    const Head = z.object({ operation: z.object({ inputs: z.record(z.string(), z.looseObject({})).default({}) }) });
    for (const { name, inputs } of shippedPlaybooks()) {
      const [head] = z.array(z.unknown()).parse(parse(readFileSync(join(shippedFolder, name), 'utf8')));
      const declared = Object.entries(Head.parse(head).operation.inputs);
      expect(inputs, name).toEqual(declared.map(([input, rest]) => ({ name: input, type: 'str', ...rest })));
    }
  });

  it.each([
    ...verbs.map(({ name, examples, playbooks }) => [
      `${name} ${Object.keys(examples).at(-1)}`.trim(),
      playbooks[['remove', 'upgrade'].includes(name) ? 1 : 0],
    ]),
    ['remove w1', 'remove-worker.yml'],
    ['play bootstrap.yml -i inventory', 'bootstrap.yml'],
  ])('"hlb %s" runs %s, and prints only JSON with --json', async (words = '', playbook = '') => {
    const { code, stdout, stderr } = await (await project()).hlb([...words.split(' '), '--json', '--yes']);
    expect([3, 4], stdout + stderr).toContain(code);
    const events = stdout
      .trim()
      .split('\n')
      .map((line): unknown => JSON.parse(line));
    expect(events[0]).toMatchObject({ type: 'run-start', playbooks: [join(shippedFolder, playbook)] });
  });

  it.each([
    [['remove', 'workers'], 'found "workers"'],
    [['remove', 'w1', 'cp1'], 'found both'],
    [['restart', 'w1'], 'Expected a control plane'],
    [['reboot', ''], 'found an empty argument'],
    [['upgrade', 'latest'], 'a version such as'],
    [['backup', '--dry-run', 'verify'], 'options come after'],
    [['reset', 'w1'], 'too many arguments'],
    [['runs', 'shwo'], 'Did you mean "show"?'],
    [['runs', '20270110'], 'hlb runs show 20270110'],
  ])('refuses %j before it connects', async (words, text) => {
    expect(await (await project()).hlb(words)).toMatchObject({ code: 5, stderr: expect.stringContaining(text) });
  });

  it('offers to start without a worker, but not without a control plane that etcd needs', async () => {
    const { stdout, stderr } = await (await project()).hlb(['start', '--dry-run']);
    expect((stdout + stderr).match(/host\/unreachable=\w+/g)).toEqual(['host/unreachable=w1']);
  });

  it('does not offer to start without each of several control planes, if etcd needs one of them', async () => {
    const { hlb, write } = await project();
    await write('more.yml', 'control_plane: {hosts: {cp3: {node_address: 192.0.2.13}}}\n');
    const { stdout, stderr } = await hlb(['start', '--dry-run', '-i', 'inventory.yml', '-i', 'more.yml']);
    expect((stdout + stderr).match(/host\/unreachable=\w+/g)).toEqual(['host/unreachable=w1']);
  });

  it.each(['play bootstrap.yml', 'drain w1', 'plan'])('"hlb %s" says once how to get a project', async (words) => {
    const { code, stderr } = await (await setupHlb()).hlb(words.split(' '));
    expect([code, stderr.match(/^(error|warning)/gm)]).toEqual([5, ['error']]);
    expect(stderr).toContain('hlb init');
  });

  it('restores a named file, and otherwise prefers the survivor of a lost quorum', () => {
    const lostQuorum = [{ kind: 'broken', playbook: 'recover-quorum.yml' }] as const;
    expect(restorationOf([{ kind: 'broken', playbook: 'repair-nodes.yml' }], undefined)).toBeUndefined();
    expect(restorationOf(lostQuorum, undefined)).toBe('recover-quorum.yml');
    expect(restorationOf([{ kind: 'broken', playbook: 'etcd-restore.yml' }], undefined)).toBe('etcd-restore.yml');
    expect(restorationOf(lostQuorum, 'a.db')).toBe('etcd-restore.yml');
    expect(restorationOf([{ kind: 'broken', playbook: 'restore-cluster.yml' }], 'a.age')).toBe('restore-cluster.yml');
  });

  it('chooses the same restore again after it has failed', () => {
    const lost = {
      host: 'cp1',
      kind: 'broken',
      reason: 'lost',
      playbook: 'restore-cluster.yml',
      has_failed: true,
    } as const;
    expect(restorationOf(workOf([lost]), 'a.age')).toBe('restore-cluster.yml');
  });

  it('takes a healthy cluster back to an unnamed backup only if the operator is asked', () => {
    expect(restorationOf([], undefined)).toBe('etcd-restore.yml');
    expect(restorationOf([], undefined, { yes: true })).toBeUndefined();
    expect(restorationOf([], 'a.db', { yes: true })).toBe('etcd-restore.yml');
    expect(restorationOf([], 'a.age', { yes: true }, false)).toBe('restore-cluster.yml');
  });

  it('completes hosts, but runs no program of the project for that', async () => {
    const { hlb, write, dir } = await project();
    expect((await hlb(['completion', 'hosts'])).stdout).toBe(lines('cp1', 'cp2', 'w1'));
    await write('program', '#!/bin/sh\ntouch ran\n', 0o755);
    await hlb(['completion', 'hosts'], { HLB_INVENTORY: 'program' });
    expect(existsSync(join(dir, 'ran'))).toBe(false);
  });

  it('is listed by a help that fits 80 x 24', async () => {
    const help = (await (await setupHlb()).hlb(['--help'])).stdout.split('\n');
    expect([help.length <= 24, help.filter((line) => line.length > 80)]).toEqual([true, []]);
    for (const { name } of verbs) expect(help.join('\n')).toMatch(new RegExp(`  ${name.split(' ')[0]} |"hlb ${name}"`));
  });
});

describe('the edit of the inventory after a verb', () => {
  const notes = 'w1 and w2 share a power supply\n';

  async function edited(name: string, text: string, version?: string, others: Record<string, string> = {}) {
    const { dir, read } = await setupHlb({ ...others, [name]: text, 'NOTES.md': notes });
    const where = {
      sources: [dir],
      playbookDirs: [],
      runProgram: () => Promise.reject(new Error('No program')),
    };
    const readInventory = async () => (await loadInventory(where)).inventory;
    const inventory = await readInventory();
    const system = createSystem(process);
    const said: string[] = [];
    const err = { ...system.err, write: (line: unknown) => void said.push(String(line)) };
    const edit = version === undefined ? withoutHosts(inventory, ['w1']) : withVersion(inventory, version);
    await offerEdit(edit, { inventory, readInventory }, { yes: true, color: false }, { ...system, err });
    expect(await read('NOTES.md')).toBe(notes);
    return { text: await read(name), said: said.join(), read };
  }

  // «…» marks what must go.
  it.each([
    [
      'a.yml',
      '# ours\nworkers:\n    hosts:\n«        w1:\n            a: 1 # old\n»        # new\n        w10: {a:   1}\n',
    ],
    ['a.yml', 'workers:\n  hosts:\n«    w1:\n»\n# GPUs\ngpu:\n  hosts:\n    w2:\n«    w1: {a: 1}\n»'],
    ['a.yml', 'workers:\n  hosts:\n«    w1:\n      a: 1\n»    # w2:\n    #   a: 2\n'],
    ['a.yml', 'workers: {hosts: {«w1: {a: 1}, »w2: null}} # flow\n'],
    ['a.yml', 'workers: {vars: {dns: {hosts: {w1: a}}}, hosts: {«w1: {}, »w2: {hosts: {w1: a}}}}'],
    ['hosts', '[workers]\n; ours\n«w1 a=1\n»w10\n'],
  ])('removes a host, and keeps comments and layout (%#)', async (name, marked) => {
    expect((await edited(name, marked.replace(/[«»]/g, ''))).text).toBe(marked.replace(/«[^»]*»/g, ''));
  });

  it('restores the file and warns if a range still has the host', async () => {
    const text = 'workers:\n  hosts:\n    w[1:3]:\n    w1: {a: 1}\n';
    expect(await edited('a.yml', text)).toMatchObject({ text, said: expect.stringContaining('Remove w1 there') });
  });

  it('sets the version, and leaves comments alone', async () => {
    const text = (version: string) =>
      `all:\n  hosts: {a: }\n  vars:\n    # kubernetes_version: v1.1.1\n    other: {kubernetes_version: v1.34.9}\n    kubernetes_version: "${version}" # ours\n`;
    expect((await edited('a.yml', text('v1.34.9'), 'v1.35.1')).text).toBe(text('v1.35.1'));
  });

  it('leaves a version alone that group_vars overrides', async () => {
    const text = 'all: {hosts: {a: }, vars: {kubernetes_version: v1.33.1}}\n';
    const after = await edited('a.yml', text, 'v1.35.1', { 'group_vars/all.yml': 'kubernetes_version: v1.34.9\n' });
    expect([after.text, await after.read('group_vars/all.yml')]).toEqual([text, 'kubernetes_version: v1.35.1\n']);
  });

  it('names the files in host_vars that a removed host leaves', async () => {
    const others = { 'host_vars/w1.yml': 'a: 1\n', 'host_vars/w2.yml': 'a: 2\n' };
    const { said, read } = await edited('a.yml', 'workers: {hosts: {w1: {b: 1}, w2: }}\n', undefined, others);
    expect(said).toMatch(/The variables in \S*host_vars\/w1.yml remain/);
    expect(await read('host_vars/w1.yml')).toBe('a: 1\n');
  });
});
