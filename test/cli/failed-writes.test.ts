import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { bin, lines, setupHlb } from '../rig/hlb.ts';

/** Runs a line of sh in which no file grows beyond `blocks` of 512 bytes, as on a disk that fills up. */
function limited(dir: string, blocks: number | 'unlimited', line: string) {
  const script = `ulimit -f ${blocks}; hlb() { "${process.execPath}" "${bin}" "$@"; }; ${line}`;
  return spawnSync('sh', ['-c', script], { cwd: dir, env: { PATH: process.env['PATH'], HOME: dir }, encoding: 'utf8' });
}

const site = lines('- hosts: all', '  gather_facts: false', '  tasks: [{debug: {msg: x}}]');

const names = (dir: string): readonly string[] => readdirSync(dir).filter((name) => name !== '.cache');

describe('Output that cannot be written', () => {
  it.each([
    ['hlb vault encrypt-string x --vault-password-file pw >> main.yml', 0],
    ['hlb --version > out', 0],
    ['hlb doc copy > out', 1],
    ['hlb play site.yml -i h1, -e ansible_connection=local > out', 0],
  ])('is an error: %s', async (line, blocks) => {
    const { dir } = await setupHlb({ pw: 'sesame', 'site.yml': site });
    const { status, stderr } = limited(dir, blocks, line);
    expect(stderr).toContain('error: Cannot write to stdout: the file is too large');
    expect(status).not.toBe(0);
  });
});

describe('On a full disk', () => {
  it.each(['hlb init --control-plane cp1=192.0.2.11', 'hlb playbooks copy reboot-nodes.yml'])(
    'nothing stays that blocks the retry: %s',
    async (line) => {
      const { dir, read } = await setupHlb({ '.gitignore': 'mine\n' });
      const { status, stderr } = limited(dir, 0, line);
      expect([status, stderr]).toEqual([5, expect.stringMatching(/Cannot write ".+": the file is too large/)]);
      expect([names(dir), await read('.gitignore')]).toEqual([['.gitignore'], 'mine\n']);
      expect(limited(dir, 'unlimited', line).status).toBe(0);
    },
  );

  it('a password that cannot be stored is never taken for an empty one', async () => {
    const task = `debug: {msg: "got {{ lookup('password', 'secret') | length }}"}`;
    const { dir } = await setupHlb({ 'site.yml': `- {hosts: localhost, gather_facts: false, tasks: [{${task}}]}\n` });
    expect([limited(dir, 0, 'hlb play site.yml').status, names(dir).includes('secret')]).toEqual([2, false]);
  });

  it('a run fails if it cannot write its report', async () => {
    const { dir } = await setupHlb({ 'site.yml': site });
    const { status, stderr } = limited(dir, 0, 'hlb play site.yml -i h1, -e ansible_connection=local --junit a.xml');
    expect([status, stderr]).toEqual([2, expect.stringContaining('"a.xml" could not be written')]);
  });

  it('hlb vault changes no file unless it can write all', async () => {
    const { dir, hlb, read } = await setupHlb({ pw: 'sesame', new: 'other', a: 'small', b: 'large'.repeat(1000) });
    await hlb(['vault', 'encrypt', 'a', 'b', '--vault-password-file', 'pw']);
    const before = [await read('a'), await read('b')];
    const rekeyed = limited(dir, 2, 'hlb vault rekey a b --vault-password-file pw --new-vault-password-file new');
    expect([rekeyed.status, rekeyed.stderr]).toEqual([5, expect.stringMatching(/"b".*No file was changed/s)]);
    const edited = limited(dir, 2, 'export EDITOR=true TMPDIR=.; hlb vault edit b --vault-password-file pw');
    expect([edited.status, edited.stderr]).toEqual([5, expect.stringContaining('TMPDIR')]);
    expect([await read('a'), await read('b')]).toEqual(before);
    expect(names(dir)).toEqual(['a', 'b', 'new', 'pw']);
  });
});

describe('A pipe as the output of hlb vault', () => {
  it('is written to, and not replaced', async () => {
    const { dir } = await setupHlb({ pw: 'sesame', a: 'text' });
    const line = 'mkfifo pipe; exec 3<>pipe; hlb vault encrypt a --output pipe --vault-password-file pw';
    expect(limited(dir, 'unlimited', `${line}; test -p pipe && head -n 1 <&3`).stdout).toContain('$ANSIBLE_VAULT');
  });
});
