import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { ranHere } from '../rig/hlb-here.ts';
import { requires } from '../rig/selection.ts';

/** Playbooks that ansible-core 2.19 runs, as operators' trees have them. */
const cases = join(import.meta.dirname, '../fixtures/language');
const root = mkdtempSync(join(tmpdir(), 'hlb-language-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

function folderOf(name: string): string {
  const folder = join(root, name);
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'inventory'), 'a ansible_connection=local\n');
  return folder;
}

async function hlb(folder: string, command: 'check' | 'play', ...more: readonly string[]) {
  const args = [command, join(folder, 'play.yml'), '-i', join(folder, 'inventory'), ...more];
  const { code, out, err } = await ranHere(folder, args, { PWD: folder });
  return { code, said: out + err };
}

function copyOf(name: string): string {
  const folder = folderOf(name);
  cpSync(join(cases, name), folder, { recursive: true });
  return folder;
}

/** Writes a play with these tasks, in which `folder` is its own folder. */
function playOf(name: string, tasks: readonly string[]): string {
  const folder = folderOf(name);
  const lines = tasks.map((task) => `    - ${task}\n`).join('');
  writeFileSync(
    join(folder, 'play.yml'),
    `- hosts: all\n  gather_facts: false\n  vars: {folder: ${folder}}\n  tasks:\n${lines}`,
  );
  return folder;
}

describe('What no host gets to', () => {
  it.each([
    ['play-for-a-group-that-is-absent', ['playbook/unknown-host-pattern']],
    [
      'unknown-module-in-a-task-that-is-skipped',
      ['playbook/unknown-module', 'playbook/unknown-module', 'args/unknown-parameter'],
    ],
    ['condition-that-is-never-evaluated', ['playbook/no-boolean', 'playbook/no-boolean']],
    ['optional-variable-behind-a-flag-of-set-fact', ['playbook/undefined-variable']],
    ['helm-repository-taken-for-yum-repository', ['playbook/unknown-module']],
  ])('is a warning, and the run goes on: %s', async (name, codes) => {
    const { code, said } = await hlb(copyOf(name), 'play');
    expect([...said.matchAll(/ warning ([a-z]+\/[a-z-]+):/g)].map(([, found]) => found)).toEqual(codes);
    expect(said).not.toContain('Did you mean "yum_repository"');
    expect(said).toContain('reached');
    expect(code).toBe(0);
  });
});

describe('What a host gets to after a warning', () => {
  it.each([
    ['module', 'zypper: {name: a}', 'Unknown module "zypper"'],
    ['parameter', 'file: {path: "{{ folder }}/made", state: touch, colour: red}', 'has no parameter "colour"'],
    ['filter', 'debug: {msg: "{{ 1 | acme.tools.total }}"}', 'Unknown filter "acme.tools.total"'],
  ])('fails there, and changes nothing: a %s', async (name, task, message) => {
    const folder = playOf(name, ['{command: "true", register: asked}', `{${task}, when: asked.rc == 0}`]);
    const { code, said } = await hlb(folder, 'play');
    expect(said.split(message).length - 1, said).toBeGreaterThanOrEqual(2);
    expect(statSync(join(folder, 'made'), { throwIfNoEntry: false })).toBeUndefined();
    expect(code).toBe(2);
  });
});

describe('Arguments that Ansible takes', () => {
  it('are a URL for a key of apt that is to go', async () => {
    expect(await hlb(copyOf('apt-key-absent-by-url'), 'play')).toMatchObject({ code: 0 });
  });

  it('are true for directory_mode', async () => {
    const folder = copyOf('directory-mode-true');
    expect(await hlb(folder, 'play', '-e', `folder=${folder}`)).toMatchObject({ code: 0 });
    expect(readFileSync(join(folder, 'written.txt'), 'utf8')).toBe('x');
  });

  it('are bcrypt for password_hash', async () => {
    const { code, said } = await hlb(copyOf('password-hash-bcrypt'), 'play');
    expect(said).toMatch(/\$2b\$05\$abcdefghijklmnopqrstuu[./\w]{31}/);
    expect(code).toBe(0);
  });

  it('are the old names of the filters for addresses', async () => {
    const sum = "'10.0.0.1' | ansible.netcommon.ipmath(1) == '10.0.0.2'";
    const inside = "'10.0.0.0/8' | ansible.netcommon.network_in_network('10.1.0.0/16')";
    expect(await hlb(playOf('netcommon', [`assert: {that: ["${sum}", "${inside}"]}`]), 'play')).toMatchObject({
      code: 0,
    });
  });

  it('are attributes of a file, which change once', async ({ skip }) => {
    const flagged = (name: string) =>
      spawnSync('lsattr', [join(root, 'attributes', name)], { encoding: 'utf8' }).stdout.split(' ')[0];
    const folder = playOf('attributes', [
      'copy: {content: a, dest: "{{ folder }}/added", attributes: +d}',
      'file: {path: "{{ folder }}/removed", attr: -d}',
      'lineinfile: {path: "{{ folder }}/exact", line: a, attributes: A}',
    ]);
    const files = ['removed', 'exact'].map((name) => join(folder, name));
    for (const path of files) writeFileSync(path, 'a\n');
    skip(spawnSync('chattr', ['+d', ...files]).status !== 0, 'chattr is missing, or the file system has no flags');
    const changes = async () => (await hlb(folder, 'play', '--json')).said.match(/"outcome":"changed"/g)?.length ?? 0;
    expect([await changes(), await changes()]).toEqual([3, 0]);
    expect(['added', 'removed', 'exact'].map((name) => flagged(name)?.replace(/[^dA]/g, ''))).toEqual(['d', '', 'A']);
  });

  it(
    'are attributes of what is unpacked, downloaded or a repository',
    requires('curl'),
    async ({ skip, onTestFinished }) => {
      const server = createServer((_, response) => response.end('body')).listen(0, '127.0.0.1');
      onTestFinished(() => void server.close());
      await once(server, 'listening');
      const { port } = z.object({ port: z.number() }).parse(server.address());
      const folder = playOf('more-attributes', [
        'unarchive: {src: a.tar, dest: "{{ folder }}/out", attributes: +d}',
        `uri: {url: "http://127.0.0.1:${port}/body", dest: "{{ folder }}/out", attributes: +d}`,
        'yum_repository: {name: a, description: a, baseurl: "file:///a", reposdir: "{{ folder }}/out", attributes: +d}',
      ]);
      const sh = (script: string) => spawnSync('sh', ['-ec', script], { cwd: folder, encoding: 'utf8' });
      const setUp = 'mkdir out; touch packed; ln -s packed link; tar -cf a.tar packed link; chattr +d packed';
      skip(sh(setUp).status !== 0, 'chattr is missing, or the file system has no flags');
      const changes = async () => (await hlb(folder, 'play', '--json')).said.match(/"outcome":"changed"/g)?.length ?? 0;
      expect([await changes(), await changes()]).toEqual([3, 0]);
      expect(sh('lsattr out/packed out/body out/a.repo').stdout.match(/^\S*d/gm)).toHaveLength(3);
    },
  );
});

describe('synchronize with mode: pull', () => {
  it('replaces a link that an earlier pull has brought, and writes nothing through it', async () => {
    const folder = playOf('link', ['synchronize: {mode: pull, src: "{{ folder }}/data", dest: backup/, delete: true}']);
    const setUp = 'mkdir data backup secret; touch data/theirs secret/key; ln -s ../secret backup/data';
    spawnSync('sh', ['-c', setUp], { cwd: folder });
    expect(await hlb(folder, 'play')).toMatchObject({ code: 0 });
    expect(['secret', 'backup/data'].map((name) => readdirSync(join(folder, name)))).toEqual([['key'], ['theirs']]);
  });

  it('mirrors a folder as rsync does, only looks in check mode, and changes nothing the second time', async ({
    skip,
  }) => {
    skip(spawnSync('rsync', ['--version']).status !== 0, 'This machine has no rsync to compare with');
    const task =
      'synchronize: {mode: pull, src: "{{ folder }}/src", dest: ours, delete: true, rsync_opts: ["--exclude=*.log"]}';
    const folder = playOf('pull', [task]);
    const sh = (script: string): string => spawnSync('sh', ['-ec', script], { cwd: folder, encoding: 'utf8' }).stdout;
    sh(`mkdir -p src/sub src/empty ours/src/old ours/src/kept; echo a >src/a; echo b >src/sub/b; echo c >src/c.log; ln -s a src/link
      echo x >ours/src/a; echo x >ours/src/old/x; echo x >ours/src/kept/x.log; chmod 600 src/a; touch -t 202001010000 src/a src/sub
      cp -a ours theirs; rsync -ac --delete --exclude='*.log' src theirs || true`);
    const listing = (name: string): string =>
      sh(`cd ${name}; find src -printf '%p %y %m %l\\n' | sort; stat -c %Y src/a src/sub; cat src/a src/sub/b`);
    const isChanged = async (...more: readonly string[]) =>
      /"outcome":"changed"/.test((await hlb(folder, 'play', '--json', ...more)).said);
    expect([await isChanged('--check'), sh('cat ours/src/a')]).toEqual([true, 'x\n']);
    expect([await isChanged(), await isChanged()]).toEqual([true, false]);
    expect(listing('ours')).toContain('src/kept/x.log');
    expect(listing('ours')).toBe(listing('theirs'));
  });
});

describe('"No mistakes"', () => {
  it('is said of facts that the run has', async ({ skip }) => {
    skip(spawnSync('python3', ['-V']).status !== 0, 'This machine has no Python');
    const folder = copyOf('fact-that-hlb-does-not-gather');
    expect((await hlb(folder, 'check')).said).toContain('No mistakes');
    const { code, said } = await hlb(folder, 'play');
    expect(said).not.toMatch(/not gathered|ignored/);
    expect(said).toMatch(/true[^]*(32|64)[^]*gathered[^]*reached/i);
    expect(code).toBe(0);
  });

  it('is not said of an include below a folder of the environment, neither by the survey', async () => {
    const folder = copyOf('include-by-a-path-from-the-environment');
    const survey = (env: Readonly<Record<string, string>>) =>
      ranHere(folder, ['check', '--explain-unsupported', folder], env);
    expect((await hlb(folder, 'check')).said).toContain('Unknown filter "community.general.counter"');
    expect((await survey({ PWD: folder })).out).toMatch(/play\.yml .*: 1 filter/);
    expect((await survey({})).out).toMatch(/play\.yml +runs unchanged as far as it could be read: 1 unchecked file/);
  });
});
